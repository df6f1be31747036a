package io.annulus.replication;

import io.annulus.api.cluster.MemberView;
import io.annulus.api.feed.Subscription;
import io.annulus.api.ring.RingState;
import io.annulus.api.ring.Token;
import io.annulus.api.version.Dot;
import io.annulus.crdt.WriterStore;
import io.annulus.replication.admin.Drain;
import io.annulus.replication.admin.StoreAnnulus;
import io.annulus.replication.admin.health.ClockWait;
import io.annulus.replication.admin.health.DiskWatch;
import io.annulus.replication.admin.region.HostedKeyspace;
import io.annulus.replication.admin.region.NodeHost;
import io.annulus.replication.consensus.cas.Consensus;
import io.annulus.replication.consensus.expiry.Cutoffs;
import io.annulus.replication.consensus.expiry.ExpiredValues;
import io.annulus.replication.consensus.lease.NodeLeases;
import io.annulus.replication.handoff.HeldHints;
import io.annulus.replication.handoff.HintedHandoff;
import io.annulus.replication.handoff.LateDeletes;
import io.annulus.replication.handoff.LeaveReport;
import io.annulus.replication.handoff.StaleRecordChecker;
import io.annulus.replication.handoff.catchup.CatchUp;
import io.annulus.replication.keyspace.KeyspaceRecords;
import io.annulus.replication.keyspace.RecordParts;
import io.annulus.replication.keyspace.StoreKeyspace;
import io.annulus.replication.keyspace.TypedKeys;
import io.annulus.replication.keyspace.bulk.Pages;
import io.annulus.replication.keyspace.feed.FeedHandler;
import io.annulus.replication.keyspace.feed.Notifications;
import io.annulus.replication.keyspace.feed.OutlineHandler;
import io.annulus.replication.keyspace.keys.AwayKeys;
import io.annulus.replication.keyspace.keys.ByKind;
import io.annulus.replication.keyspace.keys.CheckedKeys;
import io.annulus.replication.keyspace.keys.ClientReads;
import io.annulus.replication.keyspace.keys.ClientWrites;
import io.annulus.replication.keyspace.keys.ConsensusKeys;
import io.annulus.replication.keyspace.keys.KeyProtocol;
import io.annulus.replication.keyspace.keys.LeaseSweep;
import io.annulus.replication.keyspace.keys.LocalReads;
import io.annulus.replication.keyspace.keys.QuorumKeys;
import io.annulus.replication.keyspace.keys.QuorumUpdates;
import io.annulus.replication.keyspace.keys.StoredKeys;
import io.annulus.replication.keyspace.operation.ArgumentChecks;
import io.annulus.replication.keyspace.operation.Caller;
import io.annulus.replication.keyspace.operation.InForce;
import io.annulus.replication.keyspace.operation.OperationSteps;
import io.annulus.replication.keyspace.operation.Operations;
import io.annulus.replication.keyspace.scan.ScanHandler;
import io.annulus.replication.keyspace.update.KeyOrder;
import io.annulus.replication.node.client.Access;
import io.annulus.replication.node.client.Clients;
import io.annulus.replication.node.client.Discards;
import io.annulus.replication.node.context.Maintenance;
import io.annulus.replication.node.context.NodeContext;
import io.annulus.replication.node.context.Retention;
import io.annulus.replication.node.context.Routes;
import io.annulus.replication.node.load.Admission;
import io.annulus.replication.node.load.CompactionDebt;
import io.annulus.replication.node.load.LoadConfig;
import io.annulus.replication.node.load.RecentReads;
import io.annulus.replication.node.load.ReplyMemory;
import io.annulus.replication.purge.retire.Retirer;
import io.annulus.replication.purge.tombstone.ExportHistory;
import io.annulus.replication.purge.tombstone.ImportHistory;
import io.annulus.replication.purge.tombstone.PurgedTimes;
import io.annulus.replication.purge.tombstone.TombstonePurger;
import io.annulus.replication.quorum.outcome.Outcomes;
import io.annulus.replication.quorum.read.Reads;
import io.annulus.replication.quorum.write.RecordComposer;
import io.annulus.replication.quorum.write.Writes;
import io.annulus.replication.replica.BallotFloors;
import io.annulus.replication.replica.HintAges;
import io.annulus.replication.replica.HintedRecords;
import io.annulus.replication.replica.LocalReplica;
import io.annulus.replication.replica.PastPurges;
import io.annulus.replication.replica.PurgeHorizon;
import io.annulus.replication.replica.StalenessTracker;
import io.annulus.replication.replica.fence.ReplicaWriter;
import io.annulus.replication.replica.fence.WriteIds;
import io.annulus.replication.replica.hint.HintKeeper;
import io.annulus.replication.replica.hint.HintSpace;
import io.annulus.replication.replica.hint.HintStore;
import io.annulus.replication.replica.hint.InheritedHints;
import io.annulus.replication.replica.journal.ChangeLog;
import io.annulus.replication.replica.journal.Journal;
import io.annulus.replication.replica.truncate.Generations;
import io.annulus.replication.schema.AgreedRetention;
import io.annulus.replication.schema.UsedDefinitions;
import io.annulus.spi.directory.MissedWrites;
import io.annulus.spi.health.Callbacks;
import io.annulus.spi.repair.StaleRecords;
import io.annulus.spi.runtime.Cancellable;
import io.annulus.spi.runtime.NodeRuntime;
import io.annulus.spi.storage.QuarantinedRange;
import io.annulus.spi.storage.StorageEngine;
import io.annulus.spi.storage.Table;
import io.annulus.spi.storage.TableSpec;
import io.annulus.spi.version.RecordFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;

