package io.annulus.benchmarks.interfaces;

import java.util.Optional;
import java.util.function.Consumer;

/**
 * One call of an interface.
 *
 * @param fill writes a caller's keys before the first turn; calls that have the same instance share one run of it
 * @param work makes the call once, waits for it and checks its result
 * @param keys how many keys one call handles
 * @param undo for a call that works only once on each key: restores a caller's keys
 */
record Call(String name, Consumer<Caller> fill, Consumer<Caller> work, int keys, Optional<Consumer<Caller>> undo) {

    static final Consumer<Caller> NO_FILL = _ -> {};

    static Call of(String name, Consumer<Caller> fill, Consumer<Caller> work) {
        return new Call(name, fill, work, 1, Optional.empty());
    }

    /** A call on the caller's next entry. */
    static Call ofEntry(String name, Consumer<Caller> fill, Consumer<Entry> work) {
        return of(name, fill, caller -> work.accept(caller.next()));
    }

    static Consumer<Caller> forEachEntry(Consumer<Entry> action) {
        return caller -> caller.entries().forEach(action);
    }

    Call withKeys(int count) {
        return new Call(name, fill, work, count, undo);
    }

    Call undoneBy(Consumer<Caller> restore) {
        return new Call(name, fill, work, keys, Optional.of(restore));
    }

    /** The row that compares this call with a plain one. */
    Row against(Call plain) {
        return new Row(this, plain, true);
    }
}
