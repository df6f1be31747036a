package io.annulus.repair;

import io.annulus.api.KeyspaceSettings;
import io.annulus.api.admin.FeatureLevel;
import io.annulus.api.admin.KeyspaceRange;
import io.annulus.api.cluster.Membership;
import io.annulus.api.cluster.NodeId;
import io.annulus.api.ring.Ring;
import io.annulus.api.ring.RingService;
import io.annulus.api.ring.RingState;
import io.annulus.api.ring.RingState.Standing;
import io.annulus.api.runtime.Messenger;
import io.annulus.api.runtime.NodeRuntime;
import io.annulus.api.storage.StorageEngine;
import io.annulus.api.version.CorruptRecordException;
import io.annulus.api.version.Versioning;
import io.annulus.spi.repair.Doubts;
import io.annulus.spi.repair.StaleRecords;
import io.annulus.spi.ring.AgreedValues;
import io.annulus.spi.ring.Generation;
import io.annulus.support.peer.Peers;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * What copying works with; the same constructor for production and simulator.
 *
 * @param runtime loop, clocks and randomness
 * @param messenger messages to other nodes
 * @param membership who is believed up
 * @param rings the ring in use
 * @param storage tables of this node
 * @param versioning checks and compares records
 * @param keyspaces those that this node serves now
 * @param stale keeps out values whose tombstones may have been purged
 * @param config settings
 */
public record RepairEnvironment(
        NodeRuntime runtime,
        Messenger messenger,
        Membership membership,
        RingService rings,
        StorageEngine storage,
        Versioning versioning,
        Supplier<List<KeyspaceSettings>> keyspaces,
        StaleRecords stale,
        RepairConfig config)
        implements Peers {

    public RepairEnvironment {
        Objects.requireNonNull(runtime, "runtime");
        Objects.requireNonNull(messenger, "messenger");
        Objects.requireNonNull(membership, "membership");
        Objects.requireNonNull(rings, "rings");
        Objects.requireNonNull(storage, "storage");
        Objects.requireNonNull(versioning, "versioning");
        Objects.requireNonNull(keyspaces, "keyspaces");
        Objects.requireNonNull(stale, "stale");
        Objects.requireNonNull(config, "config");
    }

    @Override
    public NodeId self() {
        return storage.identity().node();
    }

    AgreedValues agreed() {
        return AgreedValues.of(rings.state());
    }

    /** Whether the keyspace's table holds this generation, and the ring has begun no later one. */
    boolean isCurrent(String keyspace, Generation generation) {
        return Generation.of(agreed(), keyspace).equals(generation) && generation.isStored(storage.system(), keyspace);
    }

    Doubts doubts() {
        return storage.integrity().doubts();
    }

    /** The parts of a range that this node cannot read. */
    List<KeyspaceRange> corruptWithin(KeyspaceRange range) {
        return storage.integrity().quarantined().stream()
                .map(corrupt -> new KeyspaceRange(corrupt.table(), corrupt.from(), corrupt.to()))
                .filter(range::overlaps)
                .map(range::intersection)
                .toList();
    }

    /** Whether every node understands ranges in doubt and handovers. */
    boolean isAtSecondLevel() {
        return rings.state()
                .ring()
                .filter(ring -> ring.featureLevel() >= FeatureLevel.SECOND)
                .isPresent();
    }

    /** The ring, if it is at rest and this node has its place in it. */
    Optional<Ring> settledRing() {
        RingState state = rings.state();
        boolean isPlaced = state.standing() == Standing.OWNER || state.standing() == Standing.CLIENT;
        return state.ring().filter(ring -> isPlaced && ring.movement().isEmpty() && ring.owningMembers() > 0);
    }

    /** Whether a sound record must not be taken from a holder that is not admitted. */
    boolean hasSuspects(byte[] record) {
        return stale.check().hasSuspects(record);
    }

    /** Whether a record that came from elsewhere is whole. */
    boolean isSound(byte[] record) {
        try {
            versioning.verify(record);
            return true;
        } catch (CorruptRecordException e) {
            return false;
        }
    }
}
