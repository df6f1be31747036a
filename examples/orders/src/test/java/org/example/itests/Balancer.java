package org.example.itests;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;

/** Sends console commands to the nodes in turn, as a load balancer sends requests. It never retries. */
final class Balancer {

    /** A node runs one command at a time, because a {@code Peer} is not thread-safe. */
    record Node(UnaryOperator<String> console) {
        synchronized String run(String command) {
            return console.apply(command).strip();
        }
    }

    private final List<Node> nodes;
    private final Set<Node> withdrawn = ConcurrentHashMap.newKeySet();
    private final AtomicInteger turn = new AtomicInteger();

    Balancer(List<Node> nodes) {
        this.nodes = nodes;
    }

    String run(String command) {
        while (true) {
            Node node = nodes.get(turn.getAndIncrement() % nodes.size());
            if (withdrawn.contains(node)) {
                continue;
            }
            synchronized (node) {
                if (!withdrawn.contains(node)) { // It may have been withdrawn while this request waited.
                    return node.run(command);
                }
            }
        }
    }

    /** Returns when the node's last request has ended. */
    void withdraw(Node node) {
        synchronized (node) {
            withdrawn.add(node);
        }
    }

    void admit(Node node) {
        withdrawn.remove(node);
    }
}
