package io.annulus.itests.scenario.ring;

import static io.annulus.rig.sim.TestData.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.Annulus;
import io.annulus.api.Keyspace;
import io.annulus.api.KeyspaceMode;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.Lease;
import io.annulus.api.ReadOptions;
import io.annulus.api.WriteOptions;
import io.annulus.rig.sim.RingSetup;
import io.annulus.rig.sim.SimulatedDns;
import io.annulus.rig.sim.SimulatedRing;
import io.annulus.simulator.SimulatedLoop;
import io.annulus.simulator.SimulatedNode;
import io.annulus.spi.health.HealthVerdict;
import io.annulus.spi.ring.Movement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** An orchestrator that starts instances on empty disks and waits only for readiness, and an application that uses the ready ones. */
final class Deployment {

    static final String LOCKS = "locks";
    static final Duration LEASE = Duration.ofSeconds(4);

    final SimulatedDns dns = new SimulatedDns();
    final SimulatedRing ring;

    /** Those that the orchestrator has not told to stop, oldest first. */
    final List<Integer> instances = new ArrayList<>();

    final List<String> failures = new ArrayList<>();
    private final List<String> written = new ArrayList<>();
    private final List<String> violations = new ArrayList<>();
    private final Map<Lease, SimulatedLoop> leases = new LinkedHashMap<>();
    private long lastToken;
    private long calls;

    Deployment(RingSetup setup) {
        ring = setup.seams(dns).poll(Duration.ofMillis(200)).boot();
        instances.addAll(ring.founders());
    }

    static RingSetup lasting(int founders) {
        return SimulatedRing.of(founders)
                .keyspaces(
                        KeyspaceSettings.of(SimulatedRing.KEYSPACE, KeyspaceMode.CAUSAL, 3),
                        KeyspaceSettings.ofLinearizable(LOCKS, 3));
    }

    static RingSetup disposable() {
        return lasting(0).set("disposable.members", 3);
    }

    /** Disposable instances that are ready and in use. */
    static Deployment of(int size) {
        Deployment deployment = new Deployment(disposable());
        deployment.scaleTo(size);
        deployment.work();
        deployment.ring.seconds(2);
        return deployment;
    }

    /** No time passes. */
    int start() {
        return start(100);
    }

    int start(int weight) {
        ring.add(weight, Stream.of(SimulatedDns.SEED));
        instances.add(ring.nodes().size());
        return ring.nodes().size();
    }

    void kill(int i) {
        instances.remove(Integer.valueOf(i));
        ring.node(i).die();
    }

    /** Stops instances together, and requires that none needs its whole time. */
    void stop(List<Integer> some) {
        long start = ring.world.nanos();
        instances.removeAll(some);
        ring.machines(some)
                .forEach(node -> node.drain().thenRun(() -> {
                    node.stop();
                    node.die();
                }));
        ring.until("the stop of " + some, () -> ring.machines(some).stream().noneMatch(SimulatedNode::isRunning));
        assertTrue(ring.secondsSince(start) < 25, "The stop of " + some + " took " + ring.secondsSince(start) + " s.");
    }

    void scaleTo(int size) {
        while (instances.size() < size) {
            start();
        }
        stop(List.copyOf(instances.subList(0, instances.size() - size)));
        awaitReady();
    }

    void awaitReady() {
        assertTrue(
                ring.within(Duration.ofMinutes(2), () -> instances.stream().allMatch(this::isReady)),
                () -> ring.stores()
                        .map(store -> HealthVerdict.notReady(store) + " " + store.diagnose())
                        .toList()
                        .toString());
    }

    boolean isReady(int i) {
        return ring.at(i)
                .annulus()
                .map(HealthVerdict::notReady)
                .filter(List::isEmpty)
                .isPresent();
    }

    /** From now on, writes to both keyspaces and contends for a lease. */
    void work() {
        ring.world.after(Duration.ofMillis(310), this::work);
        String key = "key" + calls++;
        int i = instances.isEmpty() ? 0 : instances.get((int) (calls % instances.size()));
        if (i == 0 || !isReady(i)) {
            return;
        }
        SimulatedLoop life = ring.node(i).loop();
        Stream.of(
                        ring.keyspace(i)
                                .put(bytes(key), bytes(key), WriteOptions.defaults())
                                .thenCombine(
                                        locks(i).put(bytes(key), bytes(key), WriteOptions.defaults()),
                                        (one, other) -> written.add(key)),
                        locks(i).leases()
                                .acquire("work", key, LEASE, Duration.ZERO)
                                .thenAccept(lease -> lease.ifPresent(held -> hold(held, life))))
                .forEach(call -> call.whenComplete((result, failure) -> {
                    if (failure != null && instances.contains(i)) {
                        failures.add(key + " on node " + i + ": " + failure);
                    }
                }));
    }

    private void hold(Lease lease, SimulatedLoop life) {
        leases.entrySet()
                .removeIf(held -> !held.getValue().isRunning() || !held.getKey().isValid());
        if (!leases.isEmpty() || lease.token() <= lastToken) {
            violations.add(
                    "token " + lease.token() + " after " + lastToken + ", with " + leases.size() + " other holders");
        }
        lastToken = lease.token();
        leases.put(lease, life);
        life.execute(() -> life.schedule(1_000_000_000L, lease::release));
    }

    Keyspace locks(int i) {
        return ring.at(i).keyspace(LOCKS).orElseThrow();
    }

    /** Returns the keys that have been acknowledged, and no longer requires them. */
    List<String> acceptLoss() {
        List<String> lost = List.copyOf(written);
        written.clear();
        return lost;
    }

    /** Leases are granted, never twice; all writes are there; and no problem remains but the size of a small deployment. */
    void assertIntact() {
        long token = lastToken;
        ring.until("a write and a lease", () -> lastToken > token && !written.isEmpty());
        int i = instances.get(0);
        for (String key : List.copyOf(written)) {
            assertEquals(key, ring.get(i, key));
            assertTrue(
                    ring.await(locks(i).get(bytes(key), ReadOptions.defaults()))
                            .value()
                            .isPresent(),
                    key);
        }
        assertEquals(List.of(), violations);
        assertTrue(
                ring.within(
                        Duration.ofMinutes(1),
                        () -> ring.stores()
                                .allMatch(store -> store.diagnose().stream()
                                        .allMatch(problem -> instances.size() < 3
                                                && problem.message()
                                                        .contains("fewer members than disposable.members")))),
                () -> ring.stores().map(Annulus::diagnose).toList().toString());
    }

    void awaitOwners(int count) {
        ring.until(
                count + " owners",
                () -> instances.stream()
                        .map(ring::ring)
                        .allMatch(used -> Movement.of(used).isEmpty() && used.owningMembers() == count));
    }
}