/** Constructs, starts and closes the areas of one node's request path. No area refers to it. Event loop only. */
final class RequestPath {

    final NodeContext node;
    final HintStore hints;
    final ReplicaWriter intake;
    final LocalReplica local;
    final Admission admission;
    final Clients clients;
    final Reads reads;
    final Writes writes;
    final Discards discards;
    final LocalReads localReads;
    final Drain drain;
    final StoreAnnulus annulus;
    final ChangeLog changes;
    final Generations generations;
    final NodeHost regionHost;
    final Routes routes;
    final UsedDefinitions used;
    final AgreedRetention agreedRetention;
    final BooleanSupplier mayHoldHints;

    private final Environment environment;

    final StalenessTracker age;
    private final HintKeeper keeper;
    private final RecordComposer composer;
    private final Maintenance maintenance;
    private final Outcomes outcomes;
    private final Operations operations;
    private final WriterStore writers;
    private final Pages pages;
    private final ByKind<KeyProtocol> protocols;
    private final Semaphore subscriptions = new Semaphore(Subscription.MOST);
    private final LeaseSweep leaseSweep;
    final NodeLeases leases;
    final Consensus consensus;
    final Cutoffs cutoffs;
    final InheritedHints inherited;
    final PurgeHorizon horizon;
    final PurgedTimes purged;
    private final LateDeletes lateDeletes;
    private final ExportHistory exports;
    final TombstonePurger forgetter;
    private final HintedHandoff handoff;
    private final CatchUp catchUp;
    private final LeaveReport leaveReport;
    private final ClockWait clockWait = new ClockWait();
    private Cancellable statusTick = () -> {};

