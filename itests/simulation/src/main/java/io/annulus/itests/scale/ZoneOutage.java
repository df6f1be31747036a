package io.annulus.itests.scale;

import static io.annulus.rig.sim.TestData.key;
import static io.annulus.rig.sim.TestData.value;

import io.annulus.api.Annulus;
import io.annulus.api.KeyspaceMode;
import io.annulus.api.ReplicaAnswer;
import io.annulus.itests.figures.Figure;
import io.annulus.itests.figures.MeasuredRings;
import io.annulus.itests.figures.Measurement;
import io.annulus.replication.ReplicationConfig;
import io.annulus.rig.sim.SimulatedRing;
import io.annulus.simulator.SimulatedNode;
import io.annulus.simulator.SimulatedWorld;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * The largest zone of nine nodes loses power, and later one more node does. The others take default puts of new keys throughout, in a causal
 * and a last-write-wins keyspace. The limits of hints and of the journal are scaled so that they fill as in six hours of 250 writes a second
 * for each of the nine. The throttle of hints is not scaled, so the time to catch up is no forecast.
 *
 * @param minutes until the further node is lost; all return a twelfth of that later
 * @param writes the puts in those minutes
 */
public record ZoneOutage(int minutes, int writes) implements Measurement {

    private static final int NODES = 9;
    private static final long FULL_WRITES = NODES * 250L * 6 * 3_600;
    private static final int VALUE_BYTES = 1_000;
    private static final List<String> KEYSPACES = List.of(MeasuredRings.SCALE, "causal");

    /** Further puts in the seconds after each loss, in which it is detected. */
    private static final int EARLY_WRITES = 100;

    private static final Duration DETECTION = Duration.ofSeconds(4);
    private static final int CATCH_UP_SECONDS = 1_800;

    @Override
    public String name() {
        return "zone-outage";
    }

    @Override
    public List<Figure> measure(long seed, int runs) {
        return List.of(new Run(this, seed, 3).measure(), new Run(this, seed, 2).measure());
    }

    private static final class Run {
        private final ZoneOutage size;
        private final int zones;
        private final long scale;
        private final SimulatedRing store;
        private final List<Integer> acknowledged = new ArrayList<>();
        private int begun;
        private final Set<Integer> retried = new TreeSet<>();
        private int sloppy;
        private long detectedNanos;

        Run(ZoneOutage size, long seed, int zones) {
            this.size = size;
            this.zones = zones;
            scale = FULL_WRITES / size.writes;
            ReplicationConfig usual = ReplicationConfig.defaults();
            SimulatedWorld world = new SimulatedWorld(seed);
            store = MeasuredRings.atScale(seed, NODES, KeyspaceMode.LAST_WRITE_WINS)
                    .in(world, "n")
                    .set("annulus.keyspace-causal/mode", "causal")
                    .set("max.hint.bytes", usual.maxHintBytes() / scale)
                    .set("max.optional.hint.bytes", usual.optionalHintBytes() / scale)
                    .set("max.journal.bytes", usual.journalBytes() / scale)
                    .bootOn(world.addZonedRing("n", NODES, 0, zones));
            store.awaitAllUp();
            store.seconds(10);
        }

