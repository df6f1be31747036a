package io.annulus.benchmarks.scale;

import io.annulus.api.ReadOptions;
import io.annulus.api.WriteOptions;
import io.annulus.api.cluster.Endpoint;
import io.annulus.api.region.LinkStatus;
import io.annulus.api.region.RegionLink;
import io.annulus.api.region.Regions;
import io.annulus.benchmarks.harness.ScaleRow;
import io.annulus.rig.load.NumberedKeys;
import io.annulus.rig.process.Await;
import io.annulus.rig.process.LocalCluster;
import io.annulus.rig.process.Ports;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Predicate;

/**
 * Measures full syncs between two rings of three nodes in one JVM, 80 ms apart. Before each, 1 % of the keys are overwritten while the link is
 * detached. The time runs from adding the link until every sender has ended its sync. The argument is the number of keys of 1 kB.
 */
public final class ScatteredSync {
    private static final int NODES = 3;
    private static final int VALUE_BYTES = 1_000;
    private static final int BATCH = 2_000;
    private static final int ROUND_TRIP_MILLIS = 80;
    private static final int MANY_GATEWAYS = 100;
    private static final long LIMIT_MILLIS = 900_000;

    private final LocalCluster east;
    private final LocalCluster west;
    private final int keys;
    private final SplittableRandom random = new SplittableRandom(1);

    private record Result(double seconds, long sentBytes, long wrong) {}

    private ScatteredSync(LocalCluster east, LocalCluster west, int keys) {
        this.east = east;
        this.west = west;
        this.keys = keys;
    }

    public static void main(String[] arguments) throws IOException, InterruptedException {
        int keys = arguments.length == 0 ? 300_000 : Integer.parseInt(arguments[0]);
        if (keys < 100) {
            throw new IllegalArgumentException(keys + " keys are too few. Use 100 or more.");
        }
        try (StreamRelay relay = new StreamRelay(ROUND_TRIP_MILLIS);
                LocalCluster east = Rings.of(NODES, Rings.LATEST);
                LocalCluster west = Rings.of(NODES, Rings.LATEST)) {
            for (LocalCluster ring : List.of(east, west)) {
                ring.nodes().forEach(node -> node.set("gateway.port", node.port()));
                ring.set("credentials.directory", east.directory()).start();
            }
            new ScatteredSync(east, west, keys).run(relayed(relay, east, NODES), relayed(relay, west, MANY_GATEWAYS));
        }
    }

    private static List<Endpoint> relayed(StreamRelay relay, LocalCluster ring, int count) throws IOException {
        List<Endpoint> gateways = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            gateways.add(
                    new Endpoint(Ports.HOST, relay.portFor(ring.node(i % NODES).port())));
        }
        return gateways;
    }

    private void run(List<Endpoint> eastern, List<Endpoint> western) throws IOException, InterruptedException {
        sender().createCredentials("east", "west", Optional.empty());
        west.embedded(0)
                .regions()
                .add("west", linkTo("east", eastern).with(RegionLink.Direction.RECEIVE), false)
                .toCompletableFuture()
                .join();
        NumberedKeys.fill(Rings.keyspace(east, 0), keys, VALUE_BYTES, 256);
        Result fill = sync(western.subList(0, NODES), List.of());
        List<Result> results = new ArrayList<>();
        for (Endpoint only : western.subList(0, NODES)) {
            results.add(sync(List.of(only), overwrite()));
        }
        results.sort(Comparator.comparingDouble(Result::seconds));
        Result median = results.get(NODES / 2);
        long wrong = results.stream().mapToLong(Result::wrong).sum();
        double rate = (double) keys * VALUE_BYTES / 1e6 / NODES / median.seconds();
        ScaleRow.print(
                String.format(
                        Locale.ROOT,
                        "full sync of %,d keys of 1 kB of which 1 %% differ; two rings of 3 nodes in one JVM, 80 ms; median of 3",
                        keys),
                "10 MB/s of the keyspace for each sending node",
                rate >= 10 && wrong == 0,
                "%.1f MB/s a node; %.1f s (%.1f to %.1f), and %.0f s for the fill; %.1f MB sent; %d keys still differ",
                rate,
                median.seconds(),
                results.get(0).seconds(),
                results.get(NODES - 1).seconds(),
                fill.seconds(),
                median.sentBytes() / 1e6,
                wrong);
        wrong += sync(western, overwrite()).wrong();
        ScaleRow.print(
                "those syncs with each node as the only gateway, and one with " + MANY_GATEWAYS
                        + " listed addresses of the 3 nodes",
                "any node can be a gateway",
                wrong == 0,
                "all ended; %d keys still differ",
                wrong);
    }

    private List<Map.Entry<byte[], byte[]>> overwrite() {
        List<Map.Entry<byte[], byte[]>> changed = random.ints(0, keys)
                .distinct()
                .limit(keys / 100)
                .mapToObj(i -> Map.entry(NumberedKeys.key(i), NumberedKeys.value(random.nextLong(), VALUE_BYTES)))
                .toList();
        NumberedKeys.putAll(
                Rings.keyspace(east, 0),
                changed.stream(),
                BATCH,
                WriteOptions.all().withTimeoutMillis(60_000));
        return changed;
    }

    private Result sync(List<Endpoint> gateways, List<Map.Entry<byte[], byte[]>> changed) throws InterruptedException {
        long startMillis = System.currentTimeMillis();
        sender().add("east", linkTo("west", gateways).with(RegionLink.Direction.SEND), false)
                .toCompletableFuture()
                .join();
        await(links -> links.stream()
                        .filter(link -> link.state() == LinkStatus.State.UP && link.lastSyncMillis() > startMillis)
                        .count()
                == NODES);
        double seconds = (System.currentTimeMillis() - startMillis) / 1e3;
        long sentBytes = links().stream().mapToLong(LinkStatus::sentBytes).sum();
        sender().detach("west").toCompletableFuture().join();
        await(List::isEmpty);
        return new Result(
                seconds,
                sentBytes,
                changed.stream().filter(entry -> !hasArrived(entry)).count());
    }

    private boolean hasArrived(Map.Entry<byte[], byte[]> entry) {
        return Rings.keyspace(west, 0)
                .get(entry.getKey(), ReadOptions.quorum().withTimeoutMillis(30_000))
                .toCompletableFuture()
                .join()
                .value()
                .filter(value -> Arrays.equals(value, entry.getValue()))
                .isPresent();
    }

    private void await(Predicate<List<LinkStatus>> condition) throws InterruptedException {
        if (!Await.holdsWithin(Duration.ofMillis(LIMIT_MILLIS), () -> condition.test(links()))) {
            throw new IllegalStateException("The link has stalled: " + links());
        }
    }

    private List<LinkStatus> links() {
        return east.embedded().stream()
                .flatMap(node -> node.regions().links().stream())
                .toList();
    }

    private RegionLink linkTo(String region, List<Endpoint> gateways) {
        return RegionLink.to(
                region, gateways, Set.of(Rings.keyspace(east, 0).settings().name()));
    }

    private Regions sender() {
        return east.embedded(0).regions();
    }
}
