package io.annulus.itests.general;

import io.annulus.api.KeyspaceSettings;
import io.annulus.api.cluster.NodeId;
import io.annulus.api.ring.ReplicaSet;
import io.annulus.api.ring.Ring;
import io.annulus.api.ring.Token;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The owners of all keys at one moment, by every ring that a node of the region uses. */
record Owners(List<Ring> rings, List<KeyspaceSettings> keyspaces) {

    static Owners in(Region region) {
        return new Owners(
                region.serving().map(Region::ringOf).toList(),
                region.serving()
                        .flatMap(node -> node.annulus().orElseThrow().keyspaces().stream())
                        .distinct()
                        .toList());
    }

    /** The keys of which a node is a present or future owner. */
    Predicate<Key> keysOf(String node) {
        return keysWith(set -> set.isOwner(new NodeId(node)));
    }

    /** The keys that have no majority without some nodes. */
    Predicate<Key> keysThatNeed(Set<String> nodes) {
        return keysWith(set -> set.copies()
                        - nodes.stream().map(NodeId::new).filter(set::isOwner).count()
                < set.majority());
    }

    /** The keys that have no owner beside some nodes. */
    Predicate<Key> keysOnlyOf(Set<String> nodes) {
        return keysWith(
                set -> nodes.stream().map(NodeId::new).filter(set::isOwner).count() == set.copies());
    }

    /** Whether a node is an owner of a key and stays one. */
    boolean keeps(String node, Key key) {
        return !keysWith(set -> !set.isOwner(new NodeId(node))).test(key);
    }

    /** The owners of a keyspace that no node serves are unknown, so all its keys are included. */
    private Predicate<Key> keysWith(Predicate<ReplicaSet> condition) {
        Map<Key, Boolean> known = new HashMap<>();
        return key -> known.computeIfAbsent(key, same -> {
            List<ReplicaSet> sets = keyspaces.stream()
                    .filter(settings -> settings.name().equals(key.space().keyspace))
                    .flatMap(settings -> rings.stream().map(ring -> ring.replicas(Token.of(key.bytes()), settings)))
                    .flatMap(replicas -> Stream.concat(Stream.of(replicas.read()), replicas.write().stream()))
                    .toList();
            return sets.isEmpty() || sets.stream().anyMatch(condition);
        });
    }
}
