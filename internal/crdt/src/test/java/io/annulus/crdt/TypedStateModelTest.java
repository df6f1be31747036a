package io.annulus.crdt;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.annulus.api.type.Change;
import io.annulus.api.type.DataType;
import io.annulus.api.type.Field;
import io.annulus.api.type.Increment;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/**
 * Maps that are changed on several replicas, which hear of each other now and then, against what the changes are to mean: each
 * replica knows a set of puts and increments, and of which of them it has seen the removal.
 */
final class TypedStateModelTest {

    private static final int RUNS = 1_000;
    private static final int STEPS = 50;
    private static final int FIELDS = 3;

    /** A put, or where the value is negative an increment by one. */
    private record Event(int id, int field, int value) {
        private boolean isPut() {
            return value >= 0;
        }
    }

    private static final class Replica {
        private TypedState real = new TypedState(DataType.MAP);
        private Writer writer;
        private final Set<Event> known = new HashSet<>();
        private final Set<Event> gone = new HashSet<>();

        private Replica(long id) {
            writer = new Writer(id);
        }
    }

    private int events;
    private long spares;
    private Map<Integer, Long> named;

    @Test
    void changesMeanWhatIsSaid() {
        for (long seed = Long.getLong("annulus.seed", 1), end = seed + RUNS; seed < end; seed++) {
            run("seed " + seed, new Random(seed));
        }
    }

    private void run(String seed, Random random) {
        named = new TreeMap<>();
        List<Replica> replicas = new ArrayList<>();
        for (int i = 1; i <= 3; i++) {
            replicas.add(new Replica(i));
        }
        for (int step = 0; step < STEPS; step++) {
            Replica one = replicas.get(random.nextInt(replicas.size()));
            if (random.nextInt(3) == 0) {
                Replica other = replicas.get(random.nextInt(replicas.size()));
                one.real.join(copy(other.real));
                one.known.addAll(other.known);
                one.gone.addAll(other.gone);
            } else {
                change(one, random);
            }
            assertEquals(expected(one), found(one.real), seed);
        }
        lawsHold(replicas.stream().map(replica -> replica.real).toList(), seed);
    }

    /** Through the delta or the state itself: both have the same effect. */
    private void change(Replica replica, Random random) {
        Composition composition = new Composition(copy(replica.real), replica.writer, 1_000 + spares++);
        List<Change> changes = new ArrayList<>();
        for (int i = random.nextInt(3); i >= 0; i--) {
            changes.add(change(replica, random.nextInt(FIELDS), random));
        }
        composition.apply(changes);
        replica.writer = composition.writer();
        if (random.nextBoolean()) {
            replica.real.join(copy(composition.delta));
            assertArrayEquals(StateCodec.encode(composition.state), StateCodec.encode(replica.real));
        } else {
            replica.real = composition.state;
        }
    }

    private Change change(Replica replica, int field, Random random) {
        byte[] name = {(byte) field};
        switch (random.nextInt(9)) {
            case 0 -> {
                replica.gone.addAll(replica.known);
                return new Change.Clear();
            }
            case 1, 2 -> {
                remove(replica, field, false);
                return new Change.Remove(name);
            }
            case 3, 4 -> {
                replica.known.add(new Event(events++, field, -1));
                return new Change.Add(name, 1);
            }
            case 5 -> {
                long number = named.merge(field, 1L, Long::sum);
                replica.known.add(new Event(events++, field, -1));
                return new Change.AddOnce(name, new Increment(77, number, 1));
            }
            default -> {
                remove(replica, field, true);
                int value = random.nextInt(5);
                replica.known.add(new Event(events++, field, value));
                return new Change.Put(name, new byte[] {(byte) value});
            }
        }
    }

    private static void remove(Replica replica, int field, boolean putsAlone) {
        replica.known.stream()
                .filter(event -> event.field() == field && (event.isPut() || !putsAlone))
                .forEach(replica.gone::add);
    }

    private static Map<Integer, String> expected(Replica replica) {
        Map<Integer, String> fields = new TreeMap<>();
        for (int field = 0; field < FIELDS; field++) {
            int name = field;
            List<Event> live = replica.known.stream()
                    .filter(event -> event.field() == name && !replica.gone.contains(event))
                    .toList();
            if (!live.isEmpty()) {
                List<Integer> values = live.stream()
                        .filter(Event::isPut)
                        .map(Event::value)
                        .sorted()
                        .toList();
                fields.put(field, values + " and " + (live.size() - values.size()));
            }
        }
        return fields;
    }

    private static Map<Integer, String> found(TypedState state) {
        Map<Integer, String> fields = new TreeMap<>();
        for (Field field : state.view()) {
            List<Integer> values = field.values().stream()
                    .map(value -> (int) value[0])
                    .sorted()
                    .toList();
            fields.put((int) field.name()[0], values + " and " + field.count());
        }
        return fields;
    }

    private static void lawsHold(List<TypedState> states, String seed) {
        byte[] a = StateCodec.encode(states.get(0));
        byte[] b = StateCodec.encode(states.get(1));
        byte[] c = StateCodec.encode(states.get(2));
        assertArrayEquals(join(a, b), join(b, a), seed);
        assertArrayEquals(join(join(a, b), c), join(a, join(b, c)), seed);
        assertArrayEquals(join(a, b), join(join(a, b), b), seed);
        assertArrayEquals(a, join(a, a), seed);
    }

    private static byte[] join(byte[] left, byte[] right) {
        return StateCodec.encode(TypedState.of(DataType.MAP, List.of(left, right)));
    }

    private static TypedState copy(TypedState state) {
        return StateCodec.decode(StateCodec.encode(state));
    }
}
