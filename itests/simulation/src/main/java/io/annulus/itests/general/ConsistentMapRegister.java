package io.annulus.itests.general;

import io.annulus.api.map.ConsistentMap;
import io.annulus.internal.task.Blocking;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;

/** The calls of a consistent map, which each caller opens again and the first one creates. */
final class ConsistentMapRegister {

    /** No wrong clock reaches it. */
    private static final Duration LONG = Duration.ofDays(30 * 365);

    private ConsistentMapRegister() {}

    static void operate(BlockingRegisters.Turn turn) {
        ConsistentMap<String, Long> map = turn.fresh % 2 == 0
                ? turn.maps().consistent("exact", String.class, Long.class)
                : turn.maps().consistent("exact", String.class, Long.class, options -> options.withTtl(LONG));
        String key = turn.name;
        Long fresh = turn.fresh;
        switch (turn.call.stage().random.nextInt(16)) {
            case 0 -> turn.exchange(any -> true, fresh, () -> map.put(key, fresh));
            case 1 -> turn.exchange(any -> true, fresh, () -> map.put(key, fresh, LONG));
            case 2 -> turn.exchange(Objects::nonNull, null, () -> map.remove(key));
            case 3 -> turn.exchange(Objects::isNull, fresh, () -> map.putIfAbsent(key, fresh));
            case 4 -> turn.exchange(Objects::nonNull, fresh, () -> map.replace(key, fresh));
            case 5 -> turn.writeIf(turn.likely, fresh, () -> map.replace(key, turn.likely, fresh));
            case 6 -> turn.writeIf(turn.likely, null, () -> map.remove(key, turn.likely));
            case 7, 8 -> turn.update(function -> map.compute(key, (same, old) -> function.apply(old)));
            case 9 ->
                turn.update(function -> Blocking.await(map.computeAsync(key, (same, old) -> function.apply(old))));
            case 10 -> turn.write(fresh, () -> map.putAll(Map.of(key, fresh)));
            case 11 -> turn.write(fresh, () -> Blocking.await(map.putAsync(key, fresh, LONG)));
            case 12 ->
                turn.read(() -> map.entrySet().stream()
                        .filter(entry -> entry.getKey().equals(key))
                        .map(Map.Entry::getValue)
                        .findAny()
                        .orElse(null));
            default -> turn.read(() -> map.get(key));
        }
    }
}