    RequestPath(Environment environment) {
        this.environment = environment;
        NodeRuntime runtime = environment.runtime();
        StorageEngine storage = environment.storage();
        RecordFormat versioning = environment.versioning();
        ReplicationConfig config = environment.config();
        LoadConfig load = config.load();
        node = newContext(environment);
        routes = new Routes(node);
        used = new UsedDefinitions(node, storage.system(), config.tombstones().periods());
        agreedRetention = new AgreedRetention(node, used, config.tombstones().periods());
        Retention retention = agreedRetention.retention();
        maintenance = new Maintenance(node);
        admission =
                new Admission(node.runtime(), load.maxInFlight(), load.maxInFlightBytes(), environment.queueBytes());
        clients = new Clients(runtime, admission);

        hints = openHints(HintStore.TABLE, config.maxHintHours() * 3_600_000L);
        keeper = new HintKeeper(node, hints, limitSpace(hints), versioning);
        horizon = new PurgeHorizon(node, storage.system(), retention);
        purged = new PurgedTimes(node, storage.system(), retention);
        age = new StalenessTracker(
                node, storage.system(), versioning, retention, new PastPurges(node, horizon, purged));
        exports = new ExportHistory(node, purged, retention, age.aliveMillis());
        inherited = new InheritedHints(storage.system());
        intake = new ReplicaWriter(versioning, storage.system(), runtime.time(), this::resolve);
        changes = new ChangeLog(runtime.loop(), storage, config.feedBytes());
        generations = new Generations(node, storage, versioning, intake, changes);
        Journal journal = new Journal(node, storage, versioning, config.journalBytes(), changes);
        local = new LocalReplica(node, storage, versioning, intake, journal, age);

        HintAges hintAges = new HintAges(node, versioning, local, age, horizon, inherited);
        reads = new Reads(
                node,
                new HintedRecords(node, local, hints, hintAges, versioning),
                versioning,
                admission,
                maintenance,
                load);
        discards = new Discards(runtime);
        composer = new RecordComposer(node, versioning, environment.dots(), retention, discards);
        writes = new Writes(node, local, keeper, composer, reads, admission, load);
        outcomes = new Outcomes(node, retention, intake, local, reads, writes);

        WriteIds writeIds = new WriteIds(runtime.time(), runtime.random().nextLong(), config.writeIdBytes());
        localReads = new LocalReads(node, local, maintenance, versioning, writeIds);
        cutoffs = new Cutoffs(
                node, versioning, new BallotFloors(storage.system()), new ExpiredValues(node, local, versioning));
        leases = new NodeLeases(node, storage);
        consensus = new Consensus(node, reads, local, cutoffs, retention, leases, admission);
        operations = new Operations(node, admission, discards::count, writeIds);
        pages = new Pages(node, reads, consensus, versioning);
        leaseSweep = new LeaseSweep(pages, leases);
        protocols = newProtocols(writeIds);

        writers = new WriterStore(storage, runtime.random(), retention::keepMillis);
        drain = new Drain(node, clients, writes, hints, storage, leases);
        annulus = new StoreAnnulus(node, storage, clients, maintenance, drain, retention, operations);

        HintStore held = openHeldHints();
        mayHoldHints = () -> !HintStore.isEmpty(hints.status().with(held.status()));
        forgetter = newForgetter(retention);
        handoff = new HintedHandoff(hints, held, hintAges, reads, config.hintBytesPerSecond());
        leaveReport = new LeaveReport(node, storage, hints, mayHoldHints);
        lateDeletes = new LateDeletes(node, purged, retention, age, leaveReport);
        annulus.connect(forgetter::status, hints, handoff.held(), reads);
        catchUp = newCatchUp(journal);
        regionHost = newRegionHost(retention, held);
    }

    private static NodeContext newContext(Environment environment) {
        return new NodeContext(
                environment.runtime(),
                environment.messenger(),
                environment.membership(),
                environment.rings(),
                environment.storage().identity().node(),
                new ReplyMemory(environment.config().load()));
    }

