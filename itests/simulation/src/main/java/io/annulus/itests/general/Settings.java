package io.annulus.itests.general;

import io.annulus.api.DiscardedWrite;
import io.annulus.api.type.MergeFunction;
import io.annulus.repair.RepairConfig;
import io.annulus.replication.TombstoneConfig;
import io.annulus.simulator.SimulatedNode;
import io.annulus.simulator.SimulatedRandom;
import io.annulus.spi.ring.FeatureLevel;
import io.annulus.support.config.Configuration;
import io.annulus.support.config.Values;
import io.annulus.support.config.keys.RepairKeys;
import io.annulus.testkit.wiring.Seams;
import io.annulus.testkit.wiring.Upkeep;
import io.annulus.testkit.wiring.Wiring;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The configuration files that the operator of a region maintains, and the version that its nodes run. */
final class Settings implements Seams {

    final int versionBound;

    /** The keys of the files, by their full names. */
    final Map<String, String> keys = new TreeMap<>();

    /** The nodes whose file says {@code join = auto}. */
    final Set<SimulatedNode> automatic = new HashSet<>();

    /** The keyspaces whose feed the operator has turned off or on. */
    final Set<Space> switchedFeeds = new HashSet<>();

    TombstoneConfig tombstones;
    boolean isUpgraded;

    private final Stage stage;
    private final RepairConfig repair;
    private final int readmitSeconds;

    Settings(Stage stage, int copies) {
        this.stage = stage;
        versionBound = stage.anyOf(List.of(1, 5));
        tombstones = stage.tombstones;
        isUpgraded = !stage.plan.has(Ingredient.UPGRADE);
        // Few absences outlast the default, so that a job would seldom end without a member.
        RepairConfig streaming =
                new SimulatedRandom(stage.plan.seed()).fork("patience").nextInt(2) == 0
                        ? RepairConfig.defaults()
                        : RepairConfig.of(Values.defaults(RepairKeys.FILE).with(RepairKeys.ABSENT_MILLIS, "2000"));
        // Without anti-entropy, an owner that missed a delete can hold up its purge.
        repair = stage.oneIn(stage.plan.has(Ingredient.PURGE) ? 8 : 16) ? streaming.comparingIn(30) : streaming;
        readmitSeconds = stage.oneIn(2) ? 2 : 0;
        for (Space space : stage.spaces) {
            keys.put(space.setting("mode"), space.mode);
            keys.put(space.setting("maxTtlMillis"), Long.toString(GreatestTtls.millisOf(stage.plan, space)));
            if (GreatestTtls.highestMillisOf(stage.plan, space) > GreatestTtls.millisOf(stage.plan, space)) {
                keys.put(space.setting("defaultTtlMillis"), Long.toString(GreatestTtls.millisOf(stage.plan, space)));
            }
            keys.put(space.setting("copies"), Integer.toString(copies));
            keys.put(space.setting("feed"), Boolean.toString(stage.plan.has(Ingredient.FEEDS)));
        }
        if (stage.spaces.contains(Space.BOUNDED)) {
            keys.put(Space.BOUNDED.setting("maxVersionsBehind"), Integer.toString(versionBound));
        }
        if (stage.spaces.contains(Space.MERGED)) {
            keys.put(Space.MERGED.setting("merge"), Union.NAME);
        }
        // An import needs room for the siblings that it brings.
        if (stage.plan.has(Ingredient.CONTENTION)
                && !stage.plan.has(Ingredient.IMPORT)
                && stage.random.fork("sibling limit").nextInt(2) == 0) {
            keys.put(Space.CAUSAL.setting("maxSiblings"), "2");
        }
        keys.put("max.feed.bytes", stage.oneIn(6) ? "1024" : "1GB");
        if (stage.oneIn(stage.plan.has(Ingredient.REGIONS) ? 4 : 16)) {
            // At the lower rate, the hints of one ballast take eight minutes.
            keys.put("hint.bytes.per.second", stage.plan.has(Ingredient.FILLING_DISKS) ? "16384" : "1024");
        }
        if (stage.plan.has(Ingredient.FULL_LOAD)
                && new SimulatedRandom(stage.plan.seed()).fork("queues").nextInt(2) == 0) {
            keys.put("max.in.flight", "8");
        }
        keys.put("sync.seconds", stage.oneIn(10) ? "20" : "0");
    }

    Wiring wiring(SimulatedNode node) {
        Map<String, String> own = new TreeMap<>(keys);
        own.put("join", automatic.contains(node) ? "auto" : "manual");
        boolean lacksFunction = new SimulatedRandom(stage.plan.seed())
                        .fork("merge function of " + node.settings().node())
                        .nextInt(4)
                == 0;
        return wiring(own, lacksFunction ? List.of() : List.of(new Union()));
    }

    Wiring wiring(Map<String, String> keys) {
        return wiring(keys, List.of(new Union()));
    }

    private Wiring wiring(Map<String, String> keys, List<MergeFunction> functions) {
        Configuration configuration = Configuration.EMPTY;
        for (Map.Entry<String, String> key : keys.entrySet()) {
            configuration = configuration.with(key.getKey(), key.getValue());
        }
        return new Wiring(configuration, functions, stage.ranks.areHeard() ? List.of(this::checkDiscarded) : List.of());
    }

    private void checkDiscarded(DiscardedWrite write) {
        if (write.keyspace().equals(Space.DECIDED.keyspace)) {
            stage.violation("discard", "keyspace " + write.keyspace() + " has discarded " + write.dot());
        }
        stage.spaces.stream()
                .filter(space -> space.isCausal() && space.keyspace.equals(write.keyspace()))
                .forEach(space -> stage.ranks.noteDiscarded(space, write));
    }

    Upkeep upkeep() {
        return new Upkeep(repair, tombstones, readmitSeconds);
    }

    /** The keys of one keyspace's file. */
    Map<String, String> of(Space space) {
        String prefix = space.setting("");
        return keys.entrySet().stream()
                .filter(key -> key.getKey().startsWith(prefix))
                .collect(Collectors.toMap(
                        key -> key.getKey().substring(prefix.length()),
                        Map.Entry::getValue,
                        (one, other) -> one,
                        TreeMap::new));
    }

    @Override
    public int featureLevel(SimulatedNode node, int real) {
        return isUpgraded ? real : FeatureLevel.FOURTH;
    }
}
