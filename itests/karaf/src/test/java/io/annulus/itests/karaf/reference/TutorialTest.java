package io.annulus.itests.karaf.reference;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The tutorial's bundle and its tests compile exactly as printed. */
class TutorialTest {

    private static final Pattern FILE = Pattern.compile("(?s)`src/\\w+/java/(\\S+)\\.java`.*?```java\n(.*?)```");

    @Test
    void eachFileCompilesIntoThePackageOfItsPath(@TempDir Path folder) throws IOException {
        List<String> arguments = new ArrayList<>(List.of("-proc:none", "-d", folder.toString()));
        List<String> classes = new ArrayList<>();
        Matcher file = FILE.matcher(Files.readString(Path.of("../../docs/first-bundle.md")));
        while (file.find()) {
            Path source = folder.resolve(Path.of(file.group(1) + ".java").getFileName());
            arguments.add(Files.writeString(source, file.group(2)).toString());
            classes.add(file.group(1) + ".class");
        }
        ByteArrayOutputStream messages = new ByteArrayOutputStream();

        int status =
                ToolProvider.getSystemJavaCompiler().run(null, messages, messages, arguments.toArray(String[]::new));

        assertEquals(0, status, messages.toString(UTF_8));
        assertEquals(
                List.of("Greetings.class", "GreetingsTest.class", "GreetingsIT.class"),
                classes.stream()
                        .map(folder::resolve)
                        .filter(Files::exists)
                        .map(path -> path.getFileName().toString())
                        .toList());
    }
}
