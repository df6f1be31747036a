package io.annulus.benchmarks.scale;

import io.annulus.api.ReadOptions;
import io.annulus.api.WriteOptions;
import io.annulus.api.bulk.KeyResult;
import io.annulus.api.cluster.Endpoint;
import io.annulus.api.region.LinkStatus;
import io.annulus.api.region.RegionLink;
import io.annulus.api.region.Regions;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.IntStream;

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

    private final LoopbackNodes east;
    private final LoopbackNodes west;
    private final int keys;
    private final SplittableRandom random = new SplittableRandom(1);

    private record Result(double seconds, long sentBytes, long wrong) {}

    private ScatteredSync(LoopbackNodes east, LoopbackNodes west, int keys) {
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
                LoopbackNodes east = new LoopbackNodes(NODES, port -> port)) {
            Path credentials = east.directoryOf(0).getParent();
            List<Endpoint> eastern = relayed(relay, start(east, credentials), NODES);
            try (LoopbackNodes west = new LoopbackNodes(NODES, port -> port)) {
                new ScatteredSync(east, west, keys)
                        .run(eastern, relayed(relay, start(west, credentials), MANY_GATEWAYS));
            }
        }
    }

    /** Returns the ports of the gateways. */
    private static List<Integer> start(LoopbackNodes ring, Path credentials) throws IOException {
        List<Integer> ports = new ArrayList<>();
        for (int i = 0; i < NODES; i++) {
            try (ServerSocket free = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
                ports.add(free.getLocalPort());
            }
            ring.configure(List.of("gateway.port=" + ports.get(i), "credentials.directory=" + credentials));
            ring.startNext();
        }
        ring.awaitAll();
        return ports;
    }

    private static List<Endpoint> relayed(StreamRelay relay, List<Integer> ports, int count) throws IOException {
        List<Endpoint> gateways = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            gateways.add(new Endpoint("127.0.0.1", relay.portFor(ports.get(i % NODES))));
        }
        return gateways;
    }

    private void run(List<Endpoint> eastern, List<Endpoint> western) throws IOException, InterruptedException {
        sender().createCredentials("east", "west", Optional.empty());
        west.node(0)
                .regions()
                .add("west", linkTo("east", eastern).with(RegionLink.Direction.RECEIVE), false)
                .toCompletableFuture()
                .join();
        east.fill(keys, VALUE_BYTES, 256);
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
        int[] chosen = random.ints(0, keys).distinct().limit(keys / 100).toArray();
        List<Map.Entry<byte[], byte[]>> changed = new ArrayList<>();
        for (int first = 0; first < chosen.length; first += BATCH) {
            changed.addAll(write(Arrays.stream(chosen).skip(first).limit(BATCH)));
        }
        return changed;
    }

    private List<Map.Entry<byte[], byte[]>> write(IntStream numbers) {
        List<Map.Entry<byte[], byte[]>> entries = numbers.mapToObj(
                        number -> Map.entry(LoopbackNodes.key(number), new byte[VALUE_BYTES]))
                .toList();
        entries.forEach(entry -> random.nextBytes(entry.getValue()));
        east.keyspace(0)
                .putAll(entries, WriteOptions.all().withTimeoutMillis(60_000))
                .toCompletableFuture()
                .join()
                .forEach(KeyResult::orElseThrow);
        return entries;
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
        return west.keyspace(0)
                .get(entry.getKey(), ReadOptions.quorum().withTimeoutMillis(30_000))
                .toCompletableFuture()
                .join()
                .value()
                .filter(value -> Arrays.equals(value, entry.getValue()))
                .isPresent();
    }

    private void await(Predicate<List<LinkStatus>> condition) throws InterruptedException {
        long endMillis = System.currentTimeMillis() + LIMIT_MILLIS;
        while (!condition.test(links())) {
            if (System.currentTimeMillis() > endMillis) {
                throw new IllegalStateException("The link has stalled: " + links());
            }
            TimeUnit.MILLISECONDS.sleep(20);
        }
    }

    private List<LinkStatus> links() {
        return IntStream.range(0, NODES)
                .mapToObj(i -> east.node(i).regions().links())
                .flatMap(List::stream)
                .toList();
    }

    private RegionLink linkTo(String region, List<Endpoint> gateways) {
        return RegionLink.to(
                region, gateways, Set.of(east.keyspace(0).settings().name()));
    }

    private Regions sender() {
        return east.node(0).regions();
    }
}
