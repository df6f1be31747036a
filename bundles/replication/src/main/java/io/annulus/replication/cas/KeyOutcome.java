package io.annulus.replication.cas;

import io.annulus.api.Receipt;
import io.annulus.spi.consensus.KeyValue;
import java.util.OptionalLong;

/**
 * What was decided for a {@link KeyCommand}.
 *
 * @param applied the version of its write, if that was applied by this or an earlier attempt
 * @param seen the key as the command found it
 */
public record KeyOutcome(OptionalLong applied, KeyValue seen, Receipt receipt) {}
