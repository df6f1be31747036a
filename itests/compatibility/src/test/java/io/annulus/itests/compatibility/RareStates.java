package io.annulus.itests.compatibility;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.annulus.api.Annulus;
import io.annulus.api.Client;
import io.annulus.api.ClientFigures;
import io.annulus.api.ClientLimits;
import io.annulus.api.HintStatus;
import io.annulus.api.HotKey;
import io.annulus.api.Keyspace;
import io.annulus.api.Latencies;
import io.annulus.api.LeaseHolder;
import io.annulus.api.Leases;
import io.annulus.api.LoadStatus;
import io.annulus.api.NodeStatus;
import io.annulus.api.Operation;
import io.annulus.api.OperationFigures;
import io.annulus.api.ReadResult;
import io.annulus.api.admin.ClusterProblem;
import io.annulus.api.admin.Problem;
import io.annulus.api.admin.RecoveryPlan;
import io.annulus.api.admin.UpgradeStatus;
import io.annulus.api.backup.Backup;
import io.annulus.api.backup.BackupFolder;
import io.annulus.api.backup.BackupStatus;
import io.annulus.api.backup.Backups;
import io.annulus.api.bulk.Item;
import io.annulus.api.cluster.Endpoint;
import io.annulus.api.cluster.Member;
import io.annulus.api.cluster.MemberStatus;
import io.annulus.api.cluster.MemberView;
import io.annulus.api.cluster.NodeId;
import io.annulus.api.feed.Changes;
import io.annulus.api.feed.FeedCursor;
import io.annulus.api.net.PeerTraffic;
import io.annulus.api.region.LinkStatus;
import io.annulus.api.region.RegionLink;
import io.annulus.api.region.Regions;
import io.annulus.api.repair.RepairRound;
import io.annulus.api.repair.RepairStatus;
import io.annulus.api.ring.Ring;
import io.annulus.api.ring.RingChange;
import io.annulus.api.ring.RingJob;
import io.annulus.api.ring.RingPlan;
import io.annulus.api.ring.RingState;
import io.annulus.api.ring.Token;
import io.annulus.api.ring.Topology;
import io.annulus.api.storage.StorageStatus;
import io.annulus.api.watch.NodeEvent;
import io.annulus.api.watch.NodeWatch;
import io.annulus.itests.compatibility.osgi.Overrides;
import io.annulus.spi.repair.Repairs;
import io.annulus.spi.ring.Movement;
import io.annulus.spi.ring.StoreRing;
import io.annulus.spi.runtime.Network;
import io.annulus.spi.storage.Integrity;
import io.annulus.spi.storage.Job;
import io.annulus.spi.storage.QuarantinedRange;
import io.annulus.spi.storage.StorageEngine;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/**
 * Makes a healthy single node report peers, hints, corruption, a ring change and failures. Many fields and metrics appear only in such
 * states, and provoking them on a real cluster would be slow and would depend on timing.
 */
final class RareStates {

    private static final NodeId DOWN = new NodeId("down");
    private static final NodeId SPARE = new NodeId("spare");
    private static final Endpoint PEER = new Endpoint("127.0.0.2", 7800);

    private final Annulus real;
    private final Overrides overrides;

    RareStates(Annulus real, Overrides overrides) {
        this.real = real;
        this.overrides = overrides;
    }

    void all() {
        peers();
        clients();
        ringChange();
        corruption();
        unmergedSiblings();
        leasesAndFeed();
        regions();
        backups();
        overrides.answer(Annulus.class, "diagnose", List.of(Problem.degraded(Problem.HINTS, "a problem")));
        overrides.answer(Annulus.class, "problems", List.of("a problem"));
        overrides.answer(
                Annulus.class,
                "clusterProblems",
                List.of(new ClusterProblem(
                        Problem.HINTS,
                        ClusterProblem.Severity.WARNING,
                        List.of(DOWN),
                        "A problem.",
                        "An effect.",
                        "Advice.",
                        false)));
        overrides.answer(NodeWatch.class, "events", List.of(new NodeEvent(1, "node/started", "started", Map.of())));
    }

