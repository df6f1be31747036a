package io.annulus.support.config.generate;

import io.annulus.support.config.Schema;
import io.annulus.support.config.Setting;
import io.annulus.support.config.keys.NodeKeys;
import io.annulus.support.config.keys.Schemas;
import io.annulus.support.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** Writes the metadata from which IDEs complete the properties of the Spring Boot starter. Every setting is a string, so that values can have units. */
public final class SpringMetadata {
    private SpringMetadata() {}

    /** Arguments: the file with the metadata of the starter's own properties, and the output directory. */
    public static void main(String[] arguments) throws IOException {
        StringBuilder settings = new StringBuilder();
        for (Schema schema : Schemas.OF_A_NODE) {
            if (schema.isFactory()) {
                append(
                        settings,
                        Map.of(
                                "name",
                                schema.pid(),
                                "type",
                                "java.util.Map<java.lang.String,java.lang.String>",
                                "description",
                                "NAME.KEY, with one of these keys: " + String.join(", ", schema.keys()) + "."));
            }
            schema.settings().forEach(setting -> append(settings, describe(schema, setting)));
        }
        StringBuilder json = new StringBuilder(Files.readString(Path.of(arguments[0])));
        json.insert(json.indexOf("[") + 1, settings);
        Path folder = Files.createDirectories(Path.of(arguments[1], "META-INF"));
        Files.writeString(folder.resolve("spring-configuration-metadata.json"), json);
    }

    /** The format has no wildcards, so a factory's settings are listed for the instance {@code default}. */
    private static Map<String, String> describe(Schema schema, Setting<?> setting) {
        String key = setting.key().replace('.', '-').replaceAll("[A-Z]", "-$0").toLowerCase(Locale.ROOT);
        boolean isDirectory = setting == NodeKeys.DATA_DIRECTORY;
        return Map.of(
                "name",
                schema.pid() + (schema.isFactory() ? ".default." : ".") + key,
                "type",
                "java.lang.String",
                "defaultValue",
                isDirectory ? "annulus-data" : setting.defaultText(),
                "description",
                isDirectory ? "Path of the node's data." : setting.help());
    }

    private static void append(StringBuilder json, Map<String, String> property) {
        json.append('\n').append(Json.of(new TreeMap<>(property))).append(',');
    }
}
