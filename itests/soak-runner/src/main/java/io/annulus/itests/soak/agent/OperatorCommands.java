package io.annulus.itests.soak.agent;

import io.annulus.api.admin.ClusterProblem;
import io.annulus.api.backup.Backup;
import io.annulus.api.cluster.Member;
import io.annulus.api.cluster.MemberStatus;
import io.annulus.api.cluster.NodeId;
import io.annulus.api.repair.RepairRound;
import io.annulus.api.ring.RingChange;
import io.annulus.api.ring.RingJob;
import io.annulus.api.ring.RingMember;
import io.annulus.api.transfer.Progress;
import io.annulus.api.watch.NodeWatch;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryType;
import java.nio.file.Path;
import java.util.List;

/** What events and the monitor ask of a node. The calls may block. */
final class OperatorCommands {
    /** The default for the heap of the soak's nodes. A cache beyond it counts as growth. */
    private static final long BLOCK_CACHE_LIMIT = 8 << 20;

    private static final int DRAIN_MILLIS = 10_000;

    private final Host host;

    OperatorCommands(Host host) {
        this.host = host;
    }

    List<?> run(String command, List<String> arguments) {
        return switch (command) {
            case "objections" -> host.objections(NodeWatch.Question.valueOf(arguments.get(0)));
            case "problems" ->
                host.annulus().diagnose().stream()
                        .map(problem -> problem.kind() + ": " + problem.message())
                        .toList();
            case "alarms" ->
                host.annulus().clusterProblems().stream()
                        .filter(ClusterProblem::isAlarm)
                        .map(problem -> "alarm " + problem.kind() + ": " + problem.message())
                        .toList();
            case "drain" ->
                List.of(host.annulus()
                        .drain(DRAIN_MILLIS)
                        .toCompletableFuture()
                        .join()
                        .phase());
            case "undo-drain" -> undoDrain();
            case "up" ->
                host.annulus().members().stream()
                        .filter(view -> view.status() == MemberStatus.UP)
                        .map(view -> view.member().node())
                        .toList();
            case "hints" -> List.of(host.annulus().status().hints().records());
            case "heap" -> List.of(liveHeapBytes() - Math.min(host.blockCacheBytes(), BLOCK_CACHE_LIMIT));
            case "join" -> commit(new RingChange.Join(self()));
            case "decommission" -> commit(new RingChange.Leave(new NodeId(arguments.get(0))));
            case "job" ->
                host.topology().jobs().toCompletableFuture().join().stream()
                        .filter(job -> job.id() == Long.parseLong(arguments.get(0)))
                        .map(RingJob::state)
                        .toList();
            case "backup" -> List.of(backUp().totalKeys());
            case "backed-up" ->
                List.of(host.backups().status().lastGood().isPresent()
                        && host.backups().status().running().isEmpty());
            case "repair" -> progress(host.startRepair());
            case "repair-status" -> progress(host.repairStatus().requested().orElseThrow());
            default -> throw new IllegalArgumentException("Unknown command '" + command + "'.");
        };
    }

    private static List<?> progress(RepairRound round) {
        return List.of(round.over(), round.done() + " of " + round.total() + " comparisons", round.problem());
    }

    private List<?> undoDrain() {
        host.annulus().undoDrain();
        return List.of();
    }

    private RingMember self() {
        Member self = host.annulus().status().self();
        return new RingMember(self.node(), self.endpoint(), self.storeId(), self.rack(), self.weight());
    }

    private List<?> commit(RingChange change) {
        host.topology().add(change).toCompletableFuture().join();
        return List.of(
                host.topology().commit(false).toCompletableFuture().join().id());
    }

    private Backup backUp() {
        try {
            Path folder = host.backups().create(Progress.NONE).path();
            return host.backups().verify(folder, Progress.NONE).backup().orElseThrow();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("The backup was interrupted.", e);
        }
    }

    private static long liveHeapBytes() {
        System.gc();
        return ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool -> pool.getType() == MemoryType.HEAP)
                .mapToLong(pool -> pool.getCollectionUsage().getUsed())
                .sum();
    }
}
