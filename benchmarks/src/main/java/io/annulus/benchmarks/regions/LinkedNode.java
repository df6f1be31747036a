package io.annulus.benchmarks.regions;

import io.annulus.api.KeyspaceMode;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.cluster.Endpoint;
import io.annulus.api.region.LinkStatus;
import io.annulus.api.region.RegionLink;
import io.annulus.embedded.AnnulusConfig;
import io.annulus.embedded.AnnulusNode;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.IntUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** A node that {@link RegionBenchmark} steers through its standard input. The arguments are its directory, the credentials, its host, its number and the ring's size. */
public final class LinkedNode {
    static final int GATEWAY_PORT = 7_900;

    private static final int PORT = 7_800;
    private static final String KEYSPACE = "bench";
    private static final int START_SECONDS = 180;

    private final AnnulusNode node;
    private final SteadyWrites writes;

    private LinkedNode(AnnulusNode node) {
        this.node = node;
        this.writes = new SteadyWrites(node.keyspace(KEYSPACE));
    }

    public static void main(String[] arguments) throws IOException {
        int number = Integer.parseInt(arguments[3]);
        int size = Integer.parseInt(arguments[4]);
        int base = number / 10 * 10;
        AnnulusNode node = AnnulusConfig.in(Path.of(arguments[0]))
                .withName("node" + number)
                .withAddress(arguments[2], PORT + number)
                .withSeeds(IntStream.rangeClosed(1, size)
                        .mapToObj(i -> arguments[2] + ":" + (PORT + base + i))
                        .toArray(String[]::new))
                .withClusterKey(Path.of(arguments[0]).resolveSibling("cluster.key"))
                .withKeyspaces(KeyspaceSettings.of(KEYSPACE, KeyspaceMode.LAST_WRITE_WINS, 3))
                .with("gateway.port", Integer.toString(GATEWAY_PORT + number))
                .with("credentials.directory", arguments[1])
                .start();
        node.awaitServing(START_SECONDS);
        node.awaitMembersUp(size, START_SECONDS);
        reply();
        LinkedNode steered = new LinkedNode(node);
        Thread.setDefaultUncaughtExceptionHandler((thread, failure) -> {
            failure.printStackTrace();
            Runtime.getRuntime().halt(1);
        });
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))
                .lines()
                .forEach(line -> steered.obey(line.split(" ")));
        Runtime.getRuntime().halt(0);
    }

    private void obey(String[] words) {
        IntUnaryOperator number = index -> Integer.parseInt(words[index]);
        switch (words[0]) {
            case "write" ->
                new Thread(() -> write(
                                number.applyAsInt(1),
                                number.applyAsInt(2),
                                Long.parseLong(words[3]),
                                number.applyAsInt(4)))
                        .start();
            case "stop" -> writes.stop();
            case "lag" -> reply(writes.lag(number.applyAsInt(1), number.applyAsInt(2), Long.parseLong(words[3])));
            case "found" -> reply(writes.isFound(number.applyAsInt(1)) ? 1 : 0);
            case "count" -> reply(writes.count());
            case "truncate" -> await(node.annulus().truncate(KEYSPACE));
            case "fill" -> {
                writes.fill(number.applyAsInt(1), number.applyAsInt(2));
                reply();
            }
            case "credentials" -> createCredentials(words);
            case "add" ->
                await(node.regions()
                        .add(
                                words[1],
                                RegionLink.to(
                                        words[2],
                                        Stream.of(words[3].split(","))
                                                .map(Endpoint::parse)
                                                .toList(),
                                        Set.of(KEYSPACE)),
                                true));
            case "detach" -> await(node.regions().detach(words[1]));
            case "sync" -> await(node.regions().sync(words[1]));
            case "status" -> status();
            default -> throw new IllegalArgumentException("Unknown command " + words[0]);
        }
    }

    private void write(int first, int count, long startNanos, int perSecond) {
        FailureCounts failures = new FailureCounts();
        long[] result = writes.write(first, count, startNanos, perSecond, failures);
        failures.lines().forEach(line -> System.out.println(Puppet.REMARK + line));
        reply(result);
    }

    /** A link that was added through another node counts as down until this node has the new ring. */
    private void status() {
        List<LinkStatus> links = node.regions().survey().toCompletableFuture().join();
        System.err.println(links);
        if (links.isEmpty()) {
            reply(LinkStatus.State.DOWN.ordinal(), 0, 0, 0);
        } else {
            LinkStatus link = links.get(0);
            reply(link.state().ordinal(), link.lagMillis(), link.lastSyncMillis(), link.lagBytes());
        }
    }

    private void createCredentials(String[] words) {
        try {
            reply(node.regions()
                    .createCredentials(words[1], words[2], Optional.empty())
                    .size());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void await(CompletionStage<?> change) {
        change.toCompletableFuture().join();
        reply();
    }

    private static void reply(long... numbers) {
        System.out.println(
                LongStream.of(numbers).mapToObj(number -> " " + number).collect(Collectors.joining("", "=", "")));
    }
}
