package io.annulus.replication;

import static io.annulus.replication.Cluster.bytes;
import static io.annulus.replication.Cluster.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.annulus.api.Keyspace;
import io.annulus.api.LimitExceededException;
import io.annulus.api.Merge;
import io.annulus.api.OutcomeUnknownException;
import io.annulus.api.ReadOptions;
import io.annulus.api.Session;
import io.annulus.api.StoreClosedException;
import io.annulus.api.UnavailableException;
import io.annulus.api.WriteFate;
import io.annulus.api.WriteId;
import io.annulus.api.WriteOptions;
import io.annulus.api.WriteResult;
import io.annulus.api.cluster.MemberStatus;
import io.annulus.spi.message.OutlineRequest;
import io.annulus.spi.message.Outlines;
import io.annulus.spi.message.ReadRequest;
import io.annulus.spi.message.WriteReply;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Concurrent updates of one key through one handle. Each function appends a letter. */
class CombinedUpdatesTest {

    private static final byte[] KEY = bytes("key");

    private final Cluster cluster = Cluster.current(3);
    private final Host host = cluster.owner(KEY, 0);
    private final Keyspace keyspace = host.keyspace();
    private final List<String> calls = new ArrayList<>();

    @BeforeEach
    void storeAValue() {
        cluster.await(keyspace.put(KEY, bytes("-"), WriteOptions.all()));
    }

    @Test
    void waitingUpdatesShareOneWriteAndEachFunctionRunsOnce() {
        List<CompletionStage<WriteResult>> stages = updates("abcdefghijklmnopqrst");
        stages.forEach(stage -> assertEquals(1, cluster.await(stage).siblings()));
        assertEquals(List.of("-abcdefghijklmnopqrst"), values());
        assertEquals(20, calls.size());
        assertEquals(
                2,
                stages.stream()
                        .map(stage -> cluster.await(stage).dot())
                        .distinct()
                        .count());
        cluster.settle();
    }

    @Test
    void aFailingFunctionAffectsOnlyItsOwnCaller() {
        updates("ab");
        CompletionStage<WriteResult> throwing = keyspace.update(KEY, values -> {
            values.get(0)[0] = '!';
            throw new ArithmeticException("after modifying its input");
        });
        CompletionStage<WriteResult> tooLarge = keyspace.update(KEY, values -> Optional.of(new byte[(1 << 20) + 1]));
        CompletionStage<WriteResult> nothing = keyspace.update(KEY, values -> null);
        cluster.await(updates("c").get(0));
        cluster.failure(ArithmeticException.class, throwing);
        cluster.failure(LimitExceededException.class, tooLarge);
        cluster.failure(NullPointerException.class, nothing);
        assertEquals(List.of("-abc"), values());
    }

    @Test
    void theUpdateAfterADeleteSeesNoValue() {
        updates("a");
        keyspace.update(KEY, values -> Optional.empty());
        cluster.await(updates("b").get(0));
        assertEquals(List.of("b"), values());
    }

    @Test
    void theContextOfAnUpdateDoesNotCoverLaterOnes() {
        List<CompletionStage<WriteResult>> stages = updates("abc");
        cluster.await(keyspace.put(
                KEY,
                bytes("x"),
                WriteOptions.replacing(cluster.await(stages.get(1)).context())));
        assertEquals(List.of("-abc", "x"), values());
        cluster.await(keyspace.delete(
                KEY, WriteOptions.replacing(cluster.await(stages.get(2)).context())));
        assertEquals(List.of("x"), values());
    }

    @Test
    void updatesWithOtherOptionsKeepTheirOwnReceipts() {
        updates("ab");
        CompletionStage<WriteResult> all =
                keyspace.update(KEY, append("c"), ReadOptions.defaults(), WriteOptions.all());
        CompletionStage<WriteResult> usual = updates("d").get(0);
        assertEquals(3, cluster.await(all).receipt().required());
        assertEquals(2, cluster.await(usual).receipt().required());
        cluster.settle();
    }

