package io.annulus.itests.model;

import static io.annulus.itests.model.RecordTable.FORMAT;
import static io.annulus.itests.model.RecordTable.NONE;

import io.annulus.itests.model.PlainCall.Kind;
import io.annulus.itests.model.PlainCall.Path;
import io.annulus.itests.model.PlainKey.Phase;
import io.annulus.itests.model.PlainKey.Progress;
import java.util.List;
import java.util.stream.IntStream;

/** What must hold in every state of {@link PlainWriteModel}. */
enum PlainPromise {

    /** Once a put has ended, and unless a delete has begun, the key has a value. Plain writes never leave a conflict. */
    PUTS_LEAVE_ONE_VALUE {
        @Override
        boolean holds(Scene scene) {
            int values = scene.records().current(scene.outcome()).size();
            boolean needsValue = scene.calls(Kind.PUT).anyMatch(call -> scene.phase(call) == Phase.ENDED)
                    && scene.calls(Kind.DELETE).allMatch(call -> scene.phase(call) == Phase.IDLE);
            return values == 1 || values == 0 && !needsValue;
        }
    },

    /** A put that a delete has seen never shows beside that delete again, not even in {@code values()}. */
    NO_DELETED_VALUE_RETURNS {
        @Override
        boolean holds(Scene scene) {
            List<String> left = scene.records().all(scene.outcome());
            return scene.calls(Kind.PUT)
                    .filter(put -> left.contains(scene.calls().get(put).letter()))
                    .noneMatch(put -> scene.calls(Kind.DELETE).anyMatch(delete -> scene.hasSeen(delete, put)));
        }
    },

    /** No value has an update twice. Without plain writes, every update that has ended is in a value that was not passed over. */
    UPDATES_APPLY_ONCE {
        @Override
        boolean holds(Scene scene) {
            List<String> values = scene.records().current(scene.outcome());
            boolean mayBeReplaced = scene.calls().stream().anyMatch(PlainCall::isPlainWrite);
            return scene.calls(Kind.UPDATE).allMatch(call -> {
                String letter = scene.calls().get(call).letter();
                return values.stream().allMatch(value -> value.indexOf(letter) == value.lastIndexOf(letter))
                        && (mayBeReplaced
                                || scene.phase(call) != Phase.ENDED
                                || values.stream().anyMatch(value -> value.contains(letter)));
            });
        }
    },

    /** When all calls have ended, some order that respects real time explains what each get and update read, and the key's last value. */
    ONE_REGISTER {
        @Override
        boolean holds(Scene scene) {
            int all = (1 << scene.calls().size()) - 1;
            return scene.key().ended() != all || scene.canFinish(all, scene.firstValue());
        }
    };

    abstract boolean holds(Scene scene);

    /**
     * A state with what is needed to judge it.
     *
     * @param firstValue empty if the key was absent
     */
    record Scene(RecordTable records, List<PlainCall> calls, List<String> firstValue, PlainKey key) {

        /** The record that all owners will have when everything has arrived. */
        int outcome() {
            int all = NONE;
            for (int held : key.owners()) {
                all = records.join(all, held);
            }
            for (Progress call : key.calls()) {
                all = records.join(all, call.sent());
            }
            return all;
        }

        IntStream calls(Kind kind) {
            return IntStream.range(0, calls.size())
                    .filter(call -> calls.get(call).kind() == kind);
        }

        Phase phase(int call) {
            return key.calls().get(call).phase();
        }

        /** Whether the record of a write has seen the first version of a put. */
        boolean hasSeen(int write, int put) {
            Progress progress = key.calls().get(put);
            int first = progress.seen() == NONE ? progress.sent() : progress.seen();
            int record = key.calls().get(write).sent();
            if (progress.sent() == NONE || record == NONE) {
                return false;
            }
            int index = records.all(first).indexOf(calls.get(put).letter());
            return index >= 0
                    && FORMAT.hasSeen(
                            records.bytes(record).orElseThrow(),
                            FORMAT.view(records.bytes(first).orElseThrow())
                                    .siblings()
                                    .get(index)
                                    .dot());
        }

        /** @param open a bit for each call that has no place in the order yet */
        boolean canFinish(int open, List<String> value) {
            if (open == 0) {
                return value.equals(records.current(outcome()));
            }
            return IntStream.range(0, calls.size())
                    .filter(call ->
                            (open & 1 << call) != 0 && (key.calls().get(call).after() & open) == 0)
                    .filter(call -> calls.get(call).isPlainWrite()
                            || value.equals(
                                    records.current(key.calls().get(call).seen())))
                    .anyMatch(call -> canFinish(open & ~(1 << call), applied(calls.get(call), value)));
        }

        private static List<String> applied(PlainCall call, List<String> value) {
            if (call.path() == Path.RETRY) {
                return value;
            }
            return switch (call.kind()) {
                case PUT -> List.of(call.letter());
                case DELETE -> List.of();
                case UPDATE -> List.of(String.join("", value) + call.letter());
                case GET -> value;
            };
        }
    }
}
