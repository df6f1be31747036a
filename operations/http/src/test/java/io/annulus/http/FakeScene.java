package io.annulus.http;

import static io.annulus.monitoring.FakeAnnulus.fake;
import static io.annulus.monitoring.FakeAnnulus.owner;

import io.annulus.api.HintStatus;
import io.annulus.api.NodeOpinion;
import io.annulus.api.NodeReport;
import io.annulus.api.cluster.MemberStatus;
import io.annulus.api.ring.RingChange;
import io.annulus.api.ring.RingJob;
import io.annulus.api.ring.RingState.Standing;
import io.annulus.api.watch.NodeEvent;
import io.annulus.monitoring.FakeAnnulus;
import io.annulus.monitoring.metrics.FakeFigures;
import io.annulus.spi.storage.Job;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** What the ring page is made of, for a node. */
final class FakeScene {

    private static final long NOW = 1_700_000_000_000L;

    private FakeScene() {}

    /** A node leaves, and the storage merges; the second node suspects the first. */
    static Scene scene(FakeAnnulus node) {
        return scene(node, RingJob.State.COPYING, Job.State.RUNNING, 900);
    }

    static Scene scene(FakeAnnulus node, RingJob.State change, Job.State compaction, double perSecond) {
        NodeOpinion opinion = new NodeOpinion(
                7, 8, Standing.OWNER, true, HintStatus.NONE, Map.of(owner(0).node(), MemberStatus.SUSPECT));
        RingJob leaving = new RingJob(
                8,
                List.of(new RingChange.Leave(owner(3).node())),
                change,
                1 << 20,
                List.of(new RingJob.Progress(owner(0).node(), 10, 4, 1_000, "")),
                "new owners copy");
        Job merging = fake(Job.class, (method, arguments) -> switch (method) {
            case "number" -> 3L;
            case "name" -> "compaction of carts";
            case "state" -> compaction;
            case "done" -> 40L;
            case "total" -> 50L;
            case "cause" -> Optional.empty();
            default -> throw new UnsupportedOperationException(method);
        });
        NodeReport report = new NodeReport(
                Map.of(),
                Map.of(
                        "storage.writable", 1L,
                        "storage.disk.bytes", 3L << 30,
                        "storage.usable.bytes", 30L << 30,
                        "operations.under.way", 3L,
                        "compaction.jobs", 1L));
        return new Scene(
                node.annulus(),
                FakeFigures.of(node),
                new Heard(Map.of(owner(1).node(), opinion), Map.of(owner(0).node(), report), NOW, 7, Set.of()),
                List.of(new Moves.Move(owner(3).node(), owner(0).node(), 0.1)),
                List.of(
                        new History.Point(NOW - 10_000, 700, 200, 1_500, -1, -1),
                        new History.Point(NOW - 5_000, perSecond, 300, 2_500, 700, 6_000)),
                List.of(leaving),
                List.of(merging),
                List.of(new NodeEvent(NOW, "member/up", "<b>bold</b> is up", Map.of())),
                NOW);
    }
}
