package io.annulus.simulator;

import java.util.Arrays;

/**
 * Events by time and then by order, in a heap of four branches whose keys lie side by side: a world of a thousand nodes has a timer
 * for each, and a look at each event on the way would miss the processor's caches.
 */
final class EventHeap {

    private static final int BRANCHES = 4;
    private static final int FIRST_CAPACITY = 64;

    private long[] nanos = new long[FIRST_CAPACITY];
    private long[] orders = new long[FIRST_CAPACITY];
    private Event[] events = new Event[FIRST_CAPACITY];
    private int size;

    boolean isEmpty() {
        return size == 0;
    }

    /** The first event; there must be one. */
    Event first() {
        return events[0];
    }

    /** Time of the first event; there must be one. */
    long firstNanos() {
        return nanos[0];
    }

    void add(Event event) {
        if (size == events.length) {
            nanos = Arrays.copyOf(nanos, 2 * size);
            orders = Arrays.copyOf(orders, 2 * size);
            events = Arrays.copyOf(events, 2 * size);
        }
        int place = size++;
        while (place > 0) {
            int parent = (place - 1) / BRANCHES;
            if (!isBefore(event.nanos, event.order, parent)) {
                break;
            }
            move(parent, place);
            place = parent;
        }
        put(event, place);
    }

    /** Takes the first event out. */
    Event remove() {
        Event first = events[0];
        Event last = events[--size];
        events[size] = null;
        if (size > 0) {
            sink(last);
        }
        return first;
    }

    private void sink(Event event) {
        int place = 0;
        for (int child = 1; child < size; child = BRANCHES * place + 1) {
            int least = leastOf(child, Math.min(child + BRANCHES, size));
            if (isBefore(event.nanos, event.order, least)) {
                break;
            }
            move(least, place);
            place = least;
        }
        put(event, place);
    }

    private int leastOf(int from, int end) {
        int least = from;
        for (int other = from + 1; other < end; other++) {
            if (isBefore(nanos[other], orders[other], least)) {
                least = other;
            }
        }
        return least;
    }

    private boolean isBefore(long time, long order, int place) {
        return time != nanos[place] ? time < nanos[place] : order < orders[place];
    }

    private void move(int from, int to) {
        nanos[to] = nanos[from];
        orders[to] = orders[from];
        events[to] = events[from];
    }

    private void put(Event event, int place) {
        nanos[place] = event.nanos;
        orders[place] = event.order;
        events[place] = event;
    }
}
