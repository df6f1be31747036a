package io.annulus.itests.figures;

import io.annulus.api.Keyspace;
import io.annulus.api.OverloadedException;
import io.annulus.simulator.SimulatedWorld;
import io.annulus.testkit.wiring.SimulatedAnnulus;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;

/** Clients that write new keys and read them at a fixed rate, whatever becomes of what they asked before. */
final class SteadyLoad {

    private static final byte[] VALUE = new byte[100];

    /** Longer than any deadline. */
    private static final Duration REST = Duration.ofSeconds(10);

    private final SimulatedWorld world;
    private final List<SimulatedAnnulus> through;
    private final String name;
    private final List<Long> reads = new ArrayList<>();
    private final List<Long> writes = new ArrayList<>();
    private final List<byte[]> written = new ArrayList<>();
    private final List<byte[]> refused = new ArrayList<>();
    private final Map<String, Integer> failures = new TreeMap<>();
    private int begun;

    /**
     * A load.
     *
     * @param through the nodes whose clients ask, in turn
     * @param name begins all of its keys
     */
    SteadyLoad(SimulatedWorld world, List<SimulatedAnnulus> through, String name) {
        this.world = world;
        this.through = through;
        this.name = name;
    }

    /** Offers so many operations a second, half of them reads, and waits for the last. */
    SteadyLoad run(int perSecond, Duration duration) {
        Duration pause = Duration.ofSeconds(1).dividedBy(perSecond);
        long end = world.nanos() + duration.toNanos();
        while (world.nanos() < end) {
            next();
            world.runFor(pause);
        }
        world.runFor(REST);
        return this;
    }

    private void next() {
        Keyspace keyspace = through.get(begun / 2 % through.size())
                .keyspace(MeasuredRings.FIGURES.name())
                .orElseThrow();
        boolean read = begun % 2 == 1 && !written.isEmpty();
        begun++;
        if (read) {
            byte[] key = written.get(world.random().nextInt(written.size()));
            measure("read", keyspace.get(key), reads);
        } else {
            byte[] key = (name + begun).getBytes(StandardCharsets.UTF_8);
            CompletionStage<?> put = keyspace.put(key, VALUE);
            measure("write", put, writes);
            put.whenComplete((result, failure) -> {
                if (failure == null) {
                    written.add(key);
                } else if (failure instanceof OverloadedException) {
                    refused.add(key);
                }
            });
        }
    }

    private void measure(String what, CompletionStage<?> stage, List<Long> times) {
        long begin = world.nanos();
        stage.whenComplete((result, failure) -> {
            if (failure == null) {
                times.add(world.nanos() - begin);
            } else {
                failures.merge(what + ": " + failure.getClass().getSimpleName(), 1, Integer::sum);
            }
        });
    }

    /** Milliseconds that one of a hundred reads took longer than. */
    double slowestReads() {
        return percentile(reads);
    }

    /** Milliseconds that one of a hundred writes took longer than. */
    double slowestWrites() {
        return percentile(writes);
    }

    private static double percentile(List<Long> times) {
        List<Long> sorted = new ArrayList<>(times);
        Collections.sort(sorted);
        return sorted.get(sorted.size() * 99 / 100) / 1e6;
    }

    /** Operations that succeeded. */
    int succeeded() {
        return reads.size() + writes.size();
    }

    /** Keys whose writes were refused; nothing else was written to them. */
    List<byte[]> refusedKeys() {
        return refused;
    }

    @Override
    public String toString() {
        return begun + " started, " + reads.size() + " reads and " + writes.size() + " writes completed, failures "
                + failures;
    }
}