    @Test
    void updatesWithASessionOrAnAtomicReadHaveTheirOwnWrites() {
        for (ReadOptions read : List.of(ReadOptions.defaults().withSession(Session.begin()), ReadOptions.atomic())) {
            List<CompletionStage<WriteResult>> stages = Stream.of("a", "b", "c")
                    .map(letter -> keyspace.update(KEY, append(letter), read, WriteOptions.defaults()))
                    .toList();
            assertEquals(
                    3,
                    stages.stream()
                            .map(stage -> cluster.await(stage).dot())
                            .distinct()
                            .count());
        }
    }

    @Test
    void updatesBehindARefusedOneAreEachRefused() {
        cluster.believe(cluster.owner(KEY, 2), MemberStatus.DOWN);
        Stream.of("a", "b", "c")
                .map(letter -> keyspace.update(KEY, append(letter), ReadOptions.one(), WriteOptions.all()))
                .toList()
                .forEach(stage -> cluster.failure(UnavailableException.class, stage));
        assertEquals(List.of("-"), values());
    }

    @Test
    void aFunctionFailsOnlyOnAStoredValue() {
        updates("ab");
        List<String> inputs = new ArrayList<>();
        CompletionStage<WriteResult> rejectsB = keyspace.update(KEY, values -> {
            inputs.add(text(values.get(0)));
            if (text(values.get(0)).contains("b")) {
                throw new ArithmeticException("b is not allowed");
            }
            return append("c").apply(values);
        });
        keyspace.update(KEY, values -> Optional.of(bytes("-d")));
        cluster.failure(ArithmeticException.class, rejectsB);
        cluster.settle();
        assertEquals(List.of("-ab", "-ab"), inputs);
        assertEquals(List.of("-d"), values());
    }

    @Test
    void aRefusedCombinedWriteIsNotAppliedForEveryCaller() {
        List<CompletionStage<WriteResult>> stages = updates("ab");
        CompletionStage<WriteResult> last = keyspace.update(KEY, values -> {
            cluster.believe(cluster.owner(KEY, 1), MemberStatus.DOWN);
            cluster.believe(cluster.owner(KEY, 2), MemberStatus.DOWN);
            return Optional.of(bytes("c"));
        });
        cluster.await(stages.get(0));
        cluster.failure(UnavailableException.class, stages.get(1));
        cluster.failure(UnavailableException.class, last);
        assertEquals(List.of("-a"), cluster.heldValues(host, KEY));
    }

    @Test
    void everyCallerOfASharedWriteCanResolveItsOutcome() {
        CompletionStage<WriteResult> earlier = updates("ab").get(1);
        CompletionStage<WriteResult> last = keyspace.update(KEY, values -> {
            cluster.world.network().deliverOnly((from, message) -> !(message instanceof WriteReply));
            return append("c").apply(values);
        });
        WriteId id =
                cluster.failure(OutcomeUnknownException.class, last).writeId().orElseThrow();
        assertEquals(
                Optional.of(id),
                cluster.failure(OutcomeUnknownException.class, earlier).writeId());
        cluster.world.network().deliverOnly((from, message) -> true);
        assertEquals(WriteFate.APPLIED, cluster.await(keyspace.outcome(KEY, id)));
        assertEquals(List.of("-abc"), values());
    }

    @Test
    void closingTheNodeFailsTheUpdatesAroundARunningFunction() {
        List<CompletionStage<WriteResult>> stages =
                new ArrayList<>(updates("ab").subList(1, 2));
        stages.add(keyspace.update(KEY, values -> {
            stages.addAll(updates("e"));
            host.node.run(host.replication::close);
            return append("c").apply(values);
        }));
        stages.addAll(updates("d"));
        for (int i = 0; i < 4; i++) {
            cluster.failure(StoreClosedException.class, stages.get(i));
        }
        assertEquals(List.of("a", "b", "c"), calls);
        assertEquals(List.of("-a"), cluster.heldValues(host, KEY));
    }

    @Test
    void anUpdateThatMeetsAnotherWriteIsAppliedToItsValue() {
        CompletionStage<WriteResult> update = keyspace.update(KEY, values -> {
            if (calls.isEmpty()) {
                cluster.await(cluster.owner(KEY, 1).keyspace().put(KEY, bytes("x"), WriteOptions.all()));
            }
            return append("a").apply(values);
        });

        assertEquals(1, cluster.await(update).siblings());
        assertEquals(List.of("a", "a"), calls);
        assertEquals(List.of("ax"), values());
        cluster.settle();
    }

