package io.annulus.replication.schema;

import io.annulus.replication.node.context.NodeContext;
import io.annulus.spi.ring.AgreedValues;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The definitions in this node's ring, each parsed once. Owned by the event loop. */
public final class KnownDefinitions {

    private final NodeContext node;
    private final SortedMap<String, Definition> parsed = new TreeMap<>();
    private AgreedValues read = AgreedValues.NONE;

    public KnownDefinitions(NodeContext node) {
        this.node = node;
    }

    /** By keyspace; valid until the ring changes. */
    public SortedMap<String, Definition> all() {
        if (node.ring().agreed() != read) {
            AgreedValues before = read;
            read = node.ring().agreed();
            Definition.KEY.refresh(parsed, before, read);
        }
        return Collections.unmodifiableSortedMap(parsed);
    }

    public Optional<Definition> of(String keyspace) {
        return Optional.ofNullable(all().get(keyspace));
    }
}
