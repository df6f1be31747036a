package io.annulus.shell;

import io.annulus.api.Annulus;
import io.annulus.api.KeyspaceSettings;
import java.util.List;

/** What is said of a keyspace that is not there. */
public final class Keyspaces {

    private Keyspaces() {}

    /** The error for a name that the node has no keyspace of. */
    public static CommandException unknown(String name, Annulus annulus) {
        List<String> names =
                annulus.keyspaces().stream().map(KeyspaceSettings::name).toList();
        String existing = names.isEmpty()
                ? "This node has no keyspaces."
                : "Keyspaces: " + String.join(", ", names) + ". Select one with -k.";
        return new CommandException("There is no keyspace '" + name + "'. " + existing
                + " kv:keyspace-create adds a keyspace, and a map exists once a program has opened it.");
    }
}
