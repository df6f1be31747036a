package io.annulus.benchmarks.scale;

import io.annulus.api.cluster.Member;
import io.annulus.api.cluster.MemberView;
import io.annulus.api.ring.RingChange;
import io.annulus.api.ring.RingJob;
import io.annulus.api.ring.RingMember;
import io.annulus.api.ring.Topology;
import io.annulus.benchmarks.harness.DelayRelay;
import io.annulus.embedded.AnnulusNode;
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
    private static final int JOINING = 3;
    private static final long POLL_MILLIS = 250;

    private DistantCopy() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        long megabytes = arguments.length < 1 ? 1_000 : Long.parseLong(arguments[0]);
        long roundTripMillis = arguments.length < 2 ? 70 : Long.parseLong(arguments[1]);
        List<String> settings = Stream.of(arguments).skip(2).toList();
        try (DelayRelay relay = new DelayRelay();
                LoopbackNodes nodes = new LoopbackNodes(JOINING + 1, relay::portFor)) {
            nodes.configure(settings);
            AnnulusNode first = nodes.startRing();
            nodes.fill(megabytes * 1_000_000 / VALUE_BYTES, VALUE_BYTES, 128);
            relay.setRoundTrip(roundTripMillis);
            Topology topology = nodes.startNext().topology();
            nodes.awaitAll();

            topology.add(new RingChange.Join(joining(first)))
                    .toCompletableFuture()
                    .join();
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

    private static RingMember joining(AnnulusNode observer) {
        Member member = observer.annulus().members().stream()
                .map(MemberView::member)
                .filter(any -> any.node().name().equals(LoopbackNodes.nameOf(JOINING)))
                .findFirst()
                .orElseThrow();
        return new RingMember(member.node(), member.endpoint(), member.storeId(), member.rack(), member.weight());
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
            if (System.nanoTime() - progressNanos > TimeUnit.SECONDS.toNanos(LoopbackNodes.LIMIT_SECONDS)) {
                throw new IOException("The copy has stalled: " + job);
            }
            Thread.sleep(POLL_MILLIS);
        }
    }
}
