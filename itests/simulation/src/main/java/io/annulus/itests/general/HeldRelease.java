package io.annulus.itests.general;

import io.annulus.api.Annulus;
import io.annulus.api.ring.Token;
import io.annulus.replication.handoff.HeldHints;
import io.annulus.spi.ring.WireName;
import io.annulus.spi.runtime.Cancellable;
import io.annulus.spi.runtime.Completion;
import io.annulus.spi.storage.Entry;
import io.annulus.spi.storage.TableSpec;
import io.annulus.spi.storage.TokenSet;
import io.annulus.spi.version.Versioned;
import io.annulus.testkit.wiring.SimulatedAnnulus;
import io.annulus.versioning.RecordVersioning;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Replays or drops the held hints of a node. It reads them first, so that only they are excused. */
record HeldRelease(Stage stage, Region region, SimulatedAnnulus node, boolean replays) {

    private static final int MOST_HINTS = 1_024;
    private static final RecordVersioning FORMAT = new RecordVersioning();

    void run() {
        Annulus annulus = node.annulus().orElseThrow();
        CompletableFuture<List<Entry>> read = new CompletableFuture<>();
        node.node().run(() -> {
            // The order also applies to hints that are on their way to the disk.
            Cancellable listening = node.node()
                    .storage()
                    .openTable(new TableSpec(HeldHints.TABLE, FORMAT))
                    .listen(token -> read(token, token, new CompletableFuture<>()));
            read.whenComplete((hints, failure) ->
                    node.node().loop().schedule(Duration.ofSeconds(2).toNanos(), listening::cancel));
            read(new Token(0, 0), new Token(-1, -1), read);
        });
        stage.command("OPERATOR " + (replays ? "replays" : "drops") + " the held hints of " + node.node(), () -> read)
                .ifPresent(hints -> annulus.releaseHeldHints(replays));
    }

    private void read(Token from, Token to, CompletableFuture<List<Entry>> result) {
        node.node()
                .storage()
                .integrity()
                .remains(
                        HeldHints.TABLE,
                        TokenSet.ALL,
                        from,
                        to,
                        Optional.empty(),
                        MOST_HINTS,
                        Completion.of(
                                hints -> {
                                    hints.forEach(this::excuse);
                                    result.complete(hints);
                                },
                                result::completeExceptionally));
    }

    /** The key of a hint has a format byte, the owner and the keyspace with their lengths, and the client's key. */
    private void excuse(Entry hint) {
        ByteBuffer in = ByteBuffer.wrap(hint.key()).position(2 + hint.key()[1]);
        byte[] wireName = new byte[in.get()];
        byte[] name = new byte[in.get(wireName).remaining()];
        in.get(name);
        String keyspace = WireName.parse(new String(wireName, StandardCharsets.UTF_8))
                .orElseThrow()
                .keyspace();
        stage.spaces.stream()
                .filter(space -> space.keyspace.equals(keyspace))
                .forEach(space -> excuse(Key.of(space, name), hint.record()));
    }

    /** A hint has absorbed the earlier writes of its key. Those that a majority of the owners has acknowledged do not depend on it. */
    private void excuse(Key key, byte[] record) {
        List<Write> held = stage.ledger.storedIn(
                key,
                FORMAT.view(record).siblings().stream().map(Versioned::value).toList());
        stage.note(node.node() + " holds back " + held);
        if (replays) {
            stage.ledger.acceptReturn(Excuse.HELD_HINTS, region, held.stream());
        } else {
            stage.ledger.release(
                    Excuse.HELD_HINTS, region, fact -> fact.write().key.equals(key) && !fact.overlaps());
        }
        region.newEra(Excuse.HELD_HINTS, key::equals);
    }
}
