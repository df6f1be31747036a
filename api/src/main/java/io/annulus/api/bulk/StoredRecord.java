package io.annulus.api.bulk;

import java.util.List;

/**
 * A key's record as replicas store it, with its live values.
 *
 * @param record opaque; it has the versions, the causal context and a checksum. Empty if only the values are known
 * @param values none for a tombstone
 */
public record StoredRecord(byte[] key, byte[] record, List<StoredValue> values) {}