        Figure measure() {
            lose(store.all().filter(i -> (i - 1) % zones == 0));
            write(size.writes, Duration.ofMinutes(size.minutes));
            store.seconds(1);
            lose(IntStream.of(2));
            write(size.writes / 12, Duration.ofMinutes(size.minutes).dividedBy(12));
            store.seconds(6);
            long hintBytes = mostHintBytes();
            int failed = begun - acknowledged.size();
            boolean wasUnderPressure = sloppy > 0
                    && hintBytes * scale > ReplicationConfig.defaults().optionalHintBytes();

            long start = store.world.nanos();
            store.world.nodes().stream().filter(node -> !node.isRunning()).forEach(SimulatedNode::restart);
            store.awaitAllUp();
            List<Integer> missing = new ArrayList<>(acknowledged);
            double seconds;
            boolean isHealthy;
            do {
                store.seconds(10);
                isHealthy = store.within(Duration.ofSeconds(CATCH_UP_SECONDS), this::isHealthy);
                seconds = store.secondsSince(start);
                missing = lacking(missing);
            } while (!missing.isEmpty() && seconds < CATCH_UP_SECONDS);
            return new Figure(
                    String.format(
                            Locale.ROOT,
                            "Simulated: one of %d zones of 9 nodes lost for %d minutes, then one more node; writes (6 hours of 2,250 a second)"
                                    + " and the limits of hints and journal divided by %,d",
                            zones,
                            size.minutes,
                            scale),
                    "every default write succeeds, after a retry if it was forwarded to a lost node before that was marked down; nothing is lost; the zone catches up by itself",
                    String.format(
                            Locale.ROOT,
                            "%d of %,d puts failed, %d were retried, and stand-ins acknowledged %,d;"
                                    + " up to %.1f GiB of hints on a node, scaled back; %d keys lack a replica %.0f s after the return, with the throttle unscaled",
                            failed,
                            begun,
                            retried.size(),
                            sloppy,
                            (double) hintBytes * scale / (1 << 30),
                            missing.size(),
                            seconds),
                    failed == 0 && missing.isEmpty() && isHealthy && wasUnderPressure);
        }

        private void lose(IntStream nodes) {
            nodes.forEach(i -> store.node(i).crash());
            detectedNanos = store.world.nanos() + DETECTION.toNanos();
            write(EARLY_WRITES, DETECTION);
        }

        private void write(int count, Duration time) {
            List<Annulus> running = store.stores().toList();
            for (int i = 0; i < count; i++) {
                int number = begun++;
                put(running.get(number / KEYSPACES.size() % running.size()), number);
                store.world.runFor(time.dividedBy(count));
            }
        }

        /** A put counts as failed until it is acknowledged. The store does not repeat a forwarded one, because that could add a sibling. */
        private void put(Annulus node, int number) {
            boolean isEarly = store.world.nanos() < detectedNanos;
            node.keyspace(keyspaceOf(number))
                    .orElseThrow()
                    .put(key(number), value(number, VALUE_BYTES))
                    .whenComplete((result, failure) -> {
                        if (failure == null) {
                            acknowledged.add(number);
                            sloppy += Math.min(1, result.receipt().standIns());
                        } else if (isEarly && failure.toString().contains("has not replied to the forwarded write")) {
                            retried.add(number);
                            put(node, number);
                        }
                    });
        }

        /** The puts that one of their owners lacks. Unlike a read, the question repairs nothing. */
        private List<Integer> lacking(List<Integer> numbers) {
            List<Integer> lacking = new ArrayList<>();
            store.each(numbers.size(), i -> {
                int number = numbers.get((int) i);
                byte[] value = value(number, VALUE_BYTES);
                return store.annulus(1 + number % NODES)
                        .endpoints(keyspaceOf(number), key(number), 5_000)
                        .thenAccept(replicas -> {
                            if (replicas.stream()
                                            .filter(replica -> replica.role() == ReplicaAnswer.Role.OWNER)
                                            .flatMap(replica -> replica.siblings().stream())
                                            .filter(sibling -> Arrays.equals(sibling.value(), value))
                                            .count()
                                    != 3) {
                                lacking.add(number);
                            }
                        });
            });
            return lacking;
        }

        private boolean isHealthy() {
            return mostHintBytes() == 0
                    && store.stores().allMatch(node -> node.diagnose().isEmpty());
        }

        private long mostHintBytes() {
            return store.stores()
                    .mapToLong(node -> node.status().hints().bytes())
                    .max()
                    .orElseThrow();
        }

        private static String keyspaceOf(int number) {
            return KEYSPACES.get(number % KEYSPACES.size());
        }
    }
}
