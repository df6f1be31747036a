package io.annulus.itests.figures;

import io.annulus.api.Keyspace;
import io.annulus.api.KeyspaceMode;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.ReadOptions;
import io.annulus.api.WriteOptions;
import io.annulus.api.type.Counter;
import io.annulus.api.type.Increment;
import io.annulus.rig.sim.SimulatedRing;
import io.annulus.simulator.SimulatedNode;
import io.annulus.simulator.SimulatedRandom;
import io.annulus.simulator.SimulatedWorld;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;

/** Whether a counter is exact where clients are told of timeouts and submit their increments again. */
final class CounterFigures implements Measurement {

    private static final int INCREMENTS = 1_000_000;
    private static final int CLIENTS = 2_000;
    private static final WriteOptions TIMEOUT = WriteOptions.defaults().withTimeoutMillis(500);
    private static final Duration LIMIT = Duration.ofHours(1);
    private static final Duration BETWEEN_CUTS = Duration.ofSeconds(5);
    private static final String KEYSPACE = "counters";
    private static final byte[] KEY = "total".getBytes(StandardCharsets.UTF_8);

    @Override
    public String name() {
        return "counters";
    }

    @Override
    public List<Figure> measure(long seed, int runs) {
        Count count = new Count(seed);
        count.run();
        long total = count.total();
        return List.of(new Figure(
                "one million increments of one counter on three nodes that are isolated in turn, with 5"
                        + " % timeouts and retries on another node",
                "exact total", total + " after " + count.retries + " retries", total == INCREMENTS));
    }

    /** One run: clients with one increment under way each. */
    private static final class Count {

        private final SimulatedWorld world;
        private final SimulatedRandom random;
        private final SimulatedRing store;
        private int begun;
        private int done;
        private int retries;

        private Count(long seed) {
            world = new SimulatedWorld(seed);
            random = world.random().fork("counters");
            KeyspaceSettings settings = KeyspaceSettings.of(KEYSPACE, KeyspaceMode.CAUSAL, 3);
            store = SimulatedRing.of(3)
                    .in(world, "n")
                    .keyspaces(settings)
                    .limit(LIMIT)
                    .poll(Duration.ZERO)
                    .boot();
        }

        private void run() {
            store.untilAll("a ring", store::serves);
            for (int client = 0; client < CLIENTS; client++) {
                new Client(random.nextLong()).next();
            }
            cutOff();
            store.until("all increments", () -> done == INCREMENTS);
            world.network().heal();
        }

        private void cutOff() {
            List<SimulatedNode> all = world.nodes();
            SimulatedNode one = all.get(random.nextInt(all.size()));
            world.network().heal();
            world.network()
                    .partition(
                            List.of(one),
                            all.stream().filter(node -> node != one).toList());
            world.after(Duration.ofSeconds(1), world.network()::heal);
            if (done < INCREMENTS) {
                world.after(BETWEEN_CUTS, this::cutOff);
            }
        }

        private long total() {
            return store.await(keyspace()
                    .counter(KEY)
                    .with(ReadOptions.quorum(), WriteOptions.defaults())
                    .get());
        }

        private Keyspace keyspace() {
            return store.keyspace(1 + random.nextInt(3));
        }

        /** Numbers its increments, and submits each until it hears that it is done. */
        private final class Client {

            private final long writer;
            private long number;

            private Client(long writer) {
                this.writer = writer;
            }

            private void next() {
                if (begun < INCREMENTS) {
                    begun++;
                    submit(new Increment(writer, ++number, 1));
                }
            }

            /** One answer in twenty is lost, and the client goes by its own timeout. */
            private void submit(Increment increment) {
                Counter counter = keyspace().counter(KEY).with(ReadOptions.defaults(), TIMEOUT);
                counter.increment(increment).whenComplete((result, failure) -> {
                    if (failure != null || random.nextInt(20) == 0) {
                        retries++;
                        world.after(Duration.ofMillis(20), () -> submit(increment));
                    } else {
                        done++;
                        next();
                    }
                });
            }
        }
    }
}
