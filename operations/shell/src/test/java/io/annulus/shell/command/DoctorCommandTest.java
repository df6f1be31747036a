package io.annulus.shell.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.net.PeerTraffic;
import io.annulus.shell.CommandException;
import io.annulus.spi.health.LoopFault;
import io.annulus.spi.region.MessageFormat;
import io.annulus.spi.runtime.Network;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DoctorCommandTest extends CommandFixture {

    private final DoctorCommand doctor = new DoctorCommand();

    @Test
    void tellsWhatIsWrongAndFails() {
        String printed = examine();
        assertTrue(printed.startsWith("ERROR problems: another node uses the name node1\n    why: "), printed);
        assertTrue(printed.contains("WARNING members-down: n2 is down.\n"), printed);
        assertTrue(printed.contains("checks; errors: 1,"), printed);
    }

    /** The node does not start then, so this is when it is asked for. */
    @Test
    void aKeyFileThatCannotBeReadIsAFaultLikeOthers() {
        node.keys.problem = "line 2 of annulus.key is no key; copy the file from a node that has it right";
        String printed = examine();
        assertTrue(printed.contains("ERROR key-file: line 2 of annulus.key is no key"), printed);
        assertTrue(printed.contains("checks; errors: 2,"), printed);
    }

    @Test
    void scriptsGetOneLine() {
        doctor.json = true;
        String printed = examine();
        assertTrue(printed.startsWith("[{\"check\":\"problems\",\"severity\":\"error\",\"evidence\":"), printed);
        assertTrue(printed.indexOf('\n') == printed.length() - 1, printed);
    }

    @Test
    void aNodeWhoseLoopIsDeadIsStillExamined() {
        node.storage.fault = Optional.of(new LoopFault(Long.MAX_VALUE, "the event loop has died"));
        assertTrue(examine().contains("checks; errors: 1,"));
    }

    @Test
    void earlierDropsDoNotMakeAPeerSlow() {
        node.network = new FullQueues();
        assertFalse(examine().contains("slow-peers"));
    }

    @Test
    void aSlowPeerIsListedOnceWithItsTrafficClassesAndTheSetting() {
        FullQueues queues = new FullQueues();
        node.network = queues;
        node.onPause = () -> queues.drops += 3;
        String printed = examine();
        assertEquals(
                List.of(
                        "WARNING slow-peers: 127.0.0.3:7800: the request queue holds 2.0 KiB and has just dropped 3 messages;"
                                + " the bulk queue holds 4.0 KiB and has just dropped 6 messages"),
                printed.lines().filter(line -> line.contains("slow-peers")).toList());
        assertTrue(printed.contains("peer.queue.bytes"), printed);
    }

    private static final class FullQueues implements Network {
        @Override
        public MessageFormat newFormat() {
            throw new UnsupportedOperationException();
        }

        private long drops = 40;

        @Override
        public Map<String, Long> counters() {
            return Map.of();
        }

        @Override
        public List<PeerTraffic> peers() {
            return List.of(
                    new PeerTraffic(FakeNode.THIRD.endpoint(), "request", 9, 9, 9, 9, 2048, drops, 250),
                    new PeerTraffic(FakeNode.THIRD.endpoint(), "bulk", 9, 9, 9, 9, 4096, 2 * drops, 250));
        }

        @Override
        public String clusterName() {
            return "annulus";
        }
    }

    private String examine() {
        assertThrows(CommandException.class, () -> doctor.run(node.node(), out));
        return printed();
    }
}
