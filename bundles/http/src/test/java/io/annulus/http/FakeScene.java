package io.annulus.http;

import static io.annulus.watch.FakeAnnulus.fake;
import static io.annulus.watch.FakeAnnulus.owner;

import io.annulus.api.HintStatus;
import io.annulus.api.NodeOpinion;
import io.annulus.api.NodeReport;
import io.annulus.api.cluster.Endpoint;
import io.annulus.api.cluster.MemberStatus;
import io.annulus.api.net.PeerTraffic;
import io.annulus.api.region.LinkStatus;
import io.annulus.api.region.RegionLink;
import io.annulus.api.ring.RingChange;
import io.annulus.api.ring.RingJob;
import io.annulus.api.ring.RingState.Standing;
import io.annulus.api.storage.Job;
import io.annulus.api.storage.StorageFigures;
import io.annulus.api.storage.TableFigures;
import io.annulus.api.watch.NodeEvent;
import io.annulus.watch.FakeAnnulus;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** What metrics and the ring page are made of, for a node. */
final class FakeScene {

    private static final long NOW = 1_700_000_000_000L;

    private FakeScene() {}

    /** What else it knows; of two peers one is heard by two kinds of messages. */
    static Figures figures(FakeAnnulus node) {
        StorageFigures stored = new StorageFigures(
                List.of(new TableFigures(
                        "kv\"carts", 2, new TableFigures.Records(9, 1, 0, 0, 0), 900, 900, 10, 20, 300, 310, 320)),
                new StorageFigures.Disk(1, 2, 3, 4, 5),
                new StorageFigures.Memory(6, 7, 8),
                new StorageFigures.Reads(10, 11, 12, 13, 14, 15),
                1L << 40);
        Endpoint peer = owner(1).endpoint();
        return new Figures(
                Optional.of(node.annulus()),
                Optional.of(stored),
                3,
                Map.of("transport.sent.bytes", 77L),
                List.of(
                        new PeerTraffic(peer, "control", 1, 2, 3, 4, 5, 6, 250),
                        new PeerTraffic(peer, "bulk", 1, 2, 3, 4, 50, 0, -1)),
                List.of(new LinkStatus(
                        RegionLink.to("west", List.of(peer), Set.of("default")),
                        LinkStatus.State.DOWN,
                        90_000,
                        4_096,
                        1_700_000_000_000L,
                        77,
                        "gateway does not reply")),
                Map.of(
                        "resp.connections",
                        1L,
                        "resp.connections.refused",
                        2L,
                        "resp.connections.evicted",
                        3L,
                        "resp.buffer.bytes",
                        4L,
                        "resp.commands",
                        5L,
                        "resp.errors",
                        6L,
                        "resp.logins.failed",
                        7L,
                        "resp.siblings.resolved",
                        8L));
    }

    /** A node leaves, and the storage merges; the second node suspects the first. */
    static Scene scene(FakeAnnulus node) {
        NodeOpinion opinion = new NodeOpinion(
                7, 8, Standing.OWNER, true, HintStatus.NONE, Map.of(owner(0).node(), MemberStatus.SUSPECT));
        RingJob leaving = new RingJob(
                8,
                List.of(new RingChange.Leave(owner(3).node())),
                RingJob.State.COPYING,
                1 << 20,
                List.of(new RingJob.Progress(owner(0).node(), 10, 4, 1_000, "")),
                "new owners copy");
        Job merging = fake(Job.class, (method, arguments) -> switch (method) {
            case "number" -> 3L;
            case "name" -> "compaction of carts";
            case "state" -> Job.State.RUNNING;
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
                figures(node),
                new Heard(Map.of(owner(1).node(), opinion), Map.of(owner(0).node(), report), NOW),
                List.of(new Moves.Move(owner(3).node(), owner(0).node(), 0.1)),
                List.of(
                        new History.Point(NOW - 10_000, 700, 200, 1_500, 800, 9_000),
                        new History.Point(NOW - 5_000, 900, 300, 2_500, 700, 6_000)),
                List.of(leaving),
                List.of(merging),
                List.of(new NodeEvent(NOW, "member/up", "<b>bold</b> is up", Map.of())),
                NOW);
    }
}
