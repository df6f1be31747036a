package io.annulus.itests.general;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.Keyspace;
import io.annulus.api.WriteOptions;
import io.annulus.api.admin.KeyspaceRange;
import io.annulus.api.admin.Problem;
import io.annulus.api.cluster.NodeId;
import io.annulus.api.ring.Token;
import io.annulus.api.storage.Durability;
import io.annulus.api.version.Dot;
import io.annulus.replication.handoff.HeldHints;
import io.annulus.replication.replica.hint.HintStore;
import io.annulus.simulator.SimulatedNode;
import io.annulus.spi.runtime.Completion;
import io.annulus.spi.runtime.NodeRuntime;
import io.annulus.spi.storage.TableSpec;
import io.annulus.spi.version.Stamp;
import io.annulus.testkit.wiring.Seams;
import io.annulus.testkit.wiring.SimulatedAnnulus;
import io.annulus.versioning.RecordVersioning;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Shows the checkers wrong results, inside and outside what a cause can touch. */
@Tag("slow")
class ExcusesTest {

    private static final int KEYS = 24;

    private final List<NodeRuntime> runtimes = new ArrayList<>();
    private final Set<SimulatedNode> lackingLatest = new HashSet<>();
    private final Stage stage = new Stage(
            new Plan(
                    1,
                    Set.of(
                            Ingredient.CAUSAL,
                            Ingredient.LAST_WRITE_WINS,
                            Ingredient.LINEARIZABLE,
                            Ingredient.LOSE_MAJORITY,
                            Ingredient.JOIN)),
            new Seams() {
                @Override
                public NodeRuntime runtime(SimulatedNode node, NodeRuntime real) {
                    runtimes.add(real);
                    return real;
                }

                /** Null makes the node's keyspace empty. */
                @Override
                public Keyspace keyspace(SimulatedNode node, Keyspace real) {
                    return lackingLatest.contains(node)
                                    && real.settings().name().equals(Space.LATEST.keyspace)
                            ? null
                            : real;
                }
            },
            line -> {});
    private final Region region = stage.regions.get(0);
    private final SimulatedAnnulus first = region.nodes.get(0);
    private final Writes writes = new Writes(stage);

    @BeforeEach
    void formRing() {
        pass(4);
    }

    @Test
    void aReplayExcusesOnlyTheHeldValueAndOnlyUntilItIsReplacedAgain() {
        Write held = put(Space.CAUSAL, "key");
        Write sibling = put(Space.CAUSAL, "key");
        Write last = put(Space.CAUSAL, "key", held, sibling);
        hold(held);
        new HeldRelease(stage, region, first, true).run();

        assertFalse(isReported(last.key, last, held));
        assertTrue(isReported(last.key, last, sibling));
        assertTrue(isReported(last.key, put(Space.CAUSAL, "key", last, held), held));
    }

    @Test
    void aLostMajorityExcusesOnlyEarlierWritesThatNoSurvivorAcknowledged() {
        List<Write> puts = putMany(Space.CAUSAL);
        List<String> lost = holdersOf(puts.get(0));
        List<Write> others =
                puts.stream().filter(put -> !lost.containsAll(holdersOf(put))).toList();
        lost.forEach(region::lose);
        stage.ledger.loseMajority(region);

        assertFalse(others.isEmpty());
        assertEquals(others, puts.stream().filter(put -> isReported(put.key)).toList());
        assertTrue(isReported(put(Space.CAUSAL, "key0").key));
    }

    @Test
    void removingAnAbsentAmnesiacExcusesOnlyWhatNoOtherNodeAcknowledged() {
        SimulatedAnnulus absent = region.nodes.get(4);
        region.rig.loseDisk(5);
        pass(1);
        region.absent = Optional.of(absent);
        stage.world.network().isolate(absent.node());
        pass(6);
        assertTrue(isReported(acknowledgedBy("before", "east5")));
        new RingWork(stage).tend(region);

        assertFalse(isReported(acknowledgedBy("alone", "east5")));
        assertTrue(isReported(acknowledgedBy("shared", "east5", "east1")));
    }

