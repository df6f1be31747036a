package io.annulus.isolation.contents;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;

/** Adds the {@link Contents} of an artifact to its CycloneDX SBOM, in place. A second run changes nothing. */
public final class Sbom {

    private Sbom() {}

    /** Takes the artifact and the JSON file that the CycloneDX Maven plugin wrote for it. */
    public static void main(String[] arguments) throws IOException {
        if (arguments.length != 2) {
            throw new IllegalArgumentException("Usage: Sbom ARTIFACT SBOM_FILE");
        }
        ObjectMapper json = new ObjectMapper();
        File file = new File(arguments[1]);
        JsonNode sbom = json.readTree(file);
        JsonNode subject = sbom.requiredAt("/metadata/component");
        ArrayNode dependsOn = entry(
                        sbom.withArrayProperty("dependencies"),
                        "ref",
                        subject.required("bom-ref").asText())
                .withArrayProperty("dependsOn");
        for (Library library : Contents.of(Path.of(arguments[0]))) {
            if (library.name().equals(subject.required("name").asText())) {
                continue;
            }
            describe(entry(sbom.withArrayProperty("components"), "bom-ref", library.purl()), library);
            if (dependsOn.valueStream().noneMatch(ref -> ref.asText().equals(library.purl()))) {
                dependsOn.add(library.purl());
            }
        }
        json.writerWithDefaultPrettyPrinter().writeValue(file, sbom);
    }

    private static void describe(ObjectNode component, Library library) {
        component
                .put("type", "library")
                .put("group", library.group())
                .put("name", library.name())
                .put("version", library.version())
                .put("scope", "required")
                .put("purl", library.purl());
        component.putArray("licenses").addObject().put("expression", library.license());
        entry(component.withArrayProperty("properties"), "name", "annulus:bundled")
                .put("value", "true");
    }

    /** Finds the object with that value, or adds it. */
    private static ObjectNode entry(ArrayNode array, String key, String value) {
        return array.valueStream()
                .filter(entry -> entry.path(key).asText().equals(value))
                .map(ObjectNode.class::cast)
                .findFirst()
                .orElseGet(() -> array.addObject().put(key, value));
    }
}
