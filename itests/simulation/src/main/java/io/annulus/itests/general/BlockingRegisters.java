package io.annulus.itests.general;

import io.annulus.api.Keyspace;
import io.annulus.api.map.Maps;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** Callers of a blocking interface on a linearizable key, whose history must be linearizable. As in {@link Registers}, each era and generation has its own keys. */
final class BlockingRegisters implements Workload {

    /** One operation. It stays in the history with an unknown outcome unless its request returns. Null stands for no value, as in JCache. */
    final class Turn {
        final Call call;
        final Keyspace keyspace;
        final String name;

        /** A value that was never written. */
        final Long fresh = ++lastValue;

        /** A value that the key has had lately. */
        final Long likely = lastSeen;

        private final ConditionalHistory history;

        private Turn(Call call, Keyspace keyspace) {
            this.call = call;
            this.keyspace = keyspace;
            name = ingredient.text() + "-" + call.region() + "-" + call.era() + "-" + call.generation() + "-"
                    + fresh / CALLS_PER_KEY;
            history = histories.computeIfAbsent(name, any -> new ConditionalHistory(stage.expiries.firstExpiry()));
        }

        Maps maps() {
            return callers.mapsOf(call.node());
        }

        void read(Supplier<Long> request) {
            ConditionalHistory.Call entry = history.begin(fresh, fresh);
            Long value = request.get();
            end(() -> history.sawValue(entry, numberOf(value)), value);
        }

        void write(Long value, Runnable request) {
            writeIf(ConditionalHistory.ANY, value, () -> {
                request.run();
                return true;
            });
        }

        /** @param request returns whether the key had the expected value */
        void writeIf(Long expected, Long value, BooleanSupplier request) {
            ConditionalHistory.Call entry = history.begin(numberOf(expected), numberOf(value));
            if (request.getAsBoolean()) {
                end(() -> history.applied(entry), value);
            } else {
                end(() -> history.refused(entry), null);
            }
        }

        /** @param request returns the earlier value, and has written unless {@code applies} refuses that */
        void exchange(Predicate<Long> applies, Long value, Supplier<Long> request) {
            ConditionalHistory.Call entry = history.begin(ConditionalHistory.ANY, numberOf(value));
            Long earlier = request.get();
            if (applies.test(earlier)) {
                end(
                        () -> {
                            history.expects(entry, numberOf(earlier));
                            history.applied(entry);
                        },
                        value);
            } else {
                end(() -> history.sawValue(entry, numberOf(earlier)), earlier);
            }
        }

        /** @param request applies a function to the key's value */
        void update(Consumer<UnaryOperator<Long>> request) {
            ConditionalHistory.Call entry = history.begin(fresh, fresh);
            request.accept(earlier -> {
                history.expects(entry, call.isCurrent() ? numberOf(earlier) : ConditionalHistory.ANY);
                return fresh;
            });
            end(() -> history.applied(entry), fresh);
        }

        private void end(Runnable record, Long value) {
            if (call.isCurrent()) {
                stage.met.add(ingredient);
                stage.note(call + " ended call " + fresh + " of " + name + " with " + value);
                record.run();
                lastSeen = value == null ? lastSeen : value;
            }
        }
    }

    /** Bounds the search for an order. */
    private static final int CALLS_PER_KEY = 20;

    private final Stage stage;
    private final Ingredient ingredient;
    private final Consumer<Turn> operation;
    private final Callers callers;
    private final Map<String, ConditionalHistory> histories = new TreeMap<>();
    private long lastValue = 1;
    private long lastSeen = 1;

    BlockingRegisters(Stage stage, Ingredient ingredient, Consumer<Turn> operation) {
        this.stage = stage;
        this.ingredient = ingredient;
        this.operation = operation;
        callers = new Callers(stage);
    }

    @Override
    public void step() {
        for (int racing = 1 + stage.random.nextInt(2); racing > 0; racing--) {
            Call.anywhere(stage, Space.DECIDED::equals)
                    .filter(call -> call.mayWrite() && call.isCurrent())
                    .ifPresent(call -> callers.begin(call, keyspace -> operation.accept(new Turn(call, keyspace))));
        }
    }

    @Override
    public void finish() {
        callers.killAll();
        histories.forEach((name, history) ->
                history.violations().forEach(text -> stage.violation("linearizable", name + ": " + text)));
    }

    private static long numberOf(Long value) {
        return value == null ? ConditionalHistory.ABSENT : value;
    }
}
