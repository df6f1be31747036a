package io.annulus.itests.karaf;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.annulus.rig.process.CommandResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The arguments and the input that {@code bin/setenv} leaves for Karaf's client when there is no terminal. */
class ClientScriptIT {

    private static final Path BIN = Path.of(System.getProperty("annulus.root"), "karaf-assembly/target/assembly/bin");
    private static final String CLIENT = ". \"$DIRNAME/setenv\"; printf '[%s]' \"$@\"; cat";

    @TempDir
    private Path directory;

    @Test
    void commandBecomesABatchWithoutExpansion() throws Exception {
        String command = "kv:put k '$HOME `id` \\n * \"'\nEND\nkv:get k";
        assertEquals("[-b]" + command + " \n", received(command));
    }

    @Test
    void optionsKeepTheirValues() throws Exception {
        assertEquals(
                "[-b][-u][a b][-v][-p][-b]kv:get -r 2 k \n",
                received("-u", "a b", "-v", "kv:get", "-p", "-b", "--", "-r", "2", "k"));
    }

    @Test
    void fileBecomesABatch() throws Exception {
        assertEquals("[-b][-f][commands]input", received("-f", "commands"));
    }

    @Test
    void batchAndInteractiveSessionKeepTheirInput() throws Exception {
        assertEquals("[-b]input", received("-b"));
        assertEquals("[-b]input", received("-b", "ignored"));
        assertEquals("[-a][8102]input", received("-a", "8102"));
    }

    private String received(String... arguments) throws Exception {
        ProcessBuilder client = new ProcessBuilder("sh", "-c", CLIENT, "client")
                .redirectInput(
                        Files.writeString(directory.resolve("input"), "input").toFile());
        client.command().addAll(List.of(arguments));
        client.environment().put("DIRNAME", BIN.toString());
        client.environment().put("KARAF_SCRIPT", "client");
        return CommandResult.of(client, directory.resolve("output"), Duration.ofMinutes(1))
                .text();
    }
}
