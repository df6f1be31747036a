package io.annulus.itests.scenario.plain;

import static io.annulus.rig.sim.TestData.bytes;

import io.annulus.api.ReadResult;
import io.annulus.rig.sim.SimulatedRing;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/** A ring with a default keyspace, and a client that makes one default call at a time. */
record PlainRing(SimulatedRing nodes) {

    static PlainRing of(int size, long seed) {
        return new PlainRing(SimulatedRing.of(size).seed(seed).start());
    }

    List<Integer> owners(String key) {
        return nodes.owners(bytes(key));
    }

    void put(int node, String key, String value) {
        nodes.await(nodes.keyspace(node).put(bytes(key), bytes(value)));
    }

    void delete(int node, String key) {
        nodes.await(nodes.keyspace(node).delete(bytes(key)));
    }

    ReadResult read(int node, String key) {
        return nodes.await(nodes.keyspace(node).get(bytes(key)));
    }

    Optional<String> get(int node, String key) {
        return read(node, key).value().map(value -> new String(value, StandardCharsets.UTF_8));
    }

    /** Kills nodes, and waits until the others have marked them down. */
    void kill(List<Integer> some) {
        some.forEach(i -> nodes.node(i).kill());
        nodes.seconds(10);
    }

    /** Returns as soon as all nodes see each other, which is before the hints are delivered. */
    void restart(List<Integer> some) {
        some.forEach(i -> nodes.node(i).restart());
        nodes.awaitAllUp();
    }

    /** Separates some nodes from the others, and waits until both sides have noticed. */
    void cutOff(List<Integer> side) {
        nodes.world.network().partition(nodes.machines(side), nodes.machines(nodes.except(side)));
        nodes.seconds(10);
    }

    /** Ends all cuts, and leaves time for hinted handoff. */
    void settle() {
        nodes.world.network().heal();
        nodes.seconds(60);
    }
}
