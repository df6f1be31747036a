package io.annulus.benchmarks.scale;

import io.annulus.api.ring.RingJob;
import io.annulus.api.ring.Topology;
import io.annulus.benchmarks.harness.ScaleRow;
import io.annulus.rig.load.NumberedKeys;
import io.annulus.rig.process.LocalCluster;
import io.annulus.rig.process.LocalNode;
import io.annulus.rig.process.Relay;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Measures streaming to a node that joins three others over links with a long round trip. The arguments are the megabytes of
 * 1 kB values in the cluster (default 1,000), of which the new node copies three quarters, and the round trip in milliseconds
 * (default 70). The time runs from the commit until the last range is copied, and includes the comparison with the other owners.
 */
public final class DistantCopy {

    private static final int VALUE_BYTES = 1_000;
    private static final int FOUNDERS = 3;
    private static final long POLL_MILLIS = 250;

    private DistantCopy() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        long megabytes = arguments.length < 1 ? 1_000 : Long.parseLong(arguments[0]);
        long roundTripMillis = arguments.length < 2 ? 70 : Long.parseLong(arguments[1]);
        List<String> settings = Stream.of(arguments).skip(2).toList();
        try (Relay relay = new Relay();
                LocalCluster nodes = Rings.of(FOUNDERS, Rings.LATEST)
                        .set(settings)
                        .through(relay::portFor)
                        .start()) {
            NumberedKeys.fill(Rings.keyspace(nodes, 0), megabytes * 1_000_000 / VALUE_BYTES, VALUE_BYTES, 128);
            relay.setRoundTrip(roundTripMillis);
            LocalNode joining = nodes.add();
            Topology topology = joining.advertise(relay.portFor(joining.port()))
                    .start()
                    .embedded()
                    .topology();
            nodes.awaitServing();
            topology.add(Rings.joinOf(joining.embedded())).toCompletableFuture().join();
            topology.commit(false).toCompletableFuture().join();
            long start = System.nanoTime();
            long bytes = awaitCopy(topology);
            double seconds = (System.nanoTime() - start) / 1e9;

            ScaleRow.print(
                    "a bulk copy over a round trip of " + roundTripMillis + " ms, "
                            + (settings.isEmpty() ? "default settings" : String.join(", ", settings)),
                    "20 MB/s or more at 70 ms",
                    bytes / seconds >= 20e6,
                    "%.1f MB/s; %.0f MB in %.0f s",
                    bytes / 1e6 / seconds,
                    bytes / 1e6,
                    seconds);
        }
    }

    /** Returns the bytes that were copied at the last report. Fails if the copy stalls. */
    private static long awaitCopy(Topology topology) throws IOException, InterruptedException {
        long bytes = 0;
        long progressNanos = System.nanoTime();
        while (true) {
            List<RingJob> jobs = topology.jobs().toCompletableFuture().join();
            RingJob job = jobs.get(jobs.size() - 1);
            long copied =
                    job.progress().stream().mapToLong(RingJob.Progress::bytes).sum();
            if (copied > bytes) {
                bytes = copied;
                progressNanos = System.nanoTime();
            }
            boolean isCopied = bytes > 0 && job.progress().stream().allMatch(node -> node.done() == node.ranges());
            if (isCopied
                    || job.state() == RingJob.State.FINISHING
                    || job.state().isEnd()) {
                return bytes;
            }
            if (System.nanoTime() - progressNanos > TimeUnit.SECONDS.toNanos(Rings.LIMIT_SECONDS)) {
                throw new IOException("The copy has stalled: " + job);
            }
            Thread.sleep(POLL_MILLIS);
        }
    }
}
