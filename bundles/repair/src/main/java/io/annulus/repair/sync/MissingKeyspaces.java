package io.annulus.repair.sync;

import io.annulus.api.admin.Problem;
import io.annulus.api.ring.KeyspaceQuorum;
import io.annulus.repair.RepairEnvironment;
import io.annulus.spi.ring.RingKeyspaces;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** Reports the keyspaces that this node does not serve although it must hand their records over. Owned by the event loop, except for {@link #problems}. */
public final class MissingKeyspaces {

    /** A keyspace that only opens or reopens is back sooner. */
    private static final long GRACE_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final RepairEnvironment environment;
    private final ServedKeyspaces served;
    private final Map<String, Long> sinceNanos = new TreeMap<>();

    /** Written on the event loop, read by health checks. */
    private volatile List<Problem> problems = List.of();

    public MissingKeyspaces(RepairEnvironment environment, ServedKeyspaces served) {
        this.environment = environment;
        this.served = served;
    }

    /** Called once a second. */
    public void look(Predicate<String> hasLeftovers) {
        List<String> names =
                served.missing().stream().map(KeyspaceQuorum::keyspace).toList();
        sinceNanos.keySet().retainAll(names);
        names.forEach(name -> sinceNanos.putIfAbsent(name, environment.now()));
        names.stream().filter(this::isOverdue).forEach(served::forgetIfEmpty);
        problems = names.stream()
                .filter(this::isOverdue)
                .filter(hasLeftovers)
                .map(MissingKeyspaces::problem)
                .toList();
    }

    public boolean isOverdue(String keyspace) {
        return environment.now() - sinceNanos.getOrDefault(keyspace, environment.now()) >= GRACE_NANOS;
    }

    public List<Problem> problems() {
        return problems;
    }

    private static Problem problem(String keyspace) {
        return Problem.degraded(
                "repair",
                "The clean-up of keyspace '" + keyspace + "' waits: " + RingKeyspaces.notServed(keyspace)
                        + ". If kv:keyspaces lists it on no node, run kv:keyspace-create, or kv:keyspace-drop if its data is no longer needed.");
    }
}
