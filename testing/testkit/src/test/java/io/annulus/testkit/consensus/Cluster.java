package io.annulus.testkit.consensus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.Keyspace;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.Lease;
import io.annulus.api.UnavailableException;
import io.annulus.api.admin.Problem;
import io.annulus.api.cluster.NodeId;
import io.annulus.api.repair.Repairs;
import io.annulus.api.ring.Ring;
import io.annulus.api.ring.RingChange;
import io.annulus.api.ring.RingMember;
import io.annulus.api.ring.Token;
import io.annulus.api.runtime.Completion;
import io.annulus.simulator.SimulatedNode;
import io.annulus.simulator.SimulatedWorld;
import io.annulus.testkit.wiring.Seams;
import io.annulus.testkit.wiring.SimulatedAnnulus;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;

/** A ring with one linearizable keyspace of N = 3, and an operator's steps. */
final class Cluster {
    static final String NAME = "agreed";
    static final KeyspaceSettings SETTINGS = KeyspaceSettings.ofLinearizable(NAME, 3);

    final SimulatedWorld world;
    final List<SimulatedAnnulus> members;

    /** The nodes outside the ring. */
    final List<SimulatedAnnulus> clients;

    Cluster(int members, int clients) {
        this(new SimulatedWorld(Long.getLong("annulus.seed", 1)), "n", members, clients, Seams.NONE);
    }

    Cluster(SimulatedWorld world, String prefix, int members, int clients, Seams seams) {
        this(world, prefix, members, clients, seams, List.of(SETTINGS));
    }

    Cluster(
            SimulatedWorld world,
            String prefix,
            int members,
            int clients,
            Seams seams,
            List<KeyspaceSettings> keyspaces) {
        this.world = world;
        List<SimulatedAnnulus> all = world.addRing(prefix, members, clients).stream()
                .map(node -> new SimulatedAnnulus(node, keyspaces, seams))
                .toList();
        this.members = all.subList(0, members);
        this.clients = all.subList(members, all.size());
        seconds(6);
    }

    static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }

    static Keyspace keys(SimulatedAnnulus at) {
        return at.keyspace(NAME).orElseThrow();
    }

    static Ring ring(SimulatedAnnulus at) {
        return at.annulus().orElseThrow().ring().ring().orElseThrow();
    }

    static NodeId id(SimulatedAnnulus node) {
        return node.node().settings().node();
    }

    static List<SimulatedNode> nodes(List<SimulatedAnnulus> some) {
        return some.stream().map(SimulatedAnnulus::node).toList();
    }

    static boolean hasProblem(SimulatedAnnulus at, String kind) {
        return at.annulus().orElseThrow().diagnose().stream().map(Problem::kind).anyMatch(kind::equals);
    }

    static RingChange replacingItself(SimulatedAnnulus node) {
        SimulatedNode self = node.node();
        return new RingChange.Replace(
                id(node),
                new RingMember(
                        id(node),
                        self.settings().endpoint(),
                        self.storage().identity().storeId(),
                        self.settings().rack(),
                        100));
    }

    List<SimulatedAnnulus> owners(String key) {
        var owners =
                ring(members.get(0)).replicas(Token.of(bytes(key)), SETTINGS).read();
        return members.stream().filter(node -> owners.isOwner(id(node))).toList();
    }

    List<SimulatedAnnulus> except(List<SimulatedAnnulus> some) {
        return members.stream().filter(node -> !some.contains(node)).toList();
    }

    Optional<Lease> acquire(SimulatedAnnulus at, String name, Duration duration, Duration wait) {
        return await(keys(at).leases().acquire(name, id(at).name(), duration, wait));
    }

    void commit(SimulatedAnnulus at, RingChange... changes) {
        for (RingChange change : changes) {
            await(at.topology().orElseThrow().add(change));
        }
        await(at.topology().orElseThrow().commit(true));
    }

    void settle(SimulatedAnnulus at) {
        until(() -> ring(at).movement().isEmpty());
        seconds(4);
        until(() -> ring(at).movement().isEmpty());
    }

    void backUp() {
        members.forEach(member -> member.node().stop());
        members.forEach(member -> member.node().store().backUp());
        members.forEach(member -> member.node().restart());
        seconds(4);
    }

    void restore(List<SimulatedAnnulus> some, boolean declaresLatest) {
        some.forEach(member -> member.node().stop());
        for (SimulatedNode node : nodes(some)) {
            assertTrue(node.store().restore());
            if (declaresLatest) {
                node.store().declareLatest();
            }
            node.restart();
        }
        seconds(3);
    }

    <T> T repairs(SimulatedAnnulus at, BiConsumer<Repairs, Completion<T>> call) {
        CompletableFuture<T> result = new CompletableFuture<>();
        at.node()
                .run(() -> call.accept(
                        at.repairs().orElseThrow(), Completion.of(result::complete, result::completeExceptionally)));
        return await(result);
    }

    void assertUnavailable(CompletionStage<?> stage, String text) {
        Throwable cause =
                assertThrows(CompletionException.class, () -> await(stage)).getCause();
        assertInstanceOf(UnavailableException.class, cause);
        assertTrue(cause.getMessage().contains(text), cause.getMessage());
    }

    void seconds(long seconds) {
        world.runFor(Duration.ofSeconds(seconds));
    }

    void until(BooleanSupplier condition) {
        assertTrue(world.runUntil(condition, Duration.ofMinutes(15)), "not within 15 minutes");
    }

    <T> T await(CompletionStage<T> stage) {
        CompletableFuture<T> future = stage.toCompletableFuture();
        until(future::isDone);
        return future.join();
    }
}
