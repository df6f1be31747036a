package io.annulus.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.Annulus;
import io.annulus.api.Keyspace;
import io.annulus.api.KeyspaceMode;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.ReadOptions;
import io.annulus.api.WriteOptions;
import io.annulus.api.cluster.Endpoint;
import io.annulus.api.message.Message;
import io.annulus.api.message.Verb;
import io.annulus.api.message.WriteRequest;
import io.annulus.api.runtime.Cancellable;
import io.annulus.api.runtime.Completion;
import io.annulus.api.runtime.MessageHandler;
import io.annulus.api.runtime.Messenger;
import io.annulus.api.storage.Table;
import io.annulus.api.storage.TableSpec;
import io.annulus.api.version.Dot;
import io.annulus.api.version.Stamp;
import io.annulus.replication.hint.HintStore;
import io.annulus.simulator.SimulatedNode;
import io.annulus.simulator.SimulatedWorld;
import io.annulus.testkit.wiring.Seams;
import io.annulus.testkit.wiring.SimulatedAnnulus;
import io.annulus.versioning.RecordVersioning;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** One key gets more blind puts while its owners are down than fit into one message. */
class LargeHintTest {

    private static final byte[] KEY = {1};
    private static final int PUTS = 24;
    private static final int VALUE_BYTES = 1_000_000;
    private static final WriteOptions SLOPPY = WriteOptions.acks(1).withSloppy(true);

    private final SimulatedWorld world = new SimulatedWorld(1);
    private SimulatedAnnulus owner;
    private SimulatedAnnulus standIn;

    @BeforeEach
    void stopTheOnlyOwner() {
        Seams limited = new Seams() {
            @Override
            public Messenger messenger(SimulatedNode node, Messenger real) {
                return new Limited(real);
            }
        };
        List<SimulatedAnnulus> nodes = world.addNodes(2).stream()
                .map(node ->
                        new SimulatedAnnulus(node, List.of(KeyspaceSettings.of("ks", KeyspaceMode.CAUSAL, 1)), limited))
                .toList();
        until(new Nodes(nodes, List.of("ks"))::areAllUp);
        boolean firstOwns = ended(annulus(nodes.get(0)).endpoints("ks", KEY, 5_000))
                .join()
                .get(0)
                .node()
                .equals(nodes.get(0).node().settings().node());
        owner = nodes.get(firstOwns ? 0 : 1);
        standIn = nodes.get(firstOwns ? 1 : 0);
        owner.node().stop();
        until(() -> annulus(standIn).status().membersUp() == 1);
    }

    @Test
    void putsBeyondTheLimitAreRefusedAndTheAcknowledgedOnesArrive() {
        List<CompletionStage<?>> puts = new ArrayList<>();
        for (int i = 0; i < PUTS; i++) {
            puts.add(keyspace(standIn).put(KEY, value(i), SLOPPY));
            // The second half is concurrent.
            if (i < PUTS / 2) {
                ended(puts.get(i));
            }
        }
        Set<Integer> acknowledged = IntStream.range(0, PUTS)
                .filter(i -> !ended(puts.get(i)).isCompletedExceptionally())
                .boxed()
                .collect(Collectors.toSet());

        assertEquals(Set.of(0, 1, 2, 3), acknowledged);
        assertEquals(acknowledged, valuesAfterHandoff());
    }

    @Test
    void concurrentPutsDoNotPassTheLimit() {
        List<CompletionStage<?>> puts = IntStream.range(0, PUTS)
                .<CompletionStage<?>>mapToObj(i -> keyspace(standIn).put(KEY, value(i), SLOPPY))
                .toList();

        assertEquals(
                4,
                puts.stream()
                        .filter(put -> !ended(put).isCompletedExceptionally())
                        .count());
        assertEquals(4, valuesAfterHandoff().size());
    }

    @Test
    void aHintThatAnOlderVersionLetGrowIsDeliveredInParts() {
        RecordVersioning versioning = new RecordVersioning();
        long timestamp = standIn.node().clock().millis() << 16;
        byte[] record = IntStream.range(0, PUTS)
                .mapToObj(i -> versioning.delta(
                        new byte[0], new Stamp(new Dot(7, i + 1), timestamp, 0), Optional.of(value(i))))
                .reduce(versioning::join)
                .orElseThrow();
        List<Object> stored = new ArrayList<>();
        standIn.node().run(() -> {
            Table table = standIn.node().storage().openTable(new TableSpec(HintStore.TABLE, versioning));
            new HintStore(
                            table,
                            standIn.node().storage().system(),
                            Long.MAX_VALUE,
                            0,
                            standIn.node().time())
                    .keep(
                            owner.node().settings().node(),
                            "ks",
                            KEY,
                            record,
                            Completion.of(stored::add, Assertions::fail));
        });
        until(() -> !stored.isEmpty());
        standIn.node().stop();
        standIn.node().restart();
        until(() -> standIn.annulus().isPresent()
                && annulus(standIn).status().hints().records() == 1);

        assertEquals(PUTS, valuesAfterHandoff().size());
    }

    private Set<Integer> valuesAfterHandoff() {
        owner.node().restart();
        until(() -> owner.keyspace("ks").isPresent()
                && annulus(standIn).status().hints().records() == 0);
        // A node that has restarted serves reads only after it has heard from the others.
        world.runFor(Duration.ofSeconds(10));
        return ended(keyspace(owner).get(KEY, ReadOptions.one())).join().values().stream()
                .map(value -> (int) value[0])
                .collect(Collectors.toSet());
    }

    private <T> CompletableFuture<T> ended(CompletionStage<T> stage) {
        CompletableFuture<T> end = new CompletableFuture<>();
        stage.whenComplete((result, failure) -> {
            if (failure == null) {
                end.complete(result);
            } else {
                end.completeExceptionally(failure);
            }
        });
        until(end::isDone);
        return end;
    }

    private void until(BooleanSupplier condition) {
        assertTrue(world.runUntil(condition, Duration.ofMinutes(1)));
    }

    private static byte[] value(int number) {
        byte[] value = new byte[VALUE_BYTES];
        value[0] = (byte) number;
        return value;
    }

    private static Annulus annulus(SimulatedAnnulus node) {
        return node.annulus().orElseThrow();
    }

    private static Keyspace keyspace(SimulatedAnnulus node) {
        return node.keyspace("ks").orElseThrow();
    }

    /** Refuses a record that no real commit log would take. */
    private record Limited(Messenger real) implements Messenger {

        @Override
        public boolean send(Endpoint to, Message message) {
            return !(message instanceof WriteRequest write && write.record().length > 15 << 20)
                    && real.send(to, message);
        }

        @Override
        public Cancellable listen(Set<Verb> verbs, MessageHandler handler) {
            return real.listen(verbs, handler);
        }

        @Override
        public Endpoint local() {
            return real.local();
        }
    }
}
