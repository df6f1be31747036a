package io.annulus.support.loop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import org.junit.jupiter.api.Test;

class MachineStateTest {

    private enum Door implements MachineState<Door> {
        OPEN,
        CLOSED;

        @Override
        public boolean mayBecome(Door next) {
            return this == OPEN;
        }
    }

    @Test
    void illegalChangeIsRejectedWithBothStates() {
        assertEquals(Door.CLOSED, Door.OPEN.to(Door.CLOSED));
        assertEquals(
                Door.class.getName() + " cannot change from CLOSED to OPEN.",
                assertThrows(IllegalStateException.class, () -> Door.CLOSED.to(Door.OPEN))
                        .getMessage());
    }
}
