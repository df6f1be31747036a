package io.annulus.itests.simulation;

import io.annulus.api.Context;
import io.annulus.api.Guarantee;
import io.annulus.api.ReadOptions;
import io.annulus.api.WriteOptions;
import io.annulus.api.WriteResult;
import io.annulus.api.version.Floor;
import io.annulus.api.version.Versioning;
import io.annulus.testkit.wiring.Seams;
import io.annulus.versioning.RecordVersioning;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * One run that checks a bound of k versions. A read has missed the writes that were acknowledged before it began and that its context does not
 * cover. No more than k of those may follow each other in time. Writes that all their holders may have lost to corruption do not count.
 */
final class StalenessRun {
    private static final List<String> KEYS = List.of("a", "b");
    private static final int CLIENTS = 3;
    private static final int TIMEOUT_MILLIS = 800;

    /** @param mostBehind the most successive writes that a read missed */
    record Result(List<String> violations, int readsOfOne, int mostBehind) {}

    private record Write(long start, long end, long startNanos, WriteResult result) {}

    private final Versioning versioning = new RecordVersioning();
    private final FaultyWorld faulty;
    private final int bound;

    /** By key, in the order of their ends. */
    private final Map<String, List<Write>> acknowledged = new HashMap<>();

    private long clock;
    private int readsOfOne;
    private int mostBehind;

    private StalenessRun(long seed, int bound, Seams seams) {
        this.bound = bound;
        this.faulty =
                new FaultyWorld(seed, seams, random -> Map.of("KEYSPACE/maxVersionsBehind", Integer.toString(bound)));
        KEYS.forEach(key -> acknowledged.put(key, new ArrayList<>()));
    }

    static Result of(long seed, int bound, Seams seams) {
        StalenessRun run = new StalenessRun(seed, bound, seams);
        for (int client = 0; client < CLIENTS; client++) {
            run.faulty.repeat(100, run::write);
            run.faulty.repeat(60, run::read);
        }
        run.faulty.runFaults();
        run.faulty.world.runFor(Duration.ofSeconds(1));
        return new Result(run.faulty.violations, run.readsOfOne, run.mostBehind);
    }

    private CompletionStage<?> write() {
        String key = KEYS.get(faulty.random.nextInt(KEYS.size()));
        byte[] name = FaultyWorld.bytes(key);
        long start = ++clock;
        long startNanos = faulty.world.nanos();
        WriteOptions overwriting = WriteOptions.overwriting().withTimeoutMillis(TIMEOUT_MILLIS);
        return faulty.onAnyNode(keyspace -> switch (faulty.random.nextInt(8)) {
                    case 0 -> keyspace.delete(name, overwriting);
                    case 1 ->
                        keyspace.put(
                                name,
                                name,
                                overwriting.withContext(Context.NONE).withWriteId(keyspace.newWriteId(name)));
                    default -> keyspace.put(name, name, overwriting);
                })
                .thenAccept(result -> acknowledged.get(key).add(new Write(start, ++clock, startNanos, result)));
    }

    private CompletionStage<?> read() {
        String key = KEYS.get(faulty.random.nextInt(KEYS.size()));
        List<Write> before = List.copyOf(acknowledged.get(key));
        return faulty.onAnyNode(keyspace -> keyspace.get(
                        FaultyWorld.bytes(key),
                        ReadOptions.versionsBehind(bound).withTimeoutMillis(TIMEOUT_MILLIS)))
                .thenAccept(result -> {
                    int behind = 0;
                    long lastEnd = 0;
                    byte[] context = result.context().toBytes();
                    for (Write write : before) {
                        if (write.start() > lastEnd
                                && !versioning.covers(
                                        Optional.empty(),
                                        context,
                                        new Floor(0, List.of(write.result().dot())))
                                && !faulty.mayBeLost(write.result().receipt(), write.startNanos())) {
                            behind++;
                            lastEnd = write.end();
                        }
                    }
                    readsOfOne += result.receipt().required() == 1 ? 1 : 0;
                    mostBehind = Math.max(mostBehind, behind);
                    if (behind > bound && result.receipt().guarantee() != Guarantee.EVENTUAL) {
                        faulty.violations.add(
                                "a read of " + key + " was " + behind + " versions behind: " + result.receipt());
                    }
                });
    }
}
