package io.annulus.resp;

import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;

/** The counters of a server. Any thread. */
final class Statistics {
    final AtomicLong connections = new AtomicLong();
    final AtomicLong refused = new AtomicLong();
    final AtomicLong evicted = new AtomicLong();
    final AtomicLong commands = new AtomicLong();
    final AtomicLong errors = new AtomicLong();
    final AtomicLong failedLogins = new AtomicLong();
    final AtomicLong resolvedReads = new AtomicLong();

    Map<String, Long> with(Budget budget) {
        return new TreeMap<>(Map.of(
                "resp.connections", connections.get(),
                "resp.connections.refused", refused.get(),
                "resp.connections.evicted", evicted.get(),
                "resp.buffer.bytes", budget.used(),
                "resp.commands", commands.get(),
                "resp.errors", errors.get(),
                "resp.logins.failed", failedLogins.get(),
                "resp.siblings.resolved", resolvedReads.get()));
    }
}
