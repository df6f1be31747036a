package io.annulus.itests.general;

import io.annulus.api.ReadOptions;
import io.annulus.api.ring.KeyspaceQuorum;
import io.annulus.api.ring.RingChange;
import io.annulus.spi.ring.Movement;
import io.annulus.spi.ring.RingKeyspaces;
import io.annulus.testkit.wiring.SimulatedAnnulus;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Takes the file of a keyspace away from some or all nodes, as when its bundle is not installed, and starts work on its data. The file comes back at
 * the end of the step, or when the operator next restarts the node, so that other steps meet the absence too. One node may also declare a further
 * keyspace for a moment, as in a rollout that fails. That file never comes back, and no job may wait for it.
 */
final class KeyspaceAbsences implements Procedure {

    private static final String ROLLED_OUT = "rolled";
    private static final Map<String, String> DECLARED = Map.of(
            "mode", "last-write-wins", "sloppy", "false", "maxValueBytes", "4096", "defaultTtlMillis", "3600000");

    private final Stage stage;
    private final Clients clients;
    private final NodeWork nodes;
    private final RingWork rings;
    private final Generations generations;
    private final Set<SimulatedAnnulus> lacking = new HashSet<>();

    KeyspaceAbsences(Stage stage, Clients clients, NodeWork nodes, RingWork rings, Weather weather) {
        this.stage = stage;
        this.clients = clients;
        this.nodes = nodes;
        this.rings = rings;
        generations = new Generations(stage);
    }

    @Override
    public boolean step(Region region) {
        Space space = stage.anyOf(stage.spaces);
        bringBackAndRead(region);
        // A ring from before definitions would forget a keyspace that has no file.
        if (!stage.plan.has(Ingredient.UPGRADE) && stage.oneIn(2)) {
            stage.oneOf(region.present()).ifPresent(node -> rollOutAndBack(region, node));
        }
        if (stage.oneIn(2)) {
            recreate(region, space);
            if (!stage.oneIn(3)) {
                keepOneCopy(region, space);
            }
            clients.wake();
            stage.pause(1_500, 2_500);
        }
        boolean isEverywhere = !stage.oneIn(3);
        List<SimulatedAnnulus> chosen =
                region.present().filter(any -> isEverywhere || stage.oneIn(2)).toList();
        chosen.forEach(node -> restartWithout(region, node, space));
        if (stage.oneIn(2)) {
            work(region, space);
            stage.pause(1_000, 4_000);
        }
        if (!stage.oneIn(4)) {
            rings.join(region);
            stage.pause(3_000, 6_000);
        }
        if (!stage.oneIn(3)) {
            bringBackAndRead(region);
        }
        return !chosen.isEmpty();
    }

    @Override
    public void tidyUp(Region region) {
        checkRolledOut(region);
        for (SimulatedAnnulus node : region.nodes) {
            if (node.node().isRunning() && region.absent.filter(node::equals).isEmpty() && lacking.remove(node)) {
                stage.note("OPERATOR restarts " + node.node() + " with all files");
                node.node().kill();
                nodes.start(region, node);
            }
        }
    }

    void restartWithout(Region region, SimulatedAnnulus node, Space space) {
        if (node.node().isRunning()) {
            stage.note("OPERATOR restarts " + node.node() + " without the file of " + space);
            lacking.add(node);
            node.node().kill();
            Map<String, String> all = new TreeMap<>(region.settings.keys);
            region.settings.keys.keySet().removeIf(key -> key.startsWith(space.setting("")));
            nodes.start(region, node);
            region.settings.keys.putAll(all);
            stage.poll(node::serves, Duration.ofSeconds(8));
        }
    }

    private void rollOutAndBack(Region region, SimulatedAnnulus node) {
        stage.note("OPERATOR restarts " + node.node() + " with the file of " + ROLLED_OUT + ", and then without it");
        Map<String, String> file = new TreeMap<>();
        DECLARED.forEach((key, value) -> file.put("annulus.keyspace-" + ROLLED_OUT + "/" + key, value));
        region.settings.keys.putAll(file);
        nodes.restart(region, List.of(node));
        region.settings.keys.keySet().removeAll(file.keySet());
        nodes.restart(region, List.of(node));
        checkRolledOut(region);
    }

    private void checkRolledOut(Region region) {
        region.serving()
                .filter(node -> RingKeyspaces.defines(Region.ringOf(node), ROLLED_OUT))
                .forEach(node -> {
                    Map<String, String> inForce = node.keyspace(ROLLED_OUT)
                            .map(keyspace -> keyspace.records().configuration())
                            .orElse(Map.of());
                    if (!inForce.entrySet().containsAll(DECLARED.entrySet())) {
                        stage.violation("tuning", DECLARED + " was declared, but " + node.node() + " uses " + inForce);
                    }
                });
    }

    /** With more replicas, those that stay would hide what a job in a small ring leaves behind. */
    private void keepOneCopy(Region region, Space space) {
        if (region.isRepaired() && region.writtenOff.isEmpty()) {
            region.lowestCopies = 1;
            RingChange change = new RingChange.Alter(new KeyspaceQuorum(space.keyspace, 1, 1, 1));
            region.desk()
                    .flatMap(SimulatedAnnulus::topology)
                    .ifPresent(topology -> stage.command(
                            region + " commits " + change,
                            () -> topology.discard()
                                    .thenCompose(any -> topology.add(change))
                                    .thenCompose(any -> topology.commit(false))));
            stage.poll(() -> region.ring().flatMap(Movement::of).isEmpty(), Duration.ofSeconds(6));
        }
    }

    private void work(Region region, Space space) {
        switch (stage.random.nextInt(6)) {
            case 0 -> rings.leave(region);
            case 1, 2 -> rings.alter(region);
            case 3 -> region.desk().ifPresent(this::repair);
            case 4 -> generations.truncate(region, space);
            default -> recreate(region, space);
        }
    }

    private void repair(SimulatedAnnulus node) {
        stage.note("OPERATOR repairs " + node.node());
        node.node().loop().execute(() -> node.repairs().ifPresent(repairs -> repairs.compare(true)));
    }

    private void recreate(Region region, Space space) {
        if (!nodes.hasWrongMode(region, space)) {
            generations.dropAndReuse(region, space);
        }
    }

    /** The final read would miss data that a job has left behind, because it asks all owners, after the handover. */
    private void bringBackAndRead(Region region) {
        if (region.nodes.stream().noneMatch(lacking::contains)) {
            return;
        }
        tidyUp(region);
        for (int round = 0; round < 3; round++) {
            stage.pause(300, 600);
            stage.ledger
                    .keys()
                    .forEach(key -> Call.at(stage, region, key.space())
                            .ifPresent(call -> Reads.read(
                                    call, "a read after an absence", key, ReadOptions.defaults(), seen -> {})));
        }
    }
}
