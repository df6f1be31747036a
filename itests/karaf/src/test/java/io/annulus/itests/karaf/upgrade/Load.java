package io.annulus.itests.karaf.upgrade;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.annulus.api.Keyspace;
import io.annulus.api.ReadOptions;
import io.annulus.api.ReadResult;
import io.annulus.api.WriteOptions;
import io.annulus.itests.karaf.upgrade.Ledger.Entry;
import io.annulus.itests.karaf.upgrade.Ledger.Kind;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;

/**
 * A consumer on each node that uses only the released API. It writes new keys, increments one shared counter and reads keys that any
 * node has acknowledged, all at a strict quorum and without retries. Every fourth key goes to the keyspace {@value #LINEARIZABLE},
 * if the node has it. Every third key has a TTL that outlasts the test, and every tenth step also writes a key that must have expired by the end.
 * Each step also makes {@link PlainCalls}. Files in the shared folder tell it to stop, and to read all back.
 */
final class Load {

    static final int NODES = 3;
    static final String LINEARIZABLE = "atomic";
    static final String STOP = "stop";
    static final String CHECK = "check";

    private static final byte[] COUNTER = "counter".getBytes(UTF_8);
    private static final WriteOptions STRICT = WriteOptions.quorum().withSloppy(false);
    private static final long LONG_TTL_MILLIS = TimeUnit.HOURS.toMillis(6);
    private static final long SHORT_TTL_MILLIS = 1_000;

    /** Expiry may be late by the uncertainty of the clocks, so younger keys are not checked. */
    private static final long EXPIRED_AFTER_MILLIS = 60_000;

    private static final long ANSWER_SECONDS = 60;
    private static final int STEPS_BETWEEN_LOOKS = 100;

    private final Random random = new Random(1);
    private final Thread thread = new Thread(this::run, "upgrade-load");
    private volatile boolean stopping;
    private final Source keyspaces;
    private final Source linearizable;
    private final Path folder;
    private final Ledger ledger;
    private final PlainCalls plain;
    private final String prefix;
    private final long pauseMillis;
    private List<String> acknowledged = List.of();

    /** A keyspace that may come and go. */
    interface Source {
        /** Returns null if it is not offered in time. */
        Keyspace await(long millis) throws InterruptedException;
    }

    Load(Path folder, int node, long pauseMillis, Source keyspaces, Source linearizable) {
        this.folder = folder;
        this.ledger = new Ledger(folder, node);
        this.prefix = "node" + node + "-" + System.currentTimeMillis() + "-";
        this.plain = new PlainCalls(folder, node, prefix);
        this.pauseMillis = pauseMillis;
        this.keyspaces = keyspaces;
        this.linearizable = linearizable;
    }

    void start() {
        thread.start();
    }

    void stop() throws InterruptedException {
        stopping = true;
        thread.join();
    }

    private void run() {
        try {
            for (long step = 0; !stopping && !Files.exists(folder.resolve(CHECK)); step++) {
                Thread.sleep(pauseMillis);
                Keyspace keyspace = keyspaces.await(1);
                if (keyspace != null && !Files.exists(folder.resolve(STOP))) {
                    attempt(keyspace, step);
                }
            }
            if (!stopping) {
                check(keyspaces.await(TimeUnit.SECONDS.toMillis(ANSWER_SECONDS)));
            }
        } catch (InterruptedException | ExecutionException | TimeoutException | RuntimeException e) {
            ledger.add(Kind.FAILED, "the load ended: " + e);
        }
    }

    private void attempt(Keyspace keyspace, long step) throws InterruptedException {
        if (step % STEPS_BETWEEN_LOOKS == 0) {
            acknowledged = acknowledged();
        }
        try {
            Keyspace atomic = step % 4 == 0 ? linearizable.await(1) : null;
            String name = (atomic == null ? "" : LINEARIZABLE) + prefix + step;
            byte[] key = name.getBytes(UTF_8);
            Keyspace target = atomic == null ? keyspace : atomic;
            WriteOptions options = atomic == null ? STRICT : WriteOptions.defaults();
            await(target.put(key, key, step % 3 == 0 ? options.withTtlMillis(LONG_TTL_MILLIS) : options));
            ledger.add(Kind.PUT, name);
            if (step % 10 == 0) {
                String expiring = name + "-expiring";
                await(target.put(expiring.getBytes(UTF_8), key, options.withTtlMillis(SHORT_TTL_MILLIS)));
                ledger.add(Kind.EXPIRING, expiring);
            }
            if (!acknowledged.isEmpty()) {
                String earlier = acknowledged.get(random.nextInt(acknowledged.size()));
                read(keyspace, earlier, List.of(earlier));
            }
            await(keyspace.counter(COUNTER).with(ReadOptions.quorum(), STRICT).increment(1));
            ledger.add(Kind.INCREMENT, "");
            plain.step(keyspace, step);
        } catch (ExecutionException | TimeoutException e) {
            ledger.add(Kind.FAILED, e.toString());
        }
    }

    private void check(Keyspace keyspace) throws InterruptedException, ExecutionException, TimeoutException {
        for (String key : acknowledged()) {
            read(keyspace, key, List.of(key));
        }
        for (Entry expiring : ledger.entries(Kind.EXPIRING)) {
            if (System.currentTimeMillis() - expiring.millis() > EXPIRED_AFTER_MILLIS) {
                read(keyspace, expiring.detail(), List.of());
            }
        }
        plain.check(keyspace);
        ledger.add(Kind.CHECKED, await(keyspace.counter(COUNTER).get()).toString());
    }

    private void read(Keyspace keyspace, String key, List<String> expected)
            throws InterruptedException, ExecutionException, TimeoutException {
        ReadResult result = await(
                key.startsWith(LINEARIZABLE)
                        ? awaitLinearizable().get(key.getBytes(UTF_8))
                        : keyspace.get(key.getBytes(UTF_8), ReadOptions.quorum()));
        List<String> values =
                result.values().stream().map(value -> new String(value, UTF_8)).toList();
        if (values.equals(expected)) {
            ledger.add(expected.isEmpty() ? Kind.EXPIRED : Kind.READ, "");
        } else {
            ledger.add(
                    Kind.LOST, key + " is " + values + "; " + result.receipt().summary());
        }
    }

    /** The wait is short, because a stop of the bundle waits for the load. */
    private Keyspace awaitLinearizable() throws InterruptedException, TimeoutException {
        Keyspace keyspace = linearizable.await(1_000);
        if (keyspace == null) {
            throw new TimeoutException("keyspace " + LINEARIZABLE + " is not offered");
        }
        return keyspace;
    }

    private List<String> acknowledged() {
        return IntStream.rangeClosed(1, NODES)
                .boxed()
                .flatMap(node -> new Ledger(folder, node).entries(Kind.PUT).stream())
                .map(Entry::detail)
                .toList();
    }

    static <T> T await(CompletionStage<T> stage) throws InterruptedException, ExecutionException, TimeoutException {
        return stage.toCompletableFuture().get(ANSWER_SECONDS, TimeUnit.SECONDS);
    }
}
