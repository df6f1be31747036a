package io.annulus.repair;

import io.annulus.api.KeyspaceSettings;
import io.annulus.api.admin.KeyspaceRange;
import io.annulus.api.cluster.NodeId;
import io.annulus.api.ring.Ring;
import io.annulus.api.ring.Token;
import io.annulus.repair.sync.Ownership;
import io.annulus.spi.directory.Doubts;
import io.annulus.spi.membership.Membership;
import io.annulus.spi.metadata.Disposables;
import io.annulus.spi.metadata.Generation;
import io.annulus.spi.metadata.Leavers;
import io.annulus.spi.metadata.SettledArcs;
import io.annulus.spi.repair.StaleRecords;
import io.annulus.spi.ring.RingKeyspaces;
import io.annulus.spi.ring.RingService;
import io.annulus.spi.runtime.Messenger;
import io.annulus.spi.runtime.NodeRuntime;
import io.annulus.spi.storage.Entry;
import io.annulus.spi.storage.Integrity;
import io.annulus.spi.storage.StorageEngine;
import io.annulus.spi.storage.TokenSet;
import io.annulus.spi.version.Versioning;
import io.annulus.support.peer.Peers;
import io.annulus.support.peer.RingView;
import io.annulus.support.scan.PageReader;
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
        implements Peers, RingView {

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

    /** Those of the ring and those that this node serves. Any thread. */
    public List<KeyspaceSettings> allKeyspaces() {
        return RingKeyspaces.of(rings.state(), keyspaces.get());
    }

    /** Whether the keyspace's table holds this generation, and the ring has begun no later one. */
    public boolean isCurrent(String keyspace, Generation generation) {
        return Generation.of(agreed(), keyspace).equals(generation) && generation.isStored(storage.system(), keyspace);
    }

    public Doubts doubts() {
        return storage.integrity().doubts();
    }

    /** The parts of a range that this node cannot read. */
    public List<KeyspaceRange> corruptWithin(KeyspaceRange range) {
        return storage.integrity().quarantined().stream()
                .map(corrupt -> new KeyspaceRange(corrupt.table(), corrupt.from(), corrupt.to()))
                .filter(range::overlaps)
                .map(range::intersection)
                .toList();
    }

    /** The arcs that may be handed over under the current ring. */
    public Optional<SettledArcs> settledArcs() {
        return SettledArcs.of(rings.state());
    }

    /** The current ring, if any of its arcs may be handed over. */
    public Optional<Ring> handoverRing() {
        return settledArcs().map(SettledArcs::since);
    }

    /** Whether handovers that began under a ring may go on. */
    public boolean mayHandOverSince(Ring since) {
        return handoverRing().filter(new SettledArcs(since)::areUnchangedIn).isPresent();
    }

    /** Whether a sound record must not be taken from a holder that is not admitted. */
    public boolean hasSuspects(byte[] record) {
        return stale.check().hasSuspects(record);
    }

    /** Whether a record that came from elsewhere is whole. */
    public boolean isSound(Entry entry) {
        return versioning.isSound(entry.record());
    }

    public List<Entry> soundOf(List<Entry> entries) {
        return entries.stream().filter(this::isSound).toList();
    }

    public Integrity integrity() {
        return storage.integrity();
    }

    /** What is left of a table where some of it is corrupt. */
    public PageReader.Scan remainsOf(String table) {
        return remainsOf(table, TokenSet.ALL);
    }

    /** The same for some of its tokens. */
    public PageReader.Scan remainsOf(String table, TokenSet wanted) {
        return (first, last, afterKey, limit, done) ->
                integrity().remains(table, wanted, first, last, afterKey, limit, done);
    }

    public Optional<Ring> ring() {
        return current();
    }

    public Ring requireRing() {
        return ring().orElseThrow(
                        () -> new IllegalStateException("This node has no ring yet. Run kv:status to see why."));
    }

    public boolean isAdmitted(KeyspaceSettings keyspace, Token first, Token last) {
        return Ownership.isAdmitted(rings.state(), self(), keyspace, first, last);
    }

    /** Whether a node is a disposable one whose stop waits for its handover. */
    public boolean isStopping(NodeId node, long storeId) {
        return new Disposables(agreed()).include(storeId) && new Leavers(agreed()).include(node);
    }
}
