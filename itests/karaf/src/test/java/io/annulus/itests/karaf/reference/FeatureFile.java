package io.annulus.itests.karaf.reference;

import io.annulus.rig.artifact.Artifact;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import org.w3c.dom.Element;

/** The files of configuration that {@code feature.xml} has Karaf write. */
final class FeatureFile {

    private final Map<String, String> texts = new LinkedHashMap<>();

    FeatureFile(Path file) throws IOException {
        for (Element config : Artifact.elements(Artifact.parse(Files.readAllBytes(file)), "config")) {
            texts.put(config.getAttribute("name"), config.getTextContent());
        }
    }

    /** Name, without {@code .cfg}, and content of each file, in the order in which they stand there. */
    Map<String, String> texts() {
        return texts;
    }

    /** What the first lines of a file say of it. */
    static String introduction(String text) {
        StringBuilder introduction = new StringBuilder();
        for (String line : text.strip().lines().map(String::strip).toList()) {
            if (!line.startsWith("#")) {
                break;
            }
            introduction
                    .append(introduction.isEmpty() ? "" : " ")
                    .append(line.substring(1).strip());
        }
        return introduction.toString();
    }
}
