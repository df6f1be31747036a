package io.annulus.repair.sync;

import io.annulus.api.KeyspaceSettings;
import io.annulus.api.admin.KeyspaceRange;
import io.annulus.api.ring.Ring;
import io.annulus.repair.RepairEnvironment;
import io.annulus.spi.ring.RingKeyspaces;
import io.annulus.spi.storage.TokenSet;
import java.util.List;
import java.util.Optional;

/**
 * The parts of a span that a transfer covers, as {@link MovingArcs} derives them.
 *
 * @param parts sorted and disjoint; the span begins in the first and ends in the last
 * @param areJoined whether several arcs share the transfer, which they do because they are expected to hold little
 */
public record TransferRanges(List<KeyspaceRange> parts, boolean areJoined) {

    /** What is charged in advance for joined arcs. */
    private static final int EXPECTED_BYTES = 2 << 10;

    /** A span without gaps. */
    static TransferRanges whole(KeyspaceRange range) {
        return new TransferRanges(List.of(range), false);
    }

    /** Whether the ring places a keyspace as these settings do. Only then may a span of it have gaps. */
    public static boolean isDefined(Ring ring, KeyspaceSettings keyspace) {
        return RingKeyspaces.named(ring, keyspace.name())
                .map(RingKeyspaces::quorumOf)
                .equals(Optional.of(RingKeyspaces.quorumOf(keyspace)));
    }

    /** Whether this node holds all that it has acknowledged in them. */
    public boolean areAdmitted(RepairEnvironment environment, KeyspaceSettings keyspace) {
        return parts.stream().allMatch(part -> environment.isAdmitted(keyspace, part.first(), part.last()));
    }

    /** What to charge before a page is read; the rest follows afterwards. A full page for each of many small keyspaces would hold up the others. */
    int advanceBytes(int pageBytes) {
        return areJoined ? Math.min(pageBytes, EXPECTED_BYTES) : pageBytes;
    }

    TokenSet tokens() {
        return new TokenSet(parts);
    }
}
