package io.annulus.spi.metadata;

import io.annulus.api.cluster.NodeId;
import io.annulus.api.ring.Ring;
import io.annulus.spi.metadata.MetadataKey.Family;
import io.annulus.spi.ring.AgreedValues;
import io.annulus.spi.ring.Movement;
import java.util.List;
import java.util.Optional;

/** The nodes that have declared themselves disposable. No other node is ever removed without an operator. Immutable. */
public record Disposables(AgreedValues agreed) {

    private static final Family<Long, Declared> KEY = MetadataKey.family(
            "disposable/STORE_ID",
            TextCodec.HEX,
            TextCodec.words(
                    in -> new Declared(new NodeId(in.next()), in.nextInt()),
                    it -> List.of(it.node.name(), it.graceSeconds)));

    private record Declared(NodeId node, int graceSeconds) {}

    /** One node on one data directory. */
    public record Entry(NodeId node, long storeId, int graceSeconds) {}

    public List<Entry> all() {
        return KEY.ids(agreed).stream().flatMap(id -> find(id).stream()).toList();
    }

    public Optional<Entry> find(long storeId) {
        return KEY.get(agreed, storeId).map(it -> new Entry(it.node, storeId, it.graceSeconds));
    }

    public boolean include(long storeId) {
        return KEY.isIn(agreed, storeId);
    }

    /** Whether the running job takes the arcs of one that is stopping, and so has only seconds. */
    public static boolean awaitJobOf(Ring ring) {
        Disposables disposables = new Disposables(AgreedValues.of(ring));
        return Movement.of(ring).isPresent()
                && ring.members().stream()
                        .filter(member -> disposables.include(member.storeId()) && !ring.isDead(member))
                        .anyMatch(member ->
                                ring.targetMembers().stream().noneMatch(next -> next.storeId() == member.storeId()));
    }

    public AgreedValues with(Entry entry) {
        return KEY.with(agreed, entry.storeId, new Declared(entry.node, entry.graceSeconds));
    }

    public AgreedValues without(long storeId) {
        return KEY.without(agreed, storeId);
    }
}
