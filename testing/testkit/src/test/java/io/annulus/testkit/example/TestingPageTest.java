package io.annulus.testkit.example;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The page on testing quotes fields and methods of tests that the build runs. */
class TestingPageTest {

    private static final Path ROOT = Path.of("../..");
    private static final Pattern QUOTE = Pattern.compile("<!-- file: (\\S+) -->\n```java\n(.*?)```\n", Pattern.DOTALL);

    @Test
    void quotedMembersAreInTheirFiles() throws IOException {
        Matcher quote = QUOTE.matcher(Files.readString(ROOT.resolve("docs/TESTING.md")));
        List<String> quoted = new ArrayList<>();
        while (quote.find()) {
            Path file = ROOT.resolve(quote.group(1));
            quoted.add(file.getFileName().toString());
            String source = Files.readString(file);
            for (String member : quote.group(2).split("\n\n")) {
                assertTrue(source.contains(member.indent(4)), () -> file + " lacks this quote:\n" + member);
            }
        }
        assertEquals(List.of("ShoppingCartTest.java", "ThreeNodesIT.java"), quoted);
    }
}
