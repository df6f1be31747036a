package io.annulus.itests.general;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** What a session or a watch has seen and written. Later results must not go behind it. */
final class Memory {

    private final Stage stage;
    private final String checker;
    private final Set<Write> known = new LinkedHashSet<>();

    private final Map<List<Object>, Long> generations = new HashMap<>();

    Memory(Stage stage, String checker) {

        this.stage = stage;
        this.checker = checker;
    }

    /** What a token taken now stands for. Calls that are still in flight end in the original session, not in the token. */
    Memory copy() {
        Memory copy = new Memory(stage, checker);
        copy.known.addAll(known);
        copy.generations.putAll(generations);
        return copy;
    }

    /** Notes the generation of the first call in its region and keyspace, and returns it. */
    long begin(Call call) {
        return generations.computeIfAbsent(List.of(call.region().name, call.space()), any -> call.generation());
    }

    /** Whether it binds a call: no data was lost or replaced during the call, or truncated since the memory began. */
    boolean binds(Call call) {
        long first = begin(call);
        return stage.upsets.isQuietSince(call.start())
                && call.isCurrent()
                && call.region().writtenOff.isEmpty()
                && first == call.generation();
    }

    /** Without the writes that a later event may have undone. */
    List<Write> known() {
        known.removeIf(write -> {
            Optional<Excuse> excuse = stage.upsets.of(write);
            excuse.ifPresent(stage.checks::skip);
            return excuse.isPresent();
        });
        return List.copyOf(known);
    }

    void add(Write write) {
        known.add(write);
    }

    /** @param before what was known when the read began */
    void saw(Call call, List<Write> before, Key key, Set<String> shown) {
        if (binds(call)) {
            before.stream()
                    .filter(write -> write.key.equals(key))
                    .forEach(write -> stage.ledger.require(call.region(), write, shown, checker, "a read at " + call));
        }
        known.addAll(stage.ledger.find(key, shown));
    }
}
