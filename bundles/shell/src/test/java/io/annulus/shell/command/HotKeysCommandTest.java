package io.annulus.shell.command;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class HotKeysCommandTest {

    private final HotKeysCommand command = new HotKeysCommand();

    @Test
    void jsonHasTheReadsAndWritesOfEachKey() throws Exception {
        command.json = true;
        command.time = "1m";
        assertEquals("[{\"keyspace\":\"default\",\"key\":\"a\",\"reads\":7,\"writes\":60000}]", printed());
    }

    @Test
    void rowsShowKeysInHexadecimal() throws Exception {
        command.noFormat = true;
        command.hex = true;
        assertEquals("default\t61\t7\t5000", printed());
    }

    private String printed() throws Exception {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        command.run(new FakeNode(FakeKeyspace.holding()).node(), new PrintStream(bytes, true, StandardCharsets.UTF_8));
        return bytes.toString(StandardCharsets.UTF_8).strip();
    }
}
