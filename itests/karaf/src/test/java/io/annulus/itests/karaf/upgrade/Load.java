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
 * if the node has it. Files in the shared folder tell it to stop, and to read all back.
 */
final class Load {

    static final int NODES = 3;
    static final String LINEARIZABLE = "atomic";
    static final String STOP = "stop";
    static final String CHECK = "check";

    private static final byte[] COUNTER = "counter".getBytes(UTF_8);
    private static final WriteOptions STRICT = WriteOptions.quorum().withSloppy(false);
    private static final long ANSWER_SECONDS = 60;
    private static final int STEPS_BETWEEN_LOOKS = 100;

    private final Random random = new Random(1);
    private final Thread thread = new Thread(this::run, "upgrade-load");
    private volatile boolean stopping;
    private final Source keyspaces;
    private final Source linearizable;
    private final Path folder;
    private final Ledger ledger;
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
            await(atomic == null ? keyspace.put(key, key, STRICT) : atomic.put(key, key));
            ledger.add(Kind.PUT, name);
            if (!acknowledged.isEmpty()) {
                read(keyspace, acknowledged.get(random.nextInt(acknowledged.size())));
            }
            await(keyspace.counter(COUNTER).with(ReadOptions.quorum(), STRICT).increment(1));
            ledger.add(Kind.INCREMENT, "");
        } catch (ExecutionException | TimeoutException e) {
            ledger.add(Kind.FAILED, e.toString());
        }
    }

    private void check(Keyspace keyspace) throws InterruptedException, ExecutionException, TimeoutException {
        for (String key : acknowledged()) {
            read(keyspace, key);
        }
        ledger.add(Kind.CHECKED, await(keyspace.counter(COUNTER).get()).toString());
    }

    private void read(Keyspace keyspace, String key) throws InterruptedException, ExecutionException, TimeoutException {
        ReadResult result = await(
                key.startsWith(LINEARIZABLE)
                        ? awaitLinearizable().get(key.getBytes(UTF_8))
                        : keyspace.get(key.getBytes(UTF_8), ReadOptions.quorum()));
        List<String> values =
                result.values().stream().map(value -> new String(value, UTF_8)).toList();
        if (values.equals(List.of(key))) {
            ledger.add(Kind.READ, "");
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

    private static <T> T await(CompletionStage<T> stage)
            throws InterruptedException, ExecutionException, TimeoutException {
        return stage.toCompletableFuture().get(ANSWER_SECONDS, TimeUnit.SECONDS);
    }
}