    private ByKind<KeyProtocol> newProtocols(WriteIds writeIds) {
        RecordFormat versioning = environment.versioning();
        RecentReads recent = new RecentReads(
                environment.config().maxRecentBytes(), node.runtime().time());
        ClientReads clientReads = new ClientReads(node, versioning, reads, recent);
        ClientWrites clientWrites = new ClientWrites(node, versioning, reads, writes, writeIds, discards);
        QuorumUpdates updates = new QuorumUpdates(
                new OperationSteps(node, operations), versioning, clientReads, clientWrites, discards);
        StoredKeys stored = new StoredKeys(node, consensus, new AwayKeys(node, reads, versioning));
        return new ByKind<>(
                new QuorumKeys(
                        node,
                        clientReads,
                        localReads,
                        clientWrites,
                        new KeyOrder(node),
                        updates,
                        outcomes,
                        writeIds,
                        pages),
                new ConsensusKeys(node, stored, writeIds, leases, pages));
    }

    /** The application's handle of a keyspace. The changes of CRDTs are batched across consumers, so the node writes them in its own name. */
    StoreKeyspace firstHandle(InForce first) {
        String name = first.settings().name();
        AtomicReference<InForce> inForce = new AtomicReference<>(first);
        ArgumentChecks checks = new ArgumentChecks(node, environment.versioning(), inForce::get);
        Caller own = new Caller(
                node, operations, inForce, checks, clients.own(name, Callbacks.NODE), false, Optional.empty());
        TypedKeys typed = new TypedKeys(
                new CheckedKeys(own, protocols),
                writers,
                environment.config().load().maxInFlight());
        return newHandle(own, typed, clients.own(name, Clients.APPLICATION));
    }

    /** Any thread. */
    private StoreKeyspace newHandle(Caller own, TypedKeys typed, Access access) {
        CheckedKeys keys = new CheckedKeys(own.with(access, true), protocols);
        return new StoreKeyspace(
                keys,
                clients,
                typed,
                new KeyspaceRecords(
                        keys,
                        pages,
                        agreedRetention.retention(),
                        writes,
                        new RecordParts(
                                annulus.hintWaits()::awaitStandIns,
                                purged,
                                exports,
                                new ImportHistory(node, purged, age, agreedRetention.retention()),
                                environment.storage()::space)),
                new Notifications(keys, environment.versioning(), subscriptions),
                other -> newHandle(own, typed, other));
    }

    private NodeHost newRegionHost(Retention retention, HintStore held) {
        HostedKeyspace.Parts hosted = new HostedKeyspace.Parts(
                node, environment.versioning(), local, reads, consensus, forgetter.newGuest(), purged);
        return new NodeHost(hosted, changes, retention, discards, annulus::mergeOf, List.of(hints, held));
    }

    private TombstonePurger newForgetter(Retention retention) {
        RecordFormat versioning = environment.versioning();
        TombstonePurger.Records records = new TombstonePurger.Records(
                environment.storage(),
                versioning,
                intake,
                cutoffs.floors(),
                new Retirer(node, versioning, reads, writes, retention, discards),
                environment.rings().directoryCheck(),
                purged,
                leases.purgedTokens());
        return new TombstonePurger(node, records, retention, age, mayHoldHints, horizon);
    }

    private HintStore openHints(String name, long keepMillis) {
        Table table = environment.storage().openTable(new TableSpec(name, environment.versioning()));
        return new HintStore(
                table,
                environment.storage().system(),
                environment.config().maxHintBytes(),
                keepMillis,
                environment.runtime().time());
    }

    private HintStore openHeldHints() {
        HintStore held = openHints(HeldHints.TABLE, 0);
        limitSpace(held);
        return held;
    }

    private HintSpace limitSpace(HintStore store) {
        return HintSpace.limit(store, environment.config().optionalHintBytes(), environment.storage()::space);
    }

    private CatchUp newCatchUp(Journal journal) {
        return new CatchUp(
                node,
                journal,
                local,
                handoff.intake(),
                new MissedWrites(environment.storage().system()),
                this::announceCatchingUp);
    }

    StaleRecords newStaleRecords() {
        return new StaleRecordChecker(
                node, environment.storage(), environment.versioning(), local, age, handoff, composer::beforeRemoving);
    }