    @Test
    void anAcceptedLossExcusesOnlyTheRangesInDoubt() {
        List<Write> puts = putMany(Space.DECIDED);
        SimulatedNode owner =
                region.node(new NodeId(holdersOf(puts.get(0)).get(0))).node();
        Token token = Token.of(puts.get(0).key.bytes());
        region.lose(owner.toString());
        owner.run(() ->
                owner.storage().integrity().doubts().add(new KeyspaceRange(Space.DECIDED.keyspace, token, token)));
        pass(1);
        assertTrue(isReported(puts.get(0).key));
        new Decisions(stage).take(region);

        assertEquals(
                puts.subList(1, KEYS),
                puts.stream().filter(put -> isReported(put.key)).toList());
        assertEquals("Excused: 4.00% of 25 checks, accepted-loss 4.00%", stage.checks.toString());
    }

    @Test
    void aWrongClockExcusesOnlyTheWritesThatItCouldReorder() {
        Write before = put(Space.LATEST, "before");
        pass(2);
        first.node().skewWall(Duration.ofSeconds(8));
        pass(1);
        Write during = put(Space.LATEST, "during");
        first.node().skewWall(Duration.ZERO);
        pass(2);
        Write after = put(Space.LATEST, "after");
        Stream.of(before, during, after).forEach(old -> put(Space.LATEST, old.key.name(), old));

        assertTrue(isReported(before.key, before));
        assertFalse(isReported(during.key, during));
        assertTrue(isReported(after.key, after));
        pass(8);
        put(Space.LATEST, "during", during);
        assertTrue(isReported(during.key, during));
    }

    @Test
    void aWriteKeepsTheLeadOfAnEarlierOneUntilTheTimeHasCaughtUp() {
        first.node().skewWall(Duration.ofSeconds(10));
        pass(1);
        Write ahead = put(Space.LATEST, "key");
        first.node().skewWall(Duration.ZERO);
        pass(2);
        Write heir = put(Space.LATEST, "key", ahead);
        pass(3);

        put(Space.LATEST, "key", heir);
        assertFalse(isReported(heir.key, heir));
        pass(8);
        put(Space.LATEST, "key", heir);
        assertTrue(isReported(heir.key, heir));
    }

    @Test
    void aDriftCountsOnlyForItsNodeAndItsTime() {
        first.node().drift(-80);
        pass(1);
        first.node().correctClocks();
        pass(1);

        assertEquals(80, stage.clocks.since(region.machines(), 0).slowPermille());
        assertFalse(stage.clocks.since(region.machines().subList(1, 5), 0).isWrong());
        assertFalse(stage.clocks.since(region.machines(), stage.world.nanos()).isWrong());
    }

    @Test
    void anOverwritingImportExcusesNoLaterWrite() {
        Write exported = put(Space.CAUSAL, "key");
        put(Space.CAUSAL, "key", exported);
        stage.ledger.overwrite(region, exported.key, List.of(exported), stage.world.nanos());
        assertFalse(isReported(exported.key, exported));
        pass(1);
        put(Space.CAUSAL, "key");
        assertTrue(isReported(exported.key, exported));
    }

    @Test
    void anImportWithAClockAheadMayPassOverALaterWriteButNotRemoveIt() {
        Write exported = put(Space.CAUSAL, "key");
        stage.ledger.overwrite(region, exported.key, List.of(exported), stage.world.nanos());
        pass(1);
        put(Space.CAUSAL, "key");
        assertTrue(isReportedAsCurrent(exported.key, exported));

        first.node().skewWall(Duration.ofSeconds(10));
        pass(1);
        stage.ledger.overwrite(region, exported.key, List.of(exported), stage.world.nanos());
        first.node().skewWall(Duration.ZERO);
        pass(3);
        put(Space.CAUSAL, "key");
        assertFalse(isReportedAsCurrent(exported.key, exported));
        assertTrue(isReported(exported.key, exported));

        pass(10);
        put(Space.CAUSAL, "key");
        assertTrue(isReportedAsCurrent(exported.key, exported));
    }

