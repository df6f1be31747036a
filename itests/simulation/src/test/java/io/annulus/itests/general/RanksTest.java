package io.annulus.itests.general;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.Context;
import io.annulus.api.DiscardedWrite;
import io.annulus.api.WriteOptions;
import io.annulus.api.version.Dot;
import io.annulus.testkit.wiring.Seams;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Shows the ledger right and wrong results for a key with overwrites. */
class RanksTest {

    private static final Key KEY = new Key(Space.CAUSAL, "key");
    private static final WriteOptions BLIND = WriteOptions.replacing(Context.NONE);

    private final Stage stage = new Stage(new Plan(1, Set.of(Ingredient.CAUSAL)), Seams.NONE, line -> {});
    private final Writes writes = new Writes(stage);

    @BeforeEach
    void formRing() {
        stage.world.runFor(Duration.ofSeconds(4));
    }

    @Test
    void anOverwriteWithAnOverlapMustReplaceEarlierValues() {
        Write old = put(BLIND);
        Write overwrite = put(WriteOptions.defaults());

        assertFalse(isReported(false, overwrite));
        assertTrue(isReported(false, old, overwrite));
        assertTrue(isReported(false));
    }

    @Test
    void anyOtherOverwriteMustAtLeastPassThemOver() {
        Write old = put(BLIND);
        Write overwrite = put(WriteOptions.acks(1));

        assertFalse(isReported(false, old, overwrite));
        assertTrue(isReported(true, old, overwrite));
    }

    @Test
    void aLaterPutMustBeCurrentAndMustNotBeDiscarded() {
        Write overwrite = put(WriteOptions.defaults());
        Write later = put(BLIND);

        assertFalse(isReported(true, overwrite, later));
        assertTrue(isReported(true, overwrite));
        discard(later);
        assertEquals(
                1,
                stage.violations().stream()
                        .filter(text -> text.startsWith("discard"))
                        .count());
    }

    @Test
    void anUpdateThatMissedAnOverwriteMayBePassedOverButNotRemovedInSilence() {
        Write old = put(BLIND);
        Write overwrite = put(WriteOptions.defaults());
        Write update = new Tries(call(), KEY).begin(writes.newValue(), valuesOf(old));
        stage.ledger.promise(call(), update, true, List.of());

        assertFalse(isReported(true, overwrite));
        assertTrue(isReported(false, overwrite));
        discard(update);
        assertFalse(isReported(false, overwrite));
    }

    @Test
    void onlyTheLastResultOfAnUpdateMayAppear() {
        Tries tries = new Tries(call(), KEY);
        Write first = tries.begin(writes.newValue(), Set.of());
        Write last = tries.begin(writes.newValue(), Set.of());

        assertFalse(isReported(false, last));
        assertTrue(isReported(false, first, last));
    }

    /** Waits for longer than the clocks may differ. */
    private Write put(WriteOptions options) {
        CompletableFuture<Write> done = new CompletableFuture<>();
        writes.write(call(), KEY, writes.newValue(), Set.of(), options, (write, result) -> done.complete(write));
        Write write = stage.command("put", () -> done).orElseThrow();
        stage.world.runFor(Duration.ofSeconds(2));
        return write;
    }

    private void discard(Write write) {
        stage.ranks.noteDiscarded(
                KEY.space(),
                new DiscardedWrite(
                        KEY.space().keyspace,
                        KEY.bytes(),
                        write.value.map(text -> text.getBytes(StandardCharsets.UTF_8)),
                        new Dot(1, 1)));
    }

    private boolean isReported(boolean isCurrentOnly, Write... shown) {
        int before = stage.violations().size();
        String how = "read " + stage.tick();
        if (isCurrentOnly) {
            stage.ledger.judgeCurrent(call(), how, KEY, valuesOf(shown), fact -> true);
        } else {
            stage.ledger.judge(call(), how, KEY, valuesOf(shown), fact -> true);
        }
        return stage.violations().size() > before;
    }

    private static Set<String> valuesOf(Write... some) {
        return Stream.of(some).map(write -> write.value.orElseThrow()).collect(Collectors.toSet());
    }

    private Call call() {
        return Call.at(stage, stage.regions.get(0), Space.CAUSAL).orElseThrow();
    }
}
