package io.annulus.itests.karaf.reference;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The committed pages say what the code says. With {@code -Dannulus.docs.write=true}, as {@code docs/write} has it, they are written anew. */
class ReferencePagesTest {

    private static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();

    private static FeatureFile features;

    @BeforeAll
    static void readCode() throws IOException {
        features = new FeatureFile(ROOT.resolve("features/src/main/feature/feature.xml"));
    }

    @Test
    void configurationIsAsDeclared() throws IOException {
        check("configuration.md", new ConfigurationPage(features.texts()).text());
    }

    @Test
    void commandsAreThoseOfTheBundles() throws IOException {
        check("commands.md", new CommandPage(CommandPage.kvCommands(), features.texts()).text());
    }

    private static void check(String name, String text) throws IOException {
        Path page = ROOT.resolve("docs").resolve(name);
        if (Boolean.getBoolean("annulus.docs.write")) {
            Files.writeString(page, text);
        }
        List<String> said = Files.exists(page) ? Files.readAllLines(page) : List.of();
        List<String> meant = text.lines().toList();
        for (int i = 0; i < Math.max(said.size(), meant.size()); i++) {
            assertEquals(
                    i < meant.size() ? meant.get(i) : "(end)",
                    i < said.size() ? said.get(i) : "(end)",
                    "docs/" + name + " differs from the code at line " + (i + 1) + "; regenerate it with docs/write");
        }
    }
}
