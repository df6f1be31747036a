package io.annulus.shell.command;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.shell.CommandException;
import io.annulus.spi.health.LoopFault;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DoctorCommandTest extends CommandFixture {

    private final DoctorCommand doctor = new DoctorCommand();

    @Test
    void tellsWhatIsWrongAndFails() {
        String printed = examine();
        assertTrue(printed.startsWith("ERROR problems: another node uses the name node1\n    why: "), printed);
        assertTrue(printed.contains("WARNING members-down: n2 has been silent for 9 s\n"), printed);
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

    private String examine() {
        assertThrows(CommandException.class, () -> doctor.run(node.node(), out));
        return printed();
    }
}
