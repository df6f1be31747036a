package io.annulus.transport.frame;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class OutgoingQueueTest {

    private final ByteBudget shared = new ByteBudget(1_500);
    private final OutgoingQueue queue = new OutgoingQueue(3, 1_000, shared);

    @Test
    void numberBytesAndTheSharedBudgetAreBounds() {
        add(400, 0);
        add(600, 0);
        assertFalse(queue.hasRoom(1));
        OutgoingQueue other = new OutgoingQueue(3, 1_000, shared);
        assertTrue(other.hasRoom(500));
        assertFalse(other.hasRoom(501));
        queue.clear();
        assertEquals(0, shared.taken());
        add(1, 0);
        add(1, 0);
        add(1, 0);
        assertFalse(queue.hasRoom(1));
        assertThrows(IllegalStateException.class, () -> add(1, 0));
    }

    @Test
    void framesGoInTheirOrder() {
        Outgoing first = add(1, 0);
        Outgoing second = add(1, 0);
        assertSame(first, queue.next());
        queue.remove();
        assertSame(second, queue.next());
        queue.remove();
        assertTrue(queue.isEmpty());
    }

    @Test
    void whatHasExpiredMakesRoomWhereverItWaits() {
        add(10, 300);
        add(20, 100);
        add(40, 200);
        assertEquals(0, queue.expireFirst(299));
        assertEquals(2, queue.expire(299));
        assertEquals(10, shared.taken());
        assertEquals(1, queue.expireFirst(300));
        assertTrue(queue.isEmpty());
    }

    private Outgoing add(int size, long expiresNanos) {
        Outgoing outgoing = new Outgoing(new byte[size], 1, expiresNanos);
        queue.add(outgoing);
        return outgoing;
    }
}
