package io.annulus.benchmarks.consensus;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.annulus.api.AnnulusException;
import io.annulus.api.ConditionalResult;
import io.annulus.api.Expected;
import io.annulus.api.Keyspace;
import io.annulus.api.ReadResult;
import io.annulus.rig.process.Await;
import io.annulus.rig.process.NodeProgram;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/**
 * A child process of {@link ContendedIncrements}: one node whose clients increment a value and print each {@link Call}. It answers
 * a request when they have stopped.
 */
public final class IncrementingNode {
    /** The system property with the number of this process, which keeps the names of its clients unique. */
    static final String INCARNATION = "incarnation";

    /** The system property with the time at which the clients stop. */
    static final String END_NANOS = "end.nanos";

    private static final int CLIENTS = 10;
    private static final byte[] KEY = "total".getBytes(UTF_8);

    private final Keyspace keyspace;
    private final String name;
    private int unknown;
    private long attempts;
    private String value = "";
    private long version;

    private IncrementingNode(Keyspace keyspace, String name) {
        this.keyspace = keyspace;
        this.name = name;
    }

    public static void main(String[] args) {
        NodeProgram.run(args, node -> {
            String prefix = node.annulus().status().self().node().name() + "." + Integer.getInteger(INCARNATION) + ".";
            long endNanos = Long.getLong(END_NANOS);
            List<CompletableFuture<Void>> clients = IntStream.range(0, CLIENTS)
                    .mapToObj(i -> new IncrementingNode(node.keyspace("totals"), prefix + i))
                    .map(client -> CompletableFuture.runAsync(() -> client.run(endNanos), Await.NEW_THREAD))
                    .toList();
            return request -> {
                clients.forEach(CompletableFuture::join);
                return "done";
            };
        });
    }

    private void run(long endNanos) {
        while (System.nanoTime() - endNanos < 0) {
            if (!increment()) {
                read();
            }
        }
        read();
    }

    /** Returns whether the client knows the key's value afterwards. */
    private boolean increment() {
        String next = (Call.countOf(value) + 1) + "/" + name + "." + attempts++;
        print("invoke", next, value);
        try {
            ConditionalResult result = keyspace.compareAndSet(KEY, Expected.version(version), next.getBytes(UTF_8))
                    .toCompletableFuture()
                    .join();
            value = result.applied() ? next : text(result.current());
            version = result.version();
            print(result.applied() ? "ok" : "fail", next, value);
            return true;
        } catch (CompletionException e) {
            failed(e, next);
            return false;
        }
    }

    /** Tries until it succeeds. */
    private void read() {
        while (true) {
            print("invoke", "", Call.NOTHING);
            try {
                ReadResult result = keyspace.get(KEY).toCompletableFuture().join();
                value = text(result.value());
                version = Expected.versionOf(result);
                print("ok", "", value);
                return;
            } catch (CompletionException e) {
                failed(e, "");
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
            }
        }
    }

    private void failed(CompletionException failure, String written) {
        if (!(failure.getCause() instanceof AnnulusException known)) {
            throw failure;
        }
        boolean isUnknown = known.effect() != AnnulusException.Effect.NOT_APPLIED;
        print(isUnknown ? "info" : "fail", written, Call.NOTHING);
        unknown += isUnknown ? 1 : 0;
    }

    /** A client goes on under a new name after an unknown outcome, because that operation never ends. */
    private void print(String type, String written, String seen) {
        System.out.println(new Call(System.nanoTime(), type, name + "-" + unknown, written, seen).line());
    }

    private static String text(Optional<byte[]> bytes) {
        return bytes.map(found -> new String(found, UTF_8)).orElse("");
    }
}
