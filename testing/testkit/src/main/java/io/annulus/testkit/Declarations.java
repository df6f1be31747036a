package io.annulus.testkit;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import io.annulus.support.config.ConfigFile;
import io.annulus.support.config.keys.Schemas;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Reads the Annulus configurations that a bundle declares for the OSGi Configurator (Compendium, chapter 150), and skips all others. */
final class Declarations {

    private static final JsonFactory JSON =
            JsonFactory.builder().enable(JsonReadFeature.ALLOW_JAVA_COMMENTS).build();

    private Declarations() {}

    static boolean isJson(Path file) {
        return file.toString().endsWith(".json");
    }

    /** Those of a bundle's unpacked contents, which may have none. */
    static List<ConfigFile> ofBundle(Path contents) {
        if (!Files.isDirectory(contents)) {
            throw new IllegalArgumentException("The project's classes are not in " + contents.toAbsolutePath()
                    + ". Run the test in the project's directory, or pass its annulus.json to withFiles.");
        }
        Path directory = contents.resolve("OSGI-INF/configurator");
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(Declarations::isJson)
                    .sorted()
                    .flatMap(file -> read(file).stream())
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot list the declarations in " + directory + ": " + e, e);
        }
    }

    static List<ConfigFile> read(Path file) {
        try (JsonParser json = JSON.createParser(file.toFile())) {
            List<ConfigFile> declared = new ArrayList<>();
            requireObject(json.nextToken(), file + " is");
            for (String pid = json.nextFieldName(); pid != null; pid = json.nextFieldName()) {
                JsonToken value = json.nextToken();
                if (pid.startsWith("annulus.")) {
                    requireObject(value, file + ": " + pid + " is");
                    declared.add(new ConfigFile(fileName(pid, file), entries(json, file), List.of()));
                } else {
                    json.skipChildren();
                }
            }
            return declared;
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException(file + " is not valid JSON: " + e.getMessage(), e);
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read the declarations in " + file + ": " + e, e);
        }
    }

    private static void requireObject(JsonToken token, String subject) {
        if (token != JsonToken.START_OBJECT) {
            throw new IllegalArgumentException(subject + " not a JSON object.");
        }
    }

    /** The name of the {@code .cfg} file that has the same effect. */
    private static String fileName(String pid, Path file) {
        String name = pid.replaceFirst("~", "-");
        if (name.equals(pid)
                && Schemas.of(pid).filter(schema -> schema.isFactory()).isPresent()) {
            throw new IllegalArgumentException(
                    file + ": " + pid + " has no effect in Karaf. Write " + pid.replaceFirst("-", "~") + ".");
        }
        return name + ConfigFile.SUFFIX;
    }

    /** A key may end with a type, as in {@code copies:Integer}. One that starts with a colon is for the Configurator itself. */
    private static Map<String, ConfigFile.Entry> entries(JsonParser json, Path file) throws IOException {
        Map<String, ConfigFile.Entry> entries = new LinkedHashMap<>();
        for (String key = json.nextFieldName(); key != null; key = json.nextFieldName()) {
            if (!json.nextToken().isScalarValue()) {
                throw new IllegalArgumentException(file + ": " + key + " is not a string, a number or a boolean.");
            }
            if (!key.startsWith(":")) {
                String value = json.getText();
                int line = json.currentLocation().getLineNr();
                entries.put(
                        key.split(":")[0], new ConfigFile.Entry(line, List.of(), List.of(), value, value, List.of()));
            }
        }
        return entries;
    }
}
