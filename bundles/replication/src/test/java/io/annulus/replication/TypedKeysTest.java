package io.annulus.replication;

import static io.annulus.replication.Cluster.bytes;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.Keyspace;
import io.annulus.api.KeyspaceMode;
import io.annulus.api.LimitExceededException;
import io.annulus.api.OutcomeUnknownException;
import io.annulus.api.ReadOptions;
import io.annulus.api.WriteOptions;
import io.annulus.api.WriteResult;
import io.annulus.api.WrongTypeException;
import io.annulus.api.type.Counter;
import io.annulus.api.type.DataType;
import io.annulus.api.type.Field;
import io.annulus.api.type.Increment;
import io.annulus.spi.message.ReadRequest;
import io.annulus.spi.message.Verb;
import io.annulus.spi.message.WriteRequest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

/** Typed keys as the consumer sees them. */
final class TypedKeysTest {

    private static final byte[] KEY = bytes("key");

    private final Cluster cluster = Cluster.of(3, KeyspaceMode.CAUSAL);
    private final Host first = cluster.owner(KEY, 0);
    private final Keyspace one = first.keyspace();
    private final Keyspace two = cluster.owner(KEY, 1).keyspace();

    @Test
    void incrementsOfAllNodesAddUp() {
        assertEquals(0, total(one));
        List<CompletionStage<WriteResult>> all = new ArrayList<>();
        for (int i = 1; i <= 50; i++) {
            all.add(one.counter(KEY).increment(i));
            all.add(two.counter(KEY).increment(-1));
        }
        all.forEach(cluster::await);
        assertEquals(50 * 51 / 2 - 50, total(one));
        int writes = first.messenger.sent(WriteRequest.class).size();
        assertTrue(writes <= 20, "what waits is written at once, and not by " + writes + " messages");
        cluster.settle();
    }

    @Test
    void aCallerMayUseItsArraysAgainOnceTheChangeIsDone() {
        byte[] value = bytes("first");
        CompletionStage<WriteResult> put = one.map(KEY).put("a", value);
        CompletionStage<WriteResult> later = put.thenCompose(done -> {
            System.arraycopy(bytes("other"), 0, value, 0, value.length);
            return one.map(KEY).increment("n", 1);
        });
        cluster.await(one.map(KEY).increment("n", 1));
        cluster.await(later);
        List<byte[]> values = cluster.await(two.map(KEY).get()).get("a").values();
        assertEquals(1, values.size());
        assertEquals("first", Cluster.text(values.get(0)));
        cluster.settle();
    }

    @Test
    void eachReadOfALargeSetGetsItsOwnCurrentElements() {
        cluster.await(one.set(KEY).add(new byte[5_000]));
        Arrays.fill(cluster.await(one.set(KEY).get()).get(0), (byte) 1);
        assertArrayEquals(new byte[5_000], cluster.await(one.set(KEY).get()).get(0));
        cluster.failure(WrongTypeException.class, one.read(KEY, DataType.MAP, ReadOptions.defaults()));

        cluster.await(two.set(KEY).add(bytes("more")));

        assertEquals(2, cluster.await(one.set(KEY).get()).size());
    }

    @Test
    void aChangeDoesNotRestOnAnOldAnswer() {
        ReadOptions old = ReadOptions.bounded(60_000);
        assertThrows(
                IllegalArgumentException.class,
                () -> one.counter(KEY).with(old, WriteOptions.defaults()).increment(1));
        assertThrows(
                IllegalArgumentException.class,
                () -> one.update(KEY, values -> Optional.empty(), old, WriteOptions.defaults()));
    }

    @Test
    void levelsThatTheKeyspaceHasNotAreRefusedAndHoldNothingUp() {
        Counter wrong = one.counter(KEY).with(ReadOptions.all().orElse(ReadOptions.of(4)), WriteOptions.defaults());
        assertThrows(IllegalArgumentException.class, () -> wrong.increment(1));
        cluster.await(one.counter(KEY).increment(1));
        assertEquals(1, total(one));
        cluster.settle();
    }

    @Test
    void namedIncrementCountsOnceWhereverItIsSubmitted() {
        Increment five = new Increment(99, 1, 5);
        cluster.await(one.counter(KEY).increment(five));
        cluster.await(two.counter(KEY).increment(five));
        cluster.await(one.counter(KEY).increment(new Increment(99, 2, 1)));
        cluster.await(two.counter(KEY).increment(five));
        assertEquals(6, total(two));
        cluster.settle();
    }

    @Test
    void incrementInDoubtCountsOnceWithTheNext() {
        cluster.await(one.counter(KEY).increment(1));
        cluster.world.network().deliverOnly((from, message) -> message.verb() != Verb.WRITE_REPLY);
        cluster.failure(OutcomeUnknownException.class, one.counter(KEY).increment(10));
        cluster.world.network().deliverOnly((from, message) -> message.verb() != Verb.WRITE_REQUEST);
        cluster.failure(OutcomeUnknownException.class, one.counter(KEY).increment(10_000));
        cluster.world.network().deliverOnly((from, message) -> true);
        cluster.await(one.counter(KEY).increment(100));
        cluster.await(two.counter(KEY).increment(1000));
        assertEquals(11_111, total(two));
        cluster.settle();
    }