    void start() {
        routes.add(node.runtime().problems().addWaits(() -> clockWait.waits(annulus)));
        routes.add(node.runtime().problems().addStopObjections(leaveReport::stopObjections));
        routes.add(node.runtime().problems().add(leaveReport::problems));
        local.register(routes, keeper);
        reads.register(routes);
        outcomes.register(routes);
        consensus.register(routes);
        new ScanHandler(node, local, cutoffs.expired()).register(routes);
        new OutlineHandler(node, local, environment.versioning()).register(routes);
        new FeedHandler(node, local, changes).register(routes);
        handoff.register(routes);
        catchUp.register(routes);
        forgetter.register(routes);
        purged.register(routes);
        new DiskWatch(node, environment.storage().system(), localReads::revoke).register(routes);
        routes.add(environment.rings().listen(this::onRing));
        routes.add(environment.storage().integrity().listen(this::onDamage));
        routes.add(node.membership().listen(this::onMember));
        writes.register(routes);
        annulus.register(routes);
        routes.add(node.loop().onFault(operations::onLoopFault));
        routes.add(node.runtime().problems().add(generations::problems));
        routes.add(node.runtime().problems().add(cutoffs::problems));
        routes.add(node.runtime().problems().add(agreedRetention::problems));
        routes.add(node.runtime().problems().add(regionHost::problems));
        routes.add(node.runtime().problems().add(new CompactionDebt(node.loop().background())::problems));
        onRing(node.ring().state());
        handoff.start();
        catchUp.start();
        forgetter.start();
        age.start();
        drain.start();
        refreshStatus();
    }

    void close() {
        localReads.revoke();
        statusTick.cancel();
        catchUp.close();
        handoff.close();
        forgetter.close();
        cutoffs.close();
        age.close();
        routes.close();
        drain.close();
        node.close();
    }

    /** The one upward call: an append that meets a bar needs the read and write paths to resolve it. */
    private void resolve(Table table, Token token, byte[] key, Dot dot, long ringEpoch, Runnable ended) {
        outcomes.resolve(table, token, key, dot, ringEpoch, ended);
    }

    private void onMember(MemberView view) {
        localReads.revoke();
        maintenance.onMember(view.member());
    }

    private void announceCatchingUp(boolean is) {
        if (maintenance.announceCatchingUp(is)) {
            localReads.revoke();
        }
    }

    private void onRing(RingState state) {
        agreedRetention.refresh();
        age.onRing();
        leases.onRing();
        generations.onRing();
        changes.send(regionHost.sentKeyspaces(), intake::afterAppends);
        composer.onRing(state);
        horizon.onRing(state);
        state.ring().ifPresent(purged::onRing);
        node.inFlight().ringChanged();
        operations.readForIds();
        state.ring().ifPresent(reads::onRing);
        state.ring().ifPresent(handoff::onRing);
        leaveReport.refresh();
        lateDeletes.tick();
    }

    /**
     * A corrupt range may have held versions that other owners will only receive as hints. Later versions of the same
     * origin would claim to cover them, and the hints would be discarded.
     */
    private void onDamage(QuarantinedRange range) {
        if (!range.table().startsWith("_")) {
            environment.dots().abandonOrigin();
        }
    }

    private void refreshStatus() {
        agreedRetention.refresh();
        operations.readForIds();
        clients.measure();
        reads.tick();
        leaveReport.tick();
        lateDeletes.tick();
        exports.observeMembers();
        cutoffs.tick();
        leaseSweep.tick();
        maintenance.refresh();
        handoff.held().refresh();
        if (HintStore.isEmpty(hints.status())) {
            inherited.emptied();
        }
        clockWait.observe(node.clock());
        annulus.hints(hints.status(), hints.byOwner());
        annulus.reads(reads.operations(), reads.extraRequests());
        statusTick = node.atNextTick(StoreAnnulus.STATUS_MILLIS, this::refreshStatus);
    }
}
