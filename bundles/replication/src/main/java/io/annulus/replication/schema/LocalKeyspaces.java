package io.annulus.replication.schema;

import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Consumer;

/** What the agreement on definitions needs to know of this node's keyspaces. Event loop only. */
public interface LocalKeyspaces {

    /** What the node's files say, by keyspace. */
    SortedMap<String, KeyspaceSchema> configured();

    /** The terms that this node proposes for those of its keyspaces that the ring does not define. */
    SortedMap<String, KeyspaceSchema> undefined();

    /** The {@linkplain Definition#defaultsOf other settings} of a keyspace that is {@link #configured}. */
    Map<String, String> defaultsOf(String keyspace);

    /** The other settings that this node proposes for the definitions that have none. */
    SortedMap<String, Map<String, String>> missingDefaults();

    /** Whether this node serves a keyspace and has never had a file for it. */
    boolean isOfTheRing(String keyspace);

    /** The keyspaces that this data directory has ever held. */
    Set<String> stored();

    /** Whether the node should serve a keyspace and does not yet. */
    boolean isOpening(String keyspace);

    /** Answers false only if the node has no record of the keyspace and no hint, once the running appends have ended. */
    void mayHoldRecords(String keyspace, Consumer<Boolean> receiver);
}
