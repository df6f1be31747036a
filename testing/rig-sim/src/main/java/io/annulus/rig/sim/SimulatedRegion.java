package io.annulus.rig.sim;

import static io.annulus.rig.sim.TestData.bytes;

import io.annulus.api.ReadOptions;
import io.annulus.api.WriteOptions;
import io.annulus.api.WriteResult;
import io.annulus.api.region.LinkStatus;
import io.annulus.api.region.RegionLink;
import io.annulus.api.region.Regions;
import io.annulus.api.ring.Token;
import io.annulus.simulator.SimulatedNode;
import io.annulus.testkit.wiring.SimulatedLinks;
import java.time.Duration;
import java.util.Set;
import java.util.stream.Stream;

/** A ring among {@link SimulatedRegions}, which shares its keyspace. Its operator and clients use node 1. */
public final class SimulatedRegion extends SimulatedRing {

    SimulatedRegion(RingSetup setup) {
        super(setup, setup.machines());
    }

    public Regions service() {
        return at(1).regions().orElseThrow();
    }

    public RegionLink linkTo(SimulatedRing other) {
        return linkTo(other, 1);
    }

    /** A link whose gateways are so many of the other's first nodes. */
    public RegionLink linkTo(SimulatedRing other, int gateways) {
        Stream<SimulatedNode> first = other.all().limit(gateways).mapToObj(other::node);
        return RegionLink.to(other.name(), first.map(SimulatedLinks::gatewayOf).toList(), Set.of(keyspaceName()));
    }

    public void add(RegionLink link) {
        await(service().add(name(), link, false));
    }

    /** Adds a link and accepts old data from it. */
    public void accept(RegionLink link) {
        await(service().add(name(), link, true));
    }

    public void detach(SimulatedRegion other) {
        await(service().detach(other.name()));
    }

    public void catchUp(SimulatedRegion other) {
        await(service().catchUp(other.name(), Duration.ofSeconds(50)));
    }

    /** Why it does not catch up. */
    public String failToCatchUp(SimulatedRegion other) {
        return refusal(service().catchUp(other.name(), Duration.ofSeconds(12)));
    }

    public LinkStatus status(SimulatedRegion other) {
        return await(service().survey()).stream()
                .filter(status -> status.link().region().equals(other.name()))
                .findAny()
                .orElseThrow();
    }

    public WriteResult put(String key, String value) {
        return put(1, key, value, WriteOptions.defaults());
    }

    public Set<String> get(String key) {
        return Set.copyOf(read(1, bytes(key), ReadOptions.defaults()));
    }

    public void delete(String key) {
        await(keyspace(1).delete(bytes(key), WriteOptions.overwriting()));
    }

    /** Deletes a key, and waits until no node has its tombstone. */
    public void purge(String key) {
        delete(key);
        until("the purge", () -> hasPurged(key));
    }

    public boolean hasPurged(String key) {
        return all().allMatch(i -> node(i).disk().synced(keyspaceName(), Token.of(bytes(key)), bytes(key)).length == 0);
    }

    /**
     * Puts every disk back to its {@link #backUp}, and waits until the region knows its links again.
     *
     * @param isDeclared whether it is a restore of all nodes, or a rollback of the volumes that leaves no trace
     */
    public void restore(boolean isDeclared) {
        all().forEach(i -> node(i).crash());
        all().mapToObj(this::node).forEach(node -> {
            node.store().rollBack();
            if (isDeclared) {
                node.store().declareLatest();
            }
            node.restart();
        });
        until(() -> at(1).regions().isPresent()
                && !service().links().isEmpty()
                && annulus(1).status().membersUp() == nodes().size());
    }
}
