package io.annulus.api.bulk;

import io.annulus.api.ReadResult;

/** A key, and what a read found for it. */
public record Item(byte[] key, ReadResult result) {}
