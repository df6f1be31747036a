package io.annulus.itests.backup;

import io.annulus.api.AnnulusException;
import io.annulus.api.Keyspace;
import io.annulus.api.ReadOptions;
import io.annulus.api.ReadResult;
import io.annulus.api.WriteOptions;
import io.annulus.api.WriteResult;
import io.annulus.api.bulk.KeyResult;
import io.annulus.embedded.AnnulusNode;
import io.annulus.spi.health.Blocking;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Puts, overwrites and deletes in the three modes, changes a counter and a set, and remembers what was acknowledged when. */
final class Writes {
    static final List<String> MODES = List.of("causal", "last-write-wins", "linearizable");

    private static final String COUNTER = "counter";
    private static final String SET = "set";
    private static final int DELETED = 3;
    private static final int LOADED = 5_000;

    /** @param step 1 and 2 are values, and 3 is the delete */
    private record Ack(String kind, int key, int step, long millis) {}

    private final Queue<Ack> acks = new ConcurrentLinkedQueue<>();
    private final AtomicInteger rounds = new AtomicInteger();

    /** Enough for a backup to last until its node is killed. */
    void load(AnnulusNode client) {
        for (String mode : MODES) {
            Blocking.await(client.keyspace(mode)
                            .putAll(
                                    IntStream.range(-LOADED, 0)
                                            .mapToObj(key -> Map.entry(bytes(key), value(key, 1)))
                                            .toList(),
                                    WriteOptions.defaults()))
                    .forEach(KeyResult::orElseThrow);
            IntStream.range(-LOADED, 0).forEach(key -> acks.add(new Ack(mode, key, 1, System.currentTimeMillis())));
        }
    }

    void round(AnnulusNode client) {
        int key = rounds.incrementAndGet();
        try {
            for (String mode : MODES) {
                Keyspace keyspace = client.keyspace(mode);
                WriteOptions options = mode.equals("causal") ? WriteOptions.overwriting() : WriteOptions.defaults();
                await(mode, key, 1, keyspace.put(bytes(key), value(key, 1)));
                await(mode, key, 2, keyspace.put(bytes(key), value(key, 2), options));
                if (isDoomed(key)) {
                    await(mode, key, DELETED, keyspace.delete(bytes(key), options));
                }
            }
            await(
                    COUNTER,
                    key,
                    1,
                    client.keyspace("default")
                            .counter(bytes(COUNTER + key % 50))
                            .increment(1));
            await(SET, key, 1, client.keyspace("default").set(bytes(SET)).add(bytes(key)));
        } catch (AnnulusException e) {
            System.out.println("A write of round " + key + " was not acknowledged: " + e.getMessage());
        }
    }

    /** @return the number of checked writes of each kind */
    Map<String, Long> check(AnnulusNode client, long beforeMillis) {
        List<Ack> owed =
                acks.stream().filter(ack -> ack.millis() < beforeMillis).toList();
        MODES.forEach(mode -> checkValues(
                client.keyspace(mode),
                owed.stream().filter(ack -> ack.kind().equals(mode)).toList()));
        Keyspace crdts = client.keyspace("default");
        Set<ByteBuffer> elements = Blocking.await(crdts.set(bytes(SET)).get()).stream()
                .map(ByteBuffer::wrap)
                .collect(Collectors.toSet());
        owed.stream()
                .filter(ack -> ack.kind().equals(SET))
                .forEach(ack ->
                        BackupProof.require(elements.contains(ByteBuffer.wrap(bytes(ack.key()))), "lost " + ack));
        owed.stream()
                .filter(ack -> ack.kind().equals(COUNTER))
                .collect(Collectors.groupingBy(ack -> ack.key() % 50, Collectors.counting()))
                .forEach((counter, least) -> {
                    long count = Blocking.await(
                            crdts.counter(bytes(COUNTER + counter)).get());
                    long most = IntStream.rangeClosed(1, rounds.get())
                            .filter(key -> key % 50 == counter)
                            .count();
                    BackupProof.require(
                            count >= least && count <= most,
                            "counter " + counter + " is " + count + ", not " + least + " to " + most);
                });
        Map<String, Long> checked =
                owed.stream().collect(Collectors.groupingBy(Ack::kind, TreeMap::new, Collectors.counting()));
        BackupProof.require(checked.getOrDefault(SET, 0L) >= 50, "too few writes: " + checked);
        return checked;
    }

    private static void checkValues(Keyspace keyspace, List<Ack> all) {
        // The last write of a key supersedes the others.
        List<Ack> owed = List.copyOf(all.stream()
                .collect(Collectors.toMap(Ack::key, ack -> ack, (earlier, later) -> later))
                .values());
        List<KeyResult<ReadResult>> reads = Blocking.await(
                keyspace.getAll(owed.stream().map(ack -> bytes(ack.key())).toList(), ReadOptions.defaults()));
        for (int i = 0; i < owed.size(); i++) {
            Ack ack = owed.get(i);
            List<byte[]> values = reads.get(i).orElseThrow().values();
            boolean isRight = values.isEmpty()
                    ? isDoomed(ack.key())
                    : values.stream().allMatch(found -> IntStream.range(ack.step(), DELETED)
                            .anyMatch(step -> Arrays.equals(found, value(ack.key(), step))));
            BackupProof.require(isRight, "lost " + ack);
        }
    }

    private void await(String kind, int key, int step, CompletionStage<WriteResult> write) {
        Blocking.await(write);
        acks.add(new Ack(kind, key, step, System.currentTimeMillis()));
    }

    private static boolean isDoomed(int key) {
        return key > 0 && key % 4 == 0;
    }

    private static byte[] value(int key, int step) {
        return bytes((key + " " + step + " ").repeat(64));
    }

    private static byte[] bytes(Object text) {
        return text.toString().getBytes(StandardCharsets.UTF_8);
    }
}