    @Test
    void aFunctionCanWaitForOtherWritesOfItsKey() {
        CompletionStage<WriteResult> earlier = updates("ab").get(1);
        CompletionStage<WriteResult> blocking = keyspace.update(KEY, values -> {
            if (!calls.contains("c")) {
                cluster.await(earlier);
                cluster.await(updates("d").get(0));
            }
            return append("c").apply(values);
        });

        cluster.await(blocking);

        assertEquals(List.of("-abcd"), values());
        cluster.settle();
    }

    @Test
    void putsAndUpdatesApplyInTheOrderOfTheirCalls() {
        updates("a");
        keyspace.put(KEY, bytes("x"));
        updates("b");
        keyspace.put(KEY, bytes("y"));
        keyspace.delete(KEY);

        cluster.await(updates("cd").get(1));

        assertEquals(List.of("cd"), values());
        cluster.settle();
    }

    @Test
    void anUpdateWhoseReadHangsLeavesTimeForThePutsBehindIt() {
        loseReads();
        CompletionStage<WriteResult> first = updates("a").get(0);
        CompletionStage<WriteResult> put = keyspace.put(KEY, bytes("x"));
        CompletionStage<WriteResult> second = updates("b").get(0);
        CompletionStage<WriteResult> last = keyspace.put(KEY, bytes("y"));

        cluster.await(put);
        cluster.await(last);

        cluster.failure(UnavailableException.class, first);
        cluster.failure(UnavailableException.class, second);
        cluster.world.network().deliverOnly((from, message) -> true);
        cluster.settle();
        assertEquals(List.of(), calls);
        assertEquals(List.of("y"), values());
    }

    @Test
    void anUpdateThatHoldsUpNoPutHasItsWholeTimeoutToRead() {
        cluster.world.network().deliverOnly((from, message) -> false);
        CompletionStage<WriteResult> update = updates("a").get(0);
        updates("b");

        cluster.runMillis(950);

        assertFalse(update.toCompletableFuture().isDone());
    }

    @Test
    void anUpdateDoesNotGiveWayToAPutThatHasTimeEnough() {
        loseReads();
        CompletionStage<WriteResult> update = updates("a").get(0);
        cluster.runMillis(700);
        keyspace.put(KEY, bytes("x"));

        cluster.runMillis(250);

        assertFalse(update.toCompletableFuture().isDone());
    }

    @Test
    void anUpdateDoesNotOvertakeAPutThatWaitsForTheWindow() {
        IntStream.range(0, 500).forEach(i -> keyspace.put(bytes("other" + i), KEY));
        keyspace.put(KEY, bytes("x"));

        cluster.await(updates("a").get(0));
        cluster.settle();

        assertEquals(List.of("ax"), values());
    }

    @Test
    void updatesThroughAllOwnersAreAllKept() {
        List<CompletionStage<WriteResult>> stages = new ArrayList<>();
        for (int i = 0; i < 26; i++) {
            stages.add(cluster.host(i % 3).keyspace().update(KEY, append(Character.toString('a' + i))));
        }
        stages.forEach(cluster::await);
        assertEquals(List.of("-abcdefghijklmnopqrstuvwxyz"), values());
        cluster.settle();
    }

    private void loseReads() {
        cluster.world
                .network()
                .deliverOnly((from, message) -> !(message instanceof ReadRequest
                        || message instanceof OutlineRequest
                        || message instanceof Outlines.Questions));
    }

    private List<CompletionStage<WriteResult>> updates(String letters) {
        return letters.chars()
                .mapToObj(letter -> keyspace.update(KEY, append(Character.toString(letter))))
                .toList();
    }

    /** The union of the letters of all siblings and one more, in order. */
    private Merge append(String letter) {
        return values -> {
            calls.add(letter);
            String all = letter + values.stream().map(Cluster::text).collect(Collectors.joining());
            return Optional.of(bytes(all.chars()
                    .distinct()
                    .sorted()
                    .mapToObj(Character::toString)
                    .collect(Collectors.joining())));
        };
    }

    private List<String> values() {
        return cluster.await(keyspace.get(KEY)).values().stream()
                .map(Cluster::text)
                .sorted()
                .toList();
    }
}
