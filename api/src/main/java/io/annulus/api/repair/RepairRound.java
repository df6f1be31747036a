package io.annulus.api.repair;

import java.util.Objects;

/**
 * The progress of one round of anti-entropy over all data of a node.
 *
 * @param copies whether it fetches missing records; false for a dry run
 * @param over whether it has ended
 * @param total the comparisons to make, one for each arc and other owner
 * @param done the comparisons that finished or were abandoned
 * @param compared the comparisons that finished
 * @param differing the Merkle tree leaves that differed, each 1/1024 of an arc
 * @param records the records fetched
 * @param problem one sentence on why a comparison failed, or empty
 */
public record RepairRound(
        boolean copies, boolean over, int total, int done, int compared, int differing, long records, String problem) {

    public RepairRound {
        Objects.requireNonNull(problem, "problem");
    }
}
