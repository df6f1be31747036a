package io.annulus.embedded;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a node logs about its settings when it starts. */
class StartLogTest {

    @TempDir
    Path directory;

    @Test
    void aClientLimitIsReportedAsIgnored() throws IOException {
        String log = logOf(LoneNode.config(directory)
                .with("annulus.client-default", "perSecond", "500")
                .with("annulus.client-default", "operations", "0"));

        assertTrue(log.contains("perSecond = '500' is ignored") && log.contains("max.in.flight"), log);
        assertFalse(log.contains("operations = "), log);
    }

    @Test
    void theStorageThreadsAreLogged() throws IOException {
        String log = logOf(LoneNode.config(directory).with("compaction.threads", "5"));

        assertTrue(log.matches("(?s).*read.threads = [0-9]+ and compaction.threads = 5.*"), log);
    }

    @Test
    void aPathForgesNoLineAndIsQuotedInTheAdvisedCommand() throws IOException {
        String log = logOf(LoneNode.config(directory.resolve("C #1\nforged \u001b[31m")));

        assertFalse(log.contains("\nforged") || log.contains("\u001b"), log);
        assertTrue(log.contains("java -jar '" + directory + "/C #1\\nforged \\u001b[31m/kv.jar' kv:status"), log);
    }

    private static String logOf(AnnulusConfig config) {
        PrintStream original = System.err;
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        System.setErr(new PrintStream(log, true, UTF_8));
        try {
            config.start().close();
        } finally {
            System.setErr(original);
        }
        return log.toString(UTF_8);
    }
}
