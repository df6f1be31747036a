package io.annulus.itests.general;

import io.annulus.api.AnnulusException;
import io.annulus.api.Context;
import io.annulus.api.ReadOptions;
import io.annulus.api.Receipt;
import io.annulus.api.WriteOptions;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/** Clients that use only the first owners of keys that others read and write on all owners. */
final class FirstOwnerClients implements Workload {

    private final Stage stage;
    private final Writes writes;

    FirstOwnerClients(Stage stage, Writes writes) {
        this.stage = stage;
        this.writes = writes;
    }

    @Override
    public void step() {
        Call.anywhere(stage, space -> space != Space.BOUNDED && space != Space.DECIDED)
                .ifPresent(call -> {
                    Key key = writes.coldKey(call.space());
                    int owners = anyCount(call);
                    ReadOptions level =
                            stage.anyOf(List.of(ReadOptions.one(), ReadOptions.quorum(), ReadOptions.all()));
                    call.send(
                            keyspace -> keyspace.firstOwners(owners)
                                    .get(key.bytes(), level.withTimeoutMillis(Call.TIMEOUT_MILLIS)),
                            result -> {
                                check(call, owners, result.receipt());
                                Reads.Seen seen = Reads.seen(call, result);
                                Reads.judge(call, "a read of " + owners + " owners", key, seen);
                                call.next().ifPresent(next -> supersede(next, key, seen));
                            });
                });
    }

    private void supersede(Call call, Key key, Reads.Seen seen) {
        int owners = anyCount(call);
        Optional<String> value = seen.values().isEmpty() || stage.oneIn(2) ? writes.newValue() : Optional.empty();
        Write write = stage.ledger.begin(call, key, value, seen.values());
        stage.note(call + " writes " + write + " to " + owners + " owners");
        WriteOptions options =
                call.anyWrite().withSloppy(false).withContext(key.space().isCausal() ? seen.context() : Context.NONE);
        call.send(
                keyspace -> value.map(text -> keyspace.firstOwners(owners)
                                .put(key.bytes(), text.getBytes(StandardCharsets.UTF_8), options))
                        .orElseGet(() -> keyspace.firstOwners(owners).delete(key.bytes(), options)),
                result -> {
                    stage.met.add(Ingredient.FIRST_OWNERS);
                    check(call, owners, result.receipt());
                    if (!result.discarded()) {
                        stage.ledger.acknowledge(call, write, result.receipt());
                    }
                },
                failure -> {
                    stage.note(call + " failed to write " + write + ": " + failure);
                    write.isRefused = failure.effect() == AnnulusException.Effect.NOT_APPLIED;
                });
    }

    private int anyCount(Call call) {
        return 1 + stage.random.nextInt(call.keyspace().settings().copies());
    }

    /** A receipt that claims an overlap without all owners is left to the ledger, which takes it at its word. */
    private void check(Call call, int owners, Receipt receipt) {
        if (receipt.copies() > owners || receipt.standIns() > 0) {
            stage.violation("receipt", "a request to " + owners + " owners at " + call + " has " + receipt);
        }
    }
}
