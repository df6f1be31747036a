package io.annulus.shell.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class TopCommandTest extends CommandFixture {

    private final TopCommand top = new TopCommand();

    @Test
    void elsewhereThanOnATerminalItShowsOneSpanOfTime() throws Exception {
        node.onPause = () -> node.reads += 40;
        top.interval = "2";
        top.run(node.node(), out);

        assertTrue(
                printed().startsWith("requests  7 running or waiting (current limit 4096), 0 rejected/s\n"), printed());
        assertTrue(printed().contains("disk      0 bytes/s to the commit log"), printed());
        assertTrue(printed().contains("default  | get       | 20.0  | 0.00 ms |"), printed());
        assertEquals(1, printed().split("requests", -1).length - 1);
    }

    @Test
    void aTerminalIsRedrawnUntilItIsInterrupted() throws Exception {
        node.columns = 80;
        node.looks = 3;
        top.run(node.node(), out);

        assertEquals(2, printed().split("requests  7", -1).length - 1);
        assertTrue(printed().contains("\u001b[H"), printed());
    }

    @Test
    void intervalTakesAUnit() throws Exception {
        top.interval = "2 MIN";
        top.json = true;
        top.run(node.node(), out);

        assertTrue(printed().startsWith("{\"seconds\":120.0,"), printed());
    }

    @Test
    void anImpossibleSpanIsRefused() {
        top.interval = "0";
        assertThrows(IllegalArgumentException.class, () -> top.run(node.node(), out));
    }
}
