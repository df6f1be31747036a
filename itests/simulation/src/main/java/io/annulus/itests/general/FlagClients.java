package io.annulus.itests.general;

import io.annulus.api.ReadOptions;
import io.annulus.api.WriteOptions;
import io.annulus.api.type.Flag;

/** Switches flags on and off, each step on any node. A flag has no unique values for the ledger, so each has one client, which stops at a failure. */
final class FlagClients implements Workload {

    private static final int MOST_FLAGS = 6;
    private static final int SWITCHES = 3;

    private final Stage stage;
    private int flags;

    FlagClients(Stage stage) {
        this.stage = stage;
    }

    @Override
    public void step() {
        if (flags < MOST_FLAGS && stage.oneIn(4)) {
            Call.anywhere(stage, Space.CAUSAL::equals)
                    .ifPresent(call -> toggle(call, new Key(Space.CAUSAL, "flag" + flags++), 1, call.start()));
        }
    }

    private void toggle(Call call, Key key, int number, long since) {
        call.send(
                any -> number % 2 == 1
                        ? flag(call, key).enable()
                        : flag(call, key).disable(),
                result -> call.next()
                        .filter(any -> Call.overlaps(result.receipt()))
                        .ifPresent(next -> check(next, key, number, since)));
    }

    private void check(Call call, Key key, int number, long since) {
        call.send(any -> flag(call, key).get(), isOn -> {
            if (call.isCurrent()
                    && stage.checks.isOwed(
                            stage.upsets.since(since, call.region(), key).findFirst())
                    && isOn != (number % 2 == 1)) {
                stage.violation(
                        isOn ? "resurrected" : "lost", "a read at " + call + " misses switch " + number + " of " + key);
            }
            call.next().filter(any -> number < SWITCHES).ifPresent(next -> toggle(next, key, number + 1, since));
        });
    }

    private static Flag flag(Call call, Key key) {
        return call.keyspace()
                .flag(key.bytes())
                .with(ReadOptions.quorum(), WriteOptions.quorum().withTimeoutMillis(Call.TIMEOUT_MILLIS));
    }
}