    @Test
    void totalsOfBeforeDoNotComeBack() {
        cluster.await(one.counter(KEY).increment(7));
        cluster.await(two.counter(KEY).reset());
        cluster.await(one.counter(KEY).increment(1));
        assertEquals(1, total(two));
        cluster.await(one.delete(
                KEY, WriteOptions.replacing(cluster.await(one.get(KEY)).context())));
        for (int i = 1; i <= 40; i++) {
            cluster.await(one.counter(KEY).increment(1));
            assertEquals(i, total(two));
        }
        cluster.settle();
    }

    @Test
    void setMapRegisterAndFlag() {
        cluster.await(one.set(KEY).add(bytes("b")));
        cluster.await(two.set(KEY).add(bytes("a")));
        cluster.await(two.set(KEY).add(bytes("c")));
        cluster.await(one.set(KEY).remove(bytes("b")));
        assertEquals(List.of("a", "c"), texts(cluster.await(two.set(KEY).get())));
        byte[] map = bytes("map");
        cluster.await(one.map(map).put("name", bytes("x")));
        cluster.await(two.map(map).put("name", bytes("y")));
        cluster.await(two.map(map).increment("visits", 2));
        SortedMap<String, Field> fields = cluster.await(one.map(map).get());
        assertEquals(List.of("name", "visits"), List.copyOf(fields.keySet()));
        assertEquals(List.of("y"), texts(fields.get("name").values()));
        assertEquals(2, fields.get("visits").count());
        byte[] register = bytes("register");
        one.register(register).set(bytes("p"));
        cluster.await(two.register(register).set(bytes("q")));
        cluster.runMillis(100);
        assertTrue(texts(cluster.await(one.register(register).get())).contains("q"));
        cluster.await(one.register(register).set(bytes("r")));
        assertEquals(List.of("r"), texts(cluster.await(two.register(register).get())));
        byte[] flag = bytes("flag");
        cluster.await(one.flag(flag).enable());
        assertTrue(cluster.await(two.flag(flag).get()));
        cluster.await(two.flag(flag).disable());
        assertEquals(false, cluster.await(one.flag(flag).get()));
        cluster.settle();
    }

    @Test
    void whatIsNotOfTheTypeIsNamed() {
        cluster.await(one.set(KEY).add(bytes("b")));
        WrongTypeException failure =
                cluster.failure(WrongTypeException.class, one.counter(KEY).increment(1));
        assertTrue(failure.getMessage().contains("is not a COUNTER: it holds a SET"), failure.getMessage());
        byte[] plain = bytes("plain");
        cluster.await(one.put(plain, bytes("text")));
        cluster.failure(WrongTypeException.class, one.read(plain, DataType.SET, ReadOptions.one()));
        cluster.settle();
    }

    @Test
    void changeThatIsTooLargeDoesNotFailTheOthers() {
        CompletionStage<WriteResult> small = one.set(KEY).add(bytes("a"));
        CompletionStage<WriteResult> second = one.set(KEY).add(bytes("b"));
        CompletionStage<WriteResult> large = one.set(KEY).add(new byte[1 << 20]);
        CompletionStage<WriteResult> last = one.set(KEY).add(bytes("c"));
        cluster.await(small);
        cluster.await(second);
        cluster.failure(LimitExceededException.class, large);
        cluster.await(last);
        assertEquals(List.of("a", "b", "c"), texts(cluster.await(one.set(KEY).get())));
        cluster.settle();
    }

    @Test
    void aFullSetRefusesAllThatWaitsAtOnceAndStillTakesWhatFits() {
        byte[] large = new byte[one.settings().maxValueBytes() - 300];
        cluster.await(one.set(KEY).add(large));
        int readsBefore = first.messenger.sent(ReadRequest.class).size();
        List<CompletionStage<WriteResult>> adds = new ArrayList<>();
        for (int i = 0; i < 900; i++) {
            adds.add(one.set(KEY).add(bytes("element " + (1_000 + i))));
        }
        CompletionStage<WriteResult> again = one.set(KEY).add(bytes("element 1000"));
        CompletionStage<WriteResult> removal = one.set(KEY).remove(bytes("element 1001"));
        CompletionStage<WriteResult> instead = one.set(KEY).add(bytes("element 9999"));

        // Each takes 24 bytes.
        adds.subList(0, 11).forEach(cluster::await);
        adds.subList(11, adds.size()).forEach(add -> cluster.failure(LimitExceededException.class, add));
        List.of(again, removal, instead).forEach(cluster::await);
        int reads = first.messenger.sent(ReadRequest.class).size() - readsBefore;
        assertTrue(reads < 20, reads + " reads");
        assertEquals(12, cluster.await(one.set(KEY).get()).size());
        cluster.settle();
    }

    @Test
    void optionsAndKeyspacesWithoutMeaningAreRefused() {
        WriteOptions passing = WriteOptions.defaults().withTtlMillis(5);
        assertThrows(
                IllegalArgumentException.class,
                () -> one.counter(KEY).with(ReadOptions.defaults(), passing).increment(1));
        Keyspace lww = Cluster.of(3, KeyspaceMode.LAST_WRITE_WINS).host(0).keyspace();
        assertThrows(IllegalArgumentException.class, () -> lww.counter(KEY).increment(1));
        assertThrows(IllegalArgumentException.class, () -> lww.counter(KEY).get());
    }

    private long total(Keyspace keyspace) {
        return cluster.await(keyspace.counter(KEY).get());
    }

    private static List<String> texts(List<byte[]> values) {
        return values.stream().map(Cluster::text).toList();
    }
}
