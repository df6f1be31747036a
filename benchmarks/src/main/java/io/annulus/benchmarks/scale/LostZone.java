package io.annulus.benchmarks.scale;

import io.annulus.benchmarks.harness.ScaleRow;
import io.annulus.embedded.AnnulusNode;
import io.annulus.rig.load.CheckedLoad;
import io.annulus.rig.process.ChildProcess;
import io.annulus.rig.process.LocalCluster;
import io.annulus.support.config.keys.ReplicationKeys;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Kills the largest zone of nine nodes under load, later one more node, and starts them again. The arguments are the number of zones and the
 * seconds between the kills. The limits of hints are scaled so that they fill as in six hours of 250 writes a second for each of the nine.
 */
public final class LostZone {

    private static final int NODES = 9;
    private static final long FULL_WRITES = NODES * 250L * 6 * 3_600;
    private static final int PER_SECOND = 10;
    private static final int FURTHER_NODE = 1;

    private LostZone() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        int zones = Integer.parseInt(arguments[0]);
        int seconds = Integer.parseInt(arguments[1]);
        if (zones < 2 || zones > 3 || seconds < 60) {
            throw new IllegalArgumentException(
                    "Expected 2 or 3 zones and at least 60 seconds, but got " + zones + " and " + seconds + ".");
        }
        long scale = FULL_WRITES / PER_SECOND / seconds;
        long optionalBytes = ReplicationKeys.MAX_OPTIONAL_HINT_BYTES.defaultValue() / scale;
        IntPredicate isLost = i -> i % zones == 0 || i == FURTHER_NODE;
        try (LocalCluster nodes = Rings.zoned(NODES, 0, zones)
                .set("max.optional.hint.bytes", optionalBytes)
                .set("max.hint.bytes", ReplicationKeys.MAX_HINT_BYTES.defaultValue() / scale)) {
            ChildProcess zone =
                    Rings.startApart(nodes, IntStream.range(0, NODES).filter(i -> i % zones == 0));
            ChildProcess further = Rings.startApart(nodes, IntStream.of(FURTHER_NODE));
            RingWatch watch = new RingWatch(nodes, List.of(zone, further));
            List<AnnulusNode> survivors =
                    Rings.start(nodes, IntStream.range(0, NODES).filter(isLost.negate()));
            watch.awaitUp(NODES);
            watch.awaitRest();
            boolean warns = EmbeddedDoctor.examine(survivors.get(0), nodes.directory()).stream()
                    .anyMatch(finding -> finding.check().equals("zones"));
            try (CheckedLoad load = new CheckedLoad(survivors, Rings.ZONED_KEYSPACES, PER_SECOND)) {
                TimeUnit.SECONDS.sleep(10);
                load.kill(zone);
                TimeUnit.SECONDS.sleep(seconds);
                load.kill(further);
                TimeUnit.SECONDS.sleep(seconds / 12);
                load.finish();
                long hintBytes = survivors.stream()
                        .mapToLong(node -> node.annulus().status().hints().bytes())
                        .max()
                        .orElseThrow();
                long start = System.nanoTime();
                Rings.start(nodes, IntStream.range(0, NODES).filter(isLost));
                watch.awaitUp(NODES);
                watch.awaitRest();
                int lacking = load.countLacking();
                ScaleRow.print(
                        String.format(
                                Locale.ROOT,
                                "one of %d zones of 9 nodes killed for %d s, then one more node; writes (6 hours of 2,250 a second) and the limits of hints divided by %,d",
                                zones,
                                seconds,
                                scale),
                        "every default write succeeds; nothing is lost; the zone catches up by itself; the doctor warns about two zones",
                        load.hasSucceeded() && lacking == 0 && hintBytes > optionalBytes && warns == (zones == 2),
                        "%s; hints reached %.1f times the optional limit; %d keys lack a replica %.0f s after the restart; the doctor %s",
                        load.summary(),
                        (double) hintBytes / optionalBytes,
                        lacking,
                        (System.nanoTime() - start) / 1e9,
                        warns ? "warns" : "does not warn");
            }
        }
    }
}
