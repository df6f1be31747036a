package io.annulus.api.repair;

import java.util.Objects;
import java.util.Optional;

/**
 * The status of repair on one node since it started.
 *
 * @param continuous the current or last background round of anti-entropy; empty if none has begun
 * @param requested the last round that was requested
 * @param healed the number of corrupt ranges repaired
 * @param problem why corruption cannot be repaired now, or else why anti-entropy is failing or behind; otherwise empty
 */
public record RepairStatus(
        Optional<RepairRound> continuous, Optional<RepairRound> requested, long healed, String problem) {

    public RepairStatus {
        Objects.requireNonNull(continuous, "continuous");
        Objects.requireNonNull(requested, "requested");
        Objects.requireNonNull(problem, "problem");
    }
}
