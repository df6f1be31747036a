package io.annulus.itests.general;

import io.annulus.api.Annulus;
import io.annulus.support.config.keys.KeyspaceKeys;
import io.annulus.testkit.wiring.SimulatedAnnulus;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Gives the clients' last-write-wins and linearizable keyspaces a greatest TTL, may raise it, and once in a run lets their keys die. Rings that are upgraded
 * have it only in a keyspace without clients, because none below feature level 4 could store it.
 */
final class GreatestTtls implements Procedure {

    private static final String SETTING = KeyspaceKeys.MAX_TTL_MILLIS.key();
    private static final String UNUSED = "limited";

    /** So long after the greatest TTL, the cutoff passes a key within its next step of 15 s. */
    private static final long DEAD_MILLIS = 90_000;

    private final Stage stage;
    private final Clients clients;
    private final NodeWork nodes;
    private final Weather weather;
    private boolean hasWaited;

    GreatestTtls(Stage stage, Clients clients, NodeWork nodes, Weather weather) {
        this.nodes = nodes;
        this.stage = stage;
        this.clients = clients;
        this.weather = weather;
    }

    /** The first value, which stays the default TTL; 0 for none. */
    static long millisOf(Plan plan, Space space) {
        return plan.has(Ingredient.GREATEST_TTL) && !plan.has(Ingredient.UPGRADE) && !space.isCausal()
                ? 20_000 + Math.floorMod(plan.seed(), 3) * 10_000L
                : 0;
    }

    /**
     * The value after a raise, under which values outlast the clients' rest. A link forbids a raise, and a keyspace that is defined again with the first value
     * would refuse the later exports and backups.
     */
    static long highestMillisOf(Plan plan, Space space) {
        boolean isRaised = Math.floorMod(plan.seed(), 4) != 0
                && Stream.of(Ingredient.REGIONS, Ingredient.IMPORT, Ingredient.ROUND_TRIP, Ingredient.BACKUPS)
                        .noneMatch(plan::has);
        return millisOf(plan, space) * (isRaised ? 20 : 1);
    }

    /** The clients come back while the cutoff passes their keys, or just after it. Whatever is away, cut or paused stays so meanwhile. */
    @Override
    public boolean step(Region region) {
        long ttlMillis = millisOf(stage.plan, Space.LATEST);
        if (ttlMillis == 0 || hasWaited) {
            return setUnused(stage, region);
        }
        hasWaited = true;
        clients.wake();
        Stream.of(Space.LATEST, Space.DECIDED)
                .filter(space -> highestMillisOf(stage.plan, space) > ttlMillis)
                .forEach(space -> raise(region, space));
        clients.wake();
        stage.pause(1_000, 2_500);
        if (!stage.oneIn(4)) {
            weather.calm();
        }
        stage.note("OPERATOR waits for the keys to die");
        clients.rest();
        stage.pause(ttlMillis + DEAD_MILLIS, ttlMillis + DEAD_MILLIS + 25_000);
        clients.wake();
        return true;
    }

    /** The other nodes keep the lower value in their files until they restart. */
    private void raise(Region region, Space space) {
        String millis = Long.toString(highestMillisOf(stage.plan, space));
        String what = "OPERATOR raises " + SETTING + " of " + space + " by ";
        nodes.editLater(region, space.setting(SETTING), millis);
        region.desk().ifPresent(desk -> {
            Annulus annulus = desk.annulus().orElseThrow();
            switch (stage.random.nextInt(3)) {
                case 0 ->
                    stage.command(
                            what + "a command", () -> annulus.changeKeyspace(space.keyspace, Map.of(SETTING, millis)));
                case 1 ->
                    stage.command(
                            what + "a creation",
                            () -> annulus.createKeyspace(space.keyspace, region.settings.of(space)));
                default -> {
                    stage.note(what + "a file");
                    nodes.restart(region, List.of(desk));
                }
            }
        });
    }

    /** Returns whether all members have confirmed a new value. */
    static boolean setUnused(Stage stage, Region region) {
        String millis = stage.anyOf(List.of("1000", "3600000"));
        Optional<SimulatedAnnulus> desk = region.desk();
        desk.flatMap(SimulatedAnnulus::annulus)
                .ifPresent(annulus -> stage.command(
                        "an application creates " + UNUSED,
                        () -> annulus.createKeyspace(UNUSED, Map.of("mode", Space.LATEST.mode))));
        boolean isSet = desk.flatMap(SimulatedAnnulus::annulus)
                .flatMap(annulus -> stage.command(
                        "OPERATOR sets " + SETTING + " of " + UNUSED + " in " + region,
                        () -> annulus.changeKeyspace(UNUSED, Map.of(SETTING, millis))))
                .filter(Set::isEmpty)
                .isPresent();
        desk.filter(any -> isSet).flatMap(node -> node.keyspace(UNUSED)).ifPresent(keyspace -> {
            String inForce = keyspace.records().configuration().get(SETTING);
            if (!inForce.equals(millis)) {
                stage.violation("tuning", SETTING + " was set to " + millis + ", and a node uses " + inForce);
            }
        });
        return isSet;
    }
}
