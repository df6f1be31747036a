package io.annulus.regions;

import io.annulus.api.runtime.Completion;
import io.annulus.spi.region.LinkedKeyspace;
import io.annulus.spi.storage.MerkleLeaves;
import io.annulus.spi.storage.TokenPrefix;
import io.annulus.support.scan.Pacer;
import java.util.List;

/** The hashes of the parts of a prefix in this node's Merkle tree. Event loop only. */
final class Sums {
    private static final int STEP_BYTES = 1 << 20;

    private Sums() {}

    /** Whether this node's leaves are fine enough for the parts of a prefix. */
    static boolean covers(RegionsEnvironment environment, TokenPrefix prefix) {
        return prefix.bits() + MerkleLeaves.PART_BITS <= environment.leafBits();
    }

    static long total(List<Long> parts) {
        return parts.stream().mapToLong(Long::longValue).sum();
    }

    /** @param pacer throttles the reads that rebuild stale leaves */
    static void read(
            RegionsEnvironment environment,
            LinkedKeyspace keyspace,
            TokenPrefix prefix,
            Pacer pacer,
            Completion<List<Long>> completion) {
        MerkleLeaves leaves = keyspace.table().leaves();
        leaves.keepLeaves(environment.leafBits());
        leaves.readParts(
                prefix,
                STEP_BYTES,
                Completion.of(
                        parts -> {
                            pacer.charge(parts.bytesRead());
                            if (parts.sums().isEmpty()) {
                                environment
                                        .loop()
                                        .execute(() -> pacer.await(
                                                () -> read(environment, keyspace, prefix, pacer, completion)));
                            } else {
                                completion.onResult(parts.sums());
                            }
                        },
                        completion::onFailure));
    }
}
