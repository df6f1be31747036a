package io.annulus.itests.general;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The events that may have changed keys without a call, each with its region, its keys and its time. */
final class Upsets {

    private record Upset(Excuse cause, Region region, Predicate<Key> keys, long tick) {}

    private record Loss(String node, Predicate<Key> keys, long tick) {}

    private final Stage stage;
    private final List<Upset> upsets = new ArrayList<>();
    private final List<Loss> losses = new ArrayList<>();
    private final List<Long> acceptanceTicks = new ArrayList<>();

    Upsets(Stage stage) {
        this.stage = stage;
    }

    void add(Excuse cause, Region region, Predicate<Key> keys) {
        upsets.add(new Upset(cause, region, keys, stage.tick()));
    }

    /** @param keys those whose records or hints the node may have lost */
    void addLoss(Region region, String node, Predicate<Key> keys) {
        losses.add(new Loss(node, keys, stage.tick()));
        add(Excuse.LOST_NODE, region, keys.and(Owners.in(region).keysOf(node)));
    }

    /** The operator has linked regions with {@code --accept-old-data}, and so accepted that keys whose tombstones were purged come back. */
    void acceptOldData() {
        acceptanceTicks.add(stage.tick());
    }

    boolean hasAcceptedOldData(long fromTick, long toTick) {
        return acceptanceTicks.stream().anyMatch(tick -> tick > fromTick && tick < toTick);
    }

    /** The causes that have touched a key after a tick. */
    Stream<Excuse> since(long tick, Region region, Key key) {
        return between(tick, Long.MAX_VALUE, region, key);
    }

    Stream<Excuse> between(long fromTick, long toTick, Region region, Key key) {
        return upsets.stream()
                .filter(upset -> upset.tick() > fromTick
                        && upset.tick() < toTick
                        && upset.region() == region
                        && upset.keys().test(key))
                .map(Upset::cause);
    }

    /** How many nodes of a region may have lost a key's records or hints between two ticks. */
    long lostNodes(long fromTick, long toTick, Region region, Key key) {
        return losses.stream()
                .filter(loss -> loss.tick() > fromTick
                        && loss.tick() < toTick
                        && loss.keys().test(key))
                .map(Loss::node)
                .filter(node -> node.startsWith(region.name))
                .distinct()
                .count();
    }

    boolean hasLost(String node, Key key, long sinceTick) {
        return losses.stream()
                .anyMatch(loss -> loss.tick() > sinceTick
                        && loss.node().equals(node)
                        && loss.keys().test(key));
    }

    boolean hasMet(Region region, Excuse cause) {
        return upsets.stream().anyMatch(upset -> upset.region() == region && upset.cause() == cause);
    }

    /** Tests only the keys of that cause, so the keys of another cause may be defined by it. */
    boolean hasMet(Region region, Excuse cause, Key key) {
        return upsets.stream()
                .filter(upset -> upset.region() == region && upset.cause() == cause)
                .anyMatch(upset -> upset.keys().test(key));
    }

    /** The first cause that has touched any key of a region after a tick. */
    Optional<Excuse> anySince(long tick, Region region) {
        return upsets.stream()
                .filter(upset -> upset.tick() > tick && upset.region() == region)
                .map(Upset::cause)
                .findFirst();
    }

    boolean isQuietSince(long tick) {
        return upsets.isEmpty() || upsets.get(upsets.size() - 1).tick() < tick;
    }

    /** Why a write that only one replica had may be gone. */
    Optional<Excuse> of(Write write) {
        return stage.reachOf(write.origin).stream()
                .flatMap(region -> since(write.start, region, write.key))
                .findFirst()
                .or(() -> Excuse.LOST_NODE.when(
                        write.nodes.stream().anyMatch(node -> hasLost(node.toString(), write.key, write.start))));
    }
}