    /** Adds the members {@code down}, which has a status, and {@code spare}, which is up. */
    void members(MemberStatus status) {
        overrides.answer(
                Annulus.class,
                "members",
                List.of(real.members().get(0), view(DOWN, status), view(SPARE, MemberStatus.UP)));
    }

    void jobs(Job.State... states) {
        overrides.answer(
                StorageEngine.class,
                "jobs",
                Stream.of(states).map(RareStates::job).toList());
    }

    private static Job job(Job.State state) {
        return Overrides.proxy(Job.class, (self, method, arguments) -> switch (method.getName()) {
            case "number" -> state == Job.State.FAILED ? 2L : 1L;
            case "done", "total" -> 1L;
            case "name", "unit" -> "verification";
            case "state" -> state;
            case "cause" -> Optional.of(new IOException("a failure"));
            default -> InvocationHandler.invokeDefault(self, method, arguments);
        });
    }

    void status(StorageStatus.State state, String cause, long refused) {
        NodeStatus now = real.status();
        overrides.answer(
                Annulus.class,
                "status",
                new NodeStatus(
                        now.self(),
                        now.ring(),
                        new StorageStatus(state, cause, 1, 1, 1),
                        1,
                        1,
                        now.hints(),
                        new LoadStatus(0, 1, 0, refused, 0, 0, 0),
                        true));
    }

    void ring(RingState.Standing standing) {
        overrides.answer(
                Annulus.class,
                "ring",
                new RingState(real.ring().ring().map(ring -> overrides.wrap(Ring.class, ring)), standing, ""));
    }

    private void peers() {
        members(MemberStatus.DOWN);
        overrides.answer(Annulus.class, "hints", Map.of(DOWN, new HintStatus(1, 1, 1)));
        overrides.answer(Annulus.class, "maintenance", Map.of(SPARE, 1L));
        overrides.answer(Network.class, "peers", List.of(new PeerTraffic(PEER, "bulk", 1, 1, 1, 1, 1, 1, 1)));
        RepairRound round = new RepairRound(true, true, 1, 1, 1, 1, 1, "");
        overrides.answer(Repairs.class, "status", new RepairStatus(Optional.of(round), Optional.of(round), 1, ""));
    }

    private void clients() {
        Latencies one = new Latencies(List.of(1L), 1);
        List<OperationFigures> operations =
                List.of(new OperationFigures("default", Operation.GET, one, one, Map.of("UnavailableException", 1L)));
        overrides.answer(
                Annulus.class, "hotKeys", completedFuture(List.of(new HotKey("default", "key".getBytes(UTF_8), 1, 1))));
        overrides.answer(Annulus.class, "operations", operations);
        overrides.answer(
                Annulus.class,
                "clients",
                List.of(new ClientFigures(
                        new Client("client", "1.0.0", 1),
                        "default",
                        1,
                        new ClientFigures.Load(1, 1, 1, 1, 1, 1),
                        operations,
                        new ClientLimits(1, 1, 1))));
    }

