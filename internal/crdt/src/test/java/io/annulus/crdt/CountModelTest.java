package io.annulus.crdt;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Counts on replicas that hear of each other now and then, against sets of the increments that each has seen. */
final class CountModelTest {

    private static final int RUNS = 1_500;
    private static final int STEPS = 60;

    private record Name(long writer, long number) {}

    private static final class Replica {
        private final Count real = new Count();
        private final Set<Name> counted = new HashSet<>();
        private final Set<Name> reset = new HashSet<>();
    }

    private final Map<Name, Long> deltas = new HashMap<>();
    private final long[] numbers = new long[3];

    @Test
    void countsWhatWasSeenAndNotReset() {
        for (long seed = Long.getLong("annulus.seed", 1), end = seed + RUNS; seed < end; seed++) {
            run(seed, new Random(seed));
        }
    }

    private void run(long seed, Random random) {
        deltas.clear();
        Arrays.fill(numbers, 0);
        List<Replica> replicas = new ArrayList<>(List.of(new Replica(), new Replica(), new Replica(), new Replica()));
        for (int step = 0; step < STEPS; step++) {
            Replica one = replicas.get(random.nextInt(replicas.size()));
            switch (random.nextInt(8)) {
                case 0, 1, 2 -> {
                    int writer = random.nextInt(numbers.length);
                    Name name = new Name(writer, ++numbers[writer]);
                    deltas.put(name, (long) random.nextInt(21) - 10);
                    add(one, name);
                }
                case 3 ->
                    deltas.keySet().stream()
                            .skip(random.nextInt(deltas.size() + 1))
                            .findFirst()
                            .ifPresent(again -> add(one, again));
                case 4 -> {
                    one.real.reset();
                    one.reset.addAll(one.counted);
                }
                default -> {
                    Replica other = replicas.get(random.nextInt(replicas.size()));
                    one.real.join(copy(other.real));
                    one.counted.addAll(other.counted);
                    one.reset.addAll(other.reset);
                }
            }
            Set<Name> live = new HashSet<>(one.counted);
            live.removeAll(one.reset);
            assertEquals(live.stream().mapToLong(deltas::get).sum(), one.real.sum(), "seed " + seed);
            assertEquals(!live.isEmpty(), one.real.isLive(), "seed " + seed);
        }
    }

    private void add(Replica replica, Name name) {
        replica.real.counted.add(name.writer(), name.number(), deltas.get(name));
        replica.counted.add(name);
    }

    private static Count copy(Count count) {
        Count copy = new Count();
        copy.join(count);
        return copy;
    }
}
