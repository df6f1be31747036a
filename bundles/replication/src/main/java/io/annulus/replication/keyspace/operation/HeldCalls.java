package io.annulus.replication.keyspace.operation;

import io.annulus.replication.node.context.InFlightOperation;
import io.annulus.replication.node.context.InFlightOperations;
import io.annulus.replication.node.context.NodeContext;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** The calls that wait for a keyspace to be served. They go on in the order in which they were made, and before any later one. Owned by the event loop. */
final class HeldCalls {

    private record Line(SortedMap<Long, Runnable> calls, InFlightOperation pause) {}

    private final NodeContext node;
    private final Map<String, Line> lines = new HashMap<>();

    HeldCalls(NodeContext node) {
        this.node = node;
    }

    /**
     * Takes a call over if it must wait, or if others wait. It is then run again, perhaps before this returns.
     *
     * @param number rises with the order of the calls
     */
    boolean takes(String keyspace, long number, long leftNanos, Runnable call) {
        boolean isServed = node.keyspaces().find(keyspace).isPresent();
        if (isServed ? !lines.containsKey(keyspace) : !node.inFlight().mayAwaitKeyspace(keyspace, leftNanos)) {
            return false;
        }
        lines.computeIfAbsent(keyspace, this::newLine).calls().put(number, call);
        if (isServed) {
            release(keyspace);
        }
        return true;
    }

    private Line newLine(String keyspace) {
        Runnable release = () -> release(keyspace);
        return new Line(new TreeMap<>(), node.inFlight().delay(InFlightOperations.HELD_MILLIS, release, release));
    }

    private void release(String keyspace) {
        Line line = lines.remove(keyspace);
        node.inFlight().ended(line.pause());
        line.calls().values().forEach(Runnable::run);
    }
}
