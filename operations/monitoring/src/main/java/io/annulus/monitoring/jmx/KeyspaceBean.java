package io.annulus.monitoring.jmx;

import io.annulus.api.Annulus;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.Latencies;
import io.annulus.api.OperationFigures;
import io.annulus.monitoring.metrics.Words;
import io.annulus.spi.health.Quorums;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/** A keyspace of the node, by its name. */
public record KeyspaceBean(Annulus annulus, String name) implements KeyspaceMXBean {

    private KeyspaceSettings settings() {
        return annulus.keyspaces().stream()
                .filter(settings -> settings.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("The node no longer serves keyspace " + name + "."));
    }

    @Override
    public String getName() {
        return name;
    }

    @Override
    public String getMode() {
        return Words.of(settings().mode());
    }

    @Override
    public int getCopies() {
        return settings().copies();
    }

    @Override
    public int getReads() {
        return settings().reads();
    }

    @Override
    public int getWrites() {
        return settings().writes();
    }

    @Override
    public String getDurability() {
        return Words.of(settings().durability());
    }

    @Override
    public double getWithoutQuorum() {
        return Quorums.failing(annulus).applyAsDouble(settings());
    }

    @Override
    public Map<String, Map<String, Long>> getOperations() {
        return byOperation(figures -> {
            Latencies times = figures.succeeded();
            return Map.of(
                    "succeeded", times.count(),
                    "failed", figures.failed().count(),
                    "halfMicros", times.percentile(0.5),
                    "p99Micros", times.percentile(0.99),
                    "longestMicros", times.percentile(1));
        });
    }

    @Override
    public Map<String, Map<String, Long>> getFailures() {
        return byOperation(OperationFigures::failures);
    }

    private Map<String, Map<String, Long>> byOperation(Function<OperationFigures, Map<String, Long>> numbers) {
        Map<String, Map<String, Long>> all = new TreeMap<>();
        annulus.operations().stream()
                .filter(figures -> figures.keyspace().equals(name))
                .forEach(figures -> all.put(Words.of(figures.operation()), numbers.apply(figures)));
        return all;
    }
}
