package io.annulus.api.repair;

import java.util.Objects;
import java.util.Optional;

/**
 * What repair has come to on one node since it started.
 *
 * @param continuous the comparison that goes on all the time, or the last one; empty where none has begun
 * @param requested the last one that somebody asked for
 * @param healed damaged ranges that were made good
 * @param problem why corruption cannot be repaired now, or else why anti-entropy is failing or behind; empty when neither is the case
 */
public record RepairStatus(
        Optional<RepairRound> continuous, Optional<RepairRound> requested, long healed, String problem) {

    public RepairStatus {
        Objects.requireNonNull(continuous, "continuous");
        Objects.requireNonNull(requested, "requested");
        Objects.requireNonNull(problem, "problem");
    }
}
