package io.annulus.replication.schema;

import io.annulus.api.admin.Problem;
import io.annulus.api.ring.Ring;
import io.annulus.support.config.keys.KeyspaceKeys;
import java.util.List;
import java.util.Optional;

/** The problems of kind {@value #KIND}. Pure. */
public final class DefinitionProblems {

    static final String KIND = "definition";

    static final String WHEN_ALL_AGREE =
            "The change takes effect when all members are up and their files say the same.";

    static final Problem UNCONFIRMED_COPY = Problem.degraded(
            KIND,
            "Edited settings are not applied, because this node is the only member and runs on a copied data directory, and the ring may have grown"
                    + " since the copy. If it is the newest, stop the node, create the file 'latest' in the directory, and start it.");

    private DefinitionProblems() {}

    /**
     * Compares a file with the definition in use. A value that the file had before a command changed it is no problem.
     *
     * @param source the file or bundle; empty for the program
     */
    public static Optional<Problem> ofFile(
            Ring ring, String keyspace, String source, KeyspaceSchema file, Definition definition) {
        KeyspaceSchema inForce = definition.inForce(ring, keyspace);
        List<String> keys = file.differences(inForce).stream()
                .filter(file.differences(definition.filed())::contains)
                .toList();
        if (keys.isEmpty()) {
            return Optional.empty();
        }
        String outlook = WHEN_ALL_AGREE + " You can also use kv:keyspace-alter or kv:keyspace-set.";
        if (definition.isRaisedBy(file)) {
            outlook = TtlRaise.obstacle(ring, keyspace)
                    .map(why -> "It stays, because " + why + ".")
                    .orElse("maxTtlMillis rises when all members are up, and this node's time is confirmed.");
        } else if (keys.contains(KeyspaceKeys.MAX_TTL_MILLIS.key())) {
            outlook =
                    "maxTtlMillis is set, lowered or removed only when all members have the same file, and while the keyspace is empty and has"
                            + " no hints or links. Use a new keyspace, or export the data, run kv:truncate, and import it after the change.";
        }
        if (!file.mode().equals(inForce.mode())) {
            outlook =
                    "The mode of a keyspace with data cannot change; kv:keyspace-drop deletes the data. While the keyspace is empty, the"
                            + " mode changes when all members have the same file and no node stores hints.";
        }
        return Optional.of(notObeyed(
                source.isEmpty() ? "This node's configuration" : source,
                file.describe(keys) + " for keyspace '" + keyspace + "'",
                inForce.describe(keys),
                outlook));
    }

    static Problem notObeyed(String source, String configured, String inUse, String outlook) {
        return Problem.degraded(
                KIND,
                source + " sets " + configured + ", which is not applied. This node uses " + inUse + ". " + outlook
                        + " Otherwise restore the value in use.");
    }

    /** @param why a sentence with the cause and the fix */
    public static Problem notServed(String keyspace, String why) {
        return Problem.degraded(KIND, "This node does not serve keyspace '" + keyspace + "'. " + why);
    }
}
