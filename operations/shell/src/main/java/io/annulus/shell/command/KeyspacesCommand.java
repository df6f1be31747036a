package io.annulus.shell.command;

import io.annulus.api.Annulus;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.ring.KeyspaceQuorum;
import io.annulus.api.ring.RingState;
import io.annulus.shell.Node;
import io.annulus.shell.Words;
import io.annulus.spi.map.MapDescription;
import io.annulus.support.json.JsonObject;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.lifecycle.Service;

/** {@code kv:keyspaces}. */
@Service
@Command(
        scope = "kv",
        name = "keyspaces",
        description =
                "Lists the keyspaces that this node serves, their settings, and the guarantee and types of those that are maps.")
public final class KeyspacesCommand extends ListAction {

    @Override
    protected void run(Node node, PrintStream out) throws Exception {
        List<KeyspaceSettings> keyspaces = node.annulus().keyspaces();
        Map<String, String> sources = node.annulus().keyspaceSources();
        RingState ring = node.annulus().ring();
        Annulus annulus = node.annulus();
        printList(
                out,
                keyspaces,
                settings -> {
                    Map<String, String> values = inForce(annulus, settings);
                    return fields(settings, Quorums.latest(ring, settings, List.of()))
                            .with("source", sources.get(settings.name()))
                            .with("maxTtlMillis", number(values, "maxTtlMillis"))
                            .with("defaultTtlMillis", number(values, "defaultTtlMillis"))
                            .with("merge", values.getOrDefault("merge", ""))
                            .with("feed", Boolean.parseBoolean(values.get("feed")))
                            .with("maxVersionsBehind", number(values, "maxVersionsBehind"))
                            .withIfPresent(
                                    "map", MapDescription.of(ring, settings).map(KeyspacesCommand::fields));
                },
                List.of(
                        "Name",
                        "Mode",
                        "N",
                        "R",
                        "W",
                        "Sloppy",
                        "Timeout",
                        "Max value",
                        "Max siblings",
                        "Durability",
                        "Compression",
                        "Source",
                        "Max TTL",
                        "Default TTL",
                        "Map"),
                settings -> row(
                        settings,
                        Quorums.latest(ring, settings, List.of()),
                        sources.get(settings.name()),
                        inForce(annulus, settings),
                        MapDescription.of(ring, settings)));
    }

    private static List<?> row(
            KeyspaceSettings settings,
            KeyspaceQuorum quorum,
            String source,
            Map<String, String> values,
            Optional<MapDescription> map) {
        return List.of(
                settings.name(),
                settings.mode().text(),
                quorum.copies(),
                quorum.reads(),
                quorum.writes(),
                settings.sloppy(),
                settings.timeoutMillis() + " ms",
                settings.maxValueBytes() + " bytes",
                settings.maxSiblings(),
                Words.of(settings.durability()),
                Words.of(settings.storage().compression()),
                source,
                ttl(number(values, "maxTtlMillis")),
                ttl(number(values, "defaultTtlMillis")),
                map.map(MapDescription::text).orElse("no"));
    }

    private static JsonObject fields(MapDescription map) {
        return new JsonObject()
                .with("guarantee", map.guarantee())
                .with("keyType", map.keyType())
                .with("valueType", map.valueType());
    }

    private static String ttl(long millis) {
        return millis == 0 ? "none" : millis + " ms";
    }

    private static long number(Map<String, String> values, String key) {
        return Long.parseLong(values.getOrDefault(key, "0"));
    }

    private static Map<String, String> inForce(Annulus annulus, KeyspaceSettings settings) {
        return annulus.keyspace(settings.name())
                .map(keyspace -> keyspace.records().configuration())
                .orElse(Map.of());
    }

    /** The keys are those of the configuration; N, R and W are what the ring says, where it says them. */
    static JsonObject fields(KeyspaceSettings settings, KeyspaceQuorum quorum) {
        return new JsonObject()
                .with("name", settings.name())
                .with("mode", settings.mode().text())
                .with("copies", quorum.copies())
                .with("reads", quorum.reads())
                .with("writes", quorum.writes())
                .with("sloppy", settings.sloppy())
                .with("timeoutMillis", settings.timeoutMillis())
                .with("maxValueBytes", settings.maxValueBytes())
                .with("maxSiblings", settings.maxSiblings())
                .with("durability", Words.of(settings.durability()))
                .with("compression", Words.of(settings.storage().compression()))
                .with("filterBits", settings.storage().filterBits())
                .with("tuning", settings.storage().tuning());
    }
}
