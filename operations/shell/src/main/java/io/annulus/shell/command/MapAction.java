package io.annulus.shell.command;

import io.annulus.api.Keyspace;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.ReadOptions;
import io.annulus.api.ReadResult;
import io.annulus.shell.Answers;
import io.annulus.shell.Bytes;
import io.annulus.shell.CommandException;
import io.annulus.shell.Node;
import io.annulus.shell.map.KeyForm;
import io.annulus.shell.map.MapEntries;
import io.annulus.spi.metadata.Definitions;
import io.annulus.spi.ring.AgreedValues;
import java.util.Arrays;
import java.util.Optional;
import org.apache.karaf.shell.api.action.Option;

/** A command that reads or shows keys, which may be those of a map. */
abstract class MapAction extends KeyspaceAction {

    @Option(
            name = "--map",
            description = "Map to use: one that kv:keyspaces lists, or else a named TypedMap in the keyspace."
                    + " With --keyspace, it is looked for only there.",
            valueToShowInHelp = "")
    String mapName;

    @Option(name = "--hex", description = "Read and print keys and values as hexadecimal digits.")
    boolean hex;

    private KeyForm keys;

    /** Finds the keyspace that the options name, and the form of its keys. */
    final Keyspace open(Node node) throws CommandException, InterruptedException {
        if (mapName != null && keyspaceName == null && isMap(node, mapName)) {
            keyspaceName = mapName;
        }
        Keyspace keyspace = node.keyspace(keyspaceName());
        Optional<MapEntries> map = KeyForm.mapOf(node.annulus(), keyspaceName());
        if (map.isPresent() && mapName != null && !mapName.equals(keyspaceName())) {
            throw new CommandException("Keyspace '" + keyspaceName() + "' is a map itself, so it has no map '" + mapName
                    + "'. Nothing was changed. Use only one of --keyspace and --map.");
        }
        keys = new KeyForm(map, Optional.ofNullable(mapName).filter(any -> map.isEmpty()), hex);
        return keyspace;
    }

    /** A node that is starting has no ring yet, which records the maps. A command waits for one only when it opens a keyspace. */
    private static boolean isMap(Node node, String name) throws CommandException, InterruptedException {
        if (node.annulus().keyspaces().isEmpty() || node.annulus().ring().ring().isEmpty()) {
            node.keyspace(DEFAULT_KEYSPACE);
        }
        return Definitions.MAP_TYPES.isIn(AgreedValues.of(node.annulus().ring()), name);
    }

    /** Only after {@link #open}. */
    final KeyForm keys() {
        return keys;
    }

    /** JSON that is stored exactly as it was typed is not rearranged, because a class may order its fields in its own way. */
    final byte[] storedKey(Keyspace keyspace, String typed) throws CommandException, InterruptedException {
        byte[] usual = keys.parse(typed);
        byte[] literal = Bytes.parse("key", typed, hex);
        boolean isRearranged = keys.map().isPresent() && literal.length > 0 && !Arrays.equals(usual, literal);
        return isRearranged && literal.length <= KeyspaceSettings.MAX_KEY_BYTES && exists(keyspace, literal)
                ? literal
                : usual;
    }

    private static boolean exists(Keyspace keyspace, byte[] key) throws CommandException, InterruptedException {
        return Answers.await(
                        keyspace.get(key, ReadOptions.defaults()),
                        keyspace.settings().timeoutMillis())
                instanceof ReadResult.Found;
    }
}
