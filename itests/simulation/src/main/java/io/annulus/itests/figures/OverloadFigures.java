package io.annulus.itests.figures;

import io.annulus.api.Keyspace;
import io.annulus.api.ReadResult;
import io.annulus.rig.sim.SimulatedRing;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** What a store does that is asked for three times as much as it can do. Each message takes a node a millisecond. */
final class OverloadFigures implements Measurement {

    private static final int NODES = 3;
    private static final List<Integer> RATES = List.of(400, 500);
    private static final Duration DURATION = Duration.ofSeconds(30);
    private static final int TIMES = 3;
    private static final double LEAST = 0.8;
    private static final int SAMPLE = 500;
    private static final long COST_NANOS = 1_000_000;

    @Override
    public String name() {
        return "overload";
    }

    @Override
    public List<Figure> measure(long seed, int runs) {
        Map<Integer, Integer> done = new TreeMap<>();
        RATES.forEach(rate -> done.put(rate, load(busyStore(seed), rate).succeeded()));
        int capacity = done.entrySet().stream()
                .max(Comparator.comparingInt(Map.Entry::getValue))
                .orElseThrow()
                .getKey();
        SimulatedRing store = busyStore(seed);
        SteadyLoad overload = load(store, TIMES * capacity);
        double share = (double) overload.succeeded() / done.get(capacity);
        long applied = applied(store, overload.refusedKeys());
        return List.of(
                new Figure(
                        "operations completed in time under a load of " + TIMES
                                + " times capacity, relative to capacity",
                        "at least 80 %",
                        String.format(Locale.ROOT, "%.0f %% (%s)", 100 * share, overload),
                        share >= LEAST),
                new Figure("rejected writes that were applied", "0", Long.toString(applied), applied == 0));
    }

    private static SteadyLoad load(SimulatedRing store, int perSecond) {
        return new SteadyLoad(store.world, store.nodes(), "key").run(perSecond, DURATION);
    }

    private static SimulatedRing busyStore(long seed) {
        return MeasuredRings.busy(seed, NODES, COST_NANOS).start();
    }

    private static long applied(SimulatedRing store, List<byte[]> keys) {
        Keyspace keyspace = store.keyspace(1);
        long applied = 0;
        for (byte[] key : keys.subList(0, Math.min(SAMPLE, keys.size()))) {
            boolean[] absent = new boolean[1];
            keyspace.get(key).thenAccept(result -> absent[0] = result instanceof ReadResult.Absent);
            store.world.runFor(Duration.ofMillis(20));
            applied += absent[0] ? 0 : 1;
        }
        return applied;
    }
}