    private void ringChange() {
        ring(RingState.Standing.OWNER);
        overrides.answer(StoreRing.class, "movement", Optional.of(new Movement(1, Movement.Phase.COPYING, false, 1)));
        List<RingChange> changes = List.of(new RingChange.Leave(SPARE));
        RingPlan plan = new RingPlan(
                1, changes, List.of(new RingPlan.Share(SPARE, 1, 1, 1, 1)), 1, 1, List.of("a warning"), List.of());
        RingJob job = new RingJob(
                1, changes, RingJob.State.COPYING, 1, List.of(new RingJob.Progress(SPARE, 1, 1, 1, "")), "");
        overrides.answer(Topology.class, "add", completedFuture(plan));
        overrides.answer(Topology.class, "plan", completedFuture(plan));
        overrides.answer(Topology.class, "commit", completedFuture(job));
        overrides.answer(Topology.class, "jobs", completedFuture(List.of(job)));
        RecoveryPlan recovery = new RecoveryPlan(1, changes, List.of(new RecoveryPlan.Risk("default", 1, 1)));
        overrides.answer(Topology.class, "planRecovery", completedFuture(recovery));
        overrides.answer(Topology.class, "recover", completedFuture(job));
        UpgradeStatus upgrade = new UpgradeStatus(1, 2, Map.of(SPARE, 1), List.of("an obstacle"));
        overrides.answer(Topology.class, "upgradeStatus", completedFuture(upgrade));
    }

    private void corruption() {
        jobs(Job.State.RUNNING, Job.State.FAILED);
        overrides.answer(
                Integrity.class,
                "quarantined",
                List.of(new QuarantinedRange(
                        "default", new Token(0, 0), new Token(1, 0), "1.sst", "a checksum error")));
    }

    private void unmergedSiblings() {
        overrides.answer(
                Annulus.class,
                "keyspace",
                real.keyspace("default").map(keyspace -> overrides.wrap(Keyspace.class, keyspace)));
        overrides.edit(
                Keyspace.class,
                "get",
                stage -> ((CompletionStage<?>) stage)
                        .thenApply(result -> result instanceof ReadResult.Found found
                                ? new ReadResult.Found(
                                        found.siblings(), found.context(), found.receipt(), "the merge function failed")
                                : result));
    }

    private void leasesAndFeed() {
        List<LeaseHolder> holders = List.of(new LeaseHolder("lease", "holder", 1, Duration.ofSeconds(1), 1));
        overrides.answer(
                Keyspace.class,
                "leases",
                Overrides.proxy(Leases.class, (self, method, arguments) -> completedFuture(holders)));
        byte[] key = "key".getBytes(UTF_8);
        ReadResult value = real.keyspace("default")
                .orElseThrow()
                .get(key)
                .toCompletableFuture()
                .join();
        FeedCursor next = new FeedCursor(1, Map.of());
        Changes page = new Changes(List.of(new Item(key, value)), next, false, Optional.of("a gap"));
        overrides.answer(Keyspace.class, "changes", completedFuture(page));
    }

    private void regions() {
        RegionLink link = new RegionLink("west", List.of(PEER), Set.of("default"), RegionLink.Direction.BOTH, 1 << 20);
        List<LinkStatus> links = List.of(new LinkStatus(link, LinkStatus.State.DOWN, 1, 1, 1, 1, "a problem"));
        overrides.answer(Regions.class, "links", links);
        overrides.answer(Regions.class, "survey", completedFuture(links));
    }

    private void backups() {
        Path path = Path.of("backups");
        Optional<BackupStatus.Attempt> attempt = Optional.of(new BackupStatus.Attempt("backup", "self", 1));
        overrides.answer(
                Backups.class,
                "status",
                new BackupStatus(
                        Optional.of(path),
                        attempt,
                        attempt,
                        Optional.empty(),
                        Optional.of("a failure"),
                        1,
                        true,
                        Optional.of("backup")));
        Backup backup = new Backup("series", 1, 1, "self", Map.of("default", 1L), 1);
        BackupFolder good = new BackupFolder(path, Optional.of(backup), Optional.empty());
        overrides.answer(
                Backups.class, "list", List.of(good, new BackupFolder(path, Optional.empty(), Optional.of("a fault"))));
        Stream.of("create", "verify", "restore", "abandonRestore")
                .forEach(method -> overrides.answer(Backups.class, method, good));
    }

    private static MemberView view(NodeId node, MemberStatus status) {
        return new MemberView(new Member(node, PEER, node.name().length(), "rack1", 1, 1, 1, 1, 1, 0), status, 1);
    }
}