    @Test
    void aSessionStillOwesTheKeysThatAnEventHasNotTouched() {
        Memory memory = new Memory(stage, "session");
        List<Write> puts = putMany(Space.CAUSAL);
        puts.forEach(memory::add);
        region.newEra(Excuse.HELD_HINTS, puts.get(0).key::equals);

        assertTrue(memory.binds(call(Space.CAUSAL)));
        assertEquals(puts.subList(1, KEYS), memory.known());
    }

    @Test
    void whatWasSeenWhileNothingWasOwedBindsOnlyItsOwnGeneration() {
        Memory memory = new Memory(stage, "watch");
        Write seen = put(Space.CAUSAL, "key");
        region.writtenOff.add("east5");
        memory.saw(call(Space.CAUSAL), List.of(), seen.key, valuesOf(seen));
        region.writtenOff.clear();

        stage.command("truncate", () -> first.annulus().orElseThrow().truncate(Space.CAUSAL.keyspace));
        pass(2);

        assertFalse(memory.binds(call(Space.CAUSAL)));
    }

    @Test
    void anotherProblemDoesNotReportAWrongState() {
        lackingLatest.add(region.nodes.get(5).node());
        runtimes.forEach(runtime ->
                runtime.problems().add(() -> List.of(Problem.degraded(Problem.BACKUP, "It failed."))));
        new Health(stage);
        pass(26);

        assertEquals(
                List.of("health: east6 lacks keyspace 'latest' and does not report it, only [backup]"),
                stage.violations());
    }

    private void hold(Write write) {
        RecordVersioning format = new RecordVersioning();
        SimulatedNode node = first.node();
        byte[] record = format.delta(
                new byte[0],
                new Stamp(new Dot(1, 1), 1, 0),
                write.value.map(text -> text.getBytes(StandardCharsets.UTF_8)));
        CompletableFuture<Durability> stored = new CompletableFuture<>();
        node.run(() -> new HintStore(
                        node.storage().openTable(new TableSpec(HeldHints.TABLE, format)),
                        node.storage().system(),
                        1 << 20,
                        0,
                        node.time())
                .keep(
                        Region.idOf(first),
                        write.key.space().keyspace,
                        write.key.bytes(),
                        record,
                        Completion.of(stored::complete, stored::completeExceptionally)));
        stage.command("hold", () -> stored).orElseThrow();
    }

    private Key acknowledgedBy(String name, String... holders) {
        Call call = call(Space.CAUSAL);
        Write write = stage.ledger.begin(call, new Key(Space.CAUSAL, name), writes.newValue(), Set.of());
        stage.ledger.promise(call, write, false, List.of(holders));
        return write.key;
    }

    private List<Write> putMany(Space space) {
        return IntStream.range(0, KEYS)
                .mapToObj(number -> put(space, "key" + number))
                .toList();
    }

    private Write put(Space space, String name, Write... replaced) {
        CompletableFuture<Write> done = new CompletableFuture<>();
        writes.write(
                call(space),
                new Key(space, name),
                writes.newValue(),
                valuesOf(replaced),
                call(space).adding(WriteOptions.defaults()),
                (write, result) -> done.complete(write));
        return stage.command("put", () -> done).orElseThrow();
    }

    private List<String> holdersOf(Write write) {
        return stage.ledger
                .facts(call(write.key.space()), write.key)
                .findFirst()
                .orElseThrow()
                .holders();
    }

    private boolean isReported(Key key, Write... shown) {
        int before = stage.violations().size();
        stage.ledger.judge(call(key.space()), "read " + stage.tick(), key, valuesOf(shown), fact -> true);
        return stage.violations().size() > before;
    }

    private boolean isReportedAsCurrent(Key key, Write... shown) {
        int before = stage.violations().size();
        stage.ledger.judgeCurrent(call(key.space()), "read " + stage.tick(), key, valuesOf(shown), fact -> true);
        return stage.violations().size() > before;
    }

    private static Set<String> valuesOf(Write... some) {
        return Stream.of(some).map(write -> write.value.orElseThrow()).collect(Collectors.toSet());
    }

    private Call call(Space space) {
        return Call.at(stage, region, first, space).orElseThrow();
    }

    private void pass(int seconds) {
        stage.world.runFor(Duration.ofSeconds(seconds));
    }
}
