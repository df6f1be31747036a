package io.annulus.itests.cluster;

import io.annulus.api.AnnulusException;
import io.annulus.api.Keyspace;
import io.annulus.api.map.Codecs;
import io.annulus.api.map.Siblings;
import io.annulus.api.map.TypedMap;
import io.annulus.api.ring.Token;
import io.annulus.embedded.AnnulusNode;
import io.annulus.rig.process.Await;
import io.annulus.rig.process.ChildProgram;
import io.annulus.rig.process.NodeProgram;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A node whose threads compute one key. The value has a count for each node, so a survivor's calls can be checked without those of a killed node. */
public final class ComputingNode implements ChildProgram.Commands {
    static final int THREADS = 16;

    private static final String KEY = "counts";
    private static final String ZEROS = "0,0,0";

    private final AnnulusNode node;
    private final Keyspace keyspace;
    private final TypedMap<String, String> map;
    private final AtomicLong returned = new AtomicLong();
    private final AtomicLong unknown = new AtomicLong();
    private final AtomicLong refused = new AtomicLong();
    private CompletableFuture<Void> threads = CompletableFuture.completedFuture(null);

    private ComputingNode(AnnulusNode node) {
        this.node = node;
        keyspace = node.keyspace("default");
        map = TypedMap.of(keyspace, Codecs.STRING, Codecs.STRING, Siblings.newest());
    }

    public static void main(String[] settings) {
        NodeProgram.run(settings, ComputingNode::new);
    }

    @Override
    public String answer(String request) {
        String[] words = request.split(" ");
        return switch (words[0]) {
            case "begin" -> begin(Integer.parseInt(words[1]), Integer.parseInt(words[2]));
            case "returned" -> returned.toString();
            case "end" ->
                threads.thenApply(done -> returned + "," + unknown + "," + refused)
                        .join();
            case "counts" -> map.get(KEY).orElse(ZEROS);
            case "losses" ->
                Long.toString(node.annulus().mapLosses().stream()
                        .mapToLong(losses -> losses.siblings() + losses.computes())
                        .sum());
            case "owner" -> firstOwner();
            default -> throw new IllegalArgumentException("Unknown command '" + request + "'.");
        };
    }

    private String begin(int place, int calls) {
        Runnable work = () -> {
            for (int i = 0; i < calls; i++) {
                increment(place);
            }
        };
        threads = CompletableFuture.allOf(Stream.generate(() -> CompletableFuture.runAsync(work, Await.NEW_THREAD))
                .limit(THREADS)
                .toArray(CompletableFuture<?>[]::new));
        return "begun";
    }

    private void increment(int place) {
        try {
            map.compute(KEY, value -> {
                long[] counts = numbers(value.orElse(ZEROS));
                counts[place]++;
                return Optional.of(
                        Arrays.stream(counts).mapToObj(Long::toString).collect(Collectors.joining(",")));
            });
            returned.incrementAndGet();
        } catch (AnnulusException e) {
            (e.effect() == AnnulusException.Effect.NOT_APPLIED ? refused : unknown).incrementAndGet();
            System.err.println("A compute failed: " + e.getMessage());
        }
    }

    private String firstOwner() {
        return node.annulus()
                .ring()
                .ring()
                .orElseThrow()
                .replicas(Token.of(Codecs.STRING.encode(KEY)), keyspace.settings())
                .read()
                .list()
                .owners()
                .get(0)
                .node()
                .name();
    }

    static long[] numbers(String text) {
        return Stream.of(text.split(",")).mapToLong(Long::parseLong).toArray();
    }
}
