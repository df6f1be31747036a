package io.annulus.itests.soak.check;

import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The trend of one resource in one process. Its life is cut into quarters, of which the first is warm-up. Each other quarter counts with its
 * lowest sample, because memtables, logs and garbage rise and fall. A resource keeps growing if it rises twice by more than its known
 * growth plus half of its noise, and in all by more than its known growth plus twice its noise.
 *
 * @param lows the lowest samples of the last three quarters
 */
public record Growth(Resource resource, List<Sample> lows, double noise) {
    private static final int MIN_SAMPLES = 8;

    /** The trends of every process that has at least eight samples. */
    public static List<Growth> of(List<Sample> samples) {
        return byProcess(samples).stream()
                .filter(life -> life.size() >= MIN_SAMPLES)
                .flatMap(life -> Stream.of(Resource.values()).map(resource -> of(resource, life)))
                .toList();
    }

    public static Collection<List<Sample>> byProcess(List<Sample> samples) {
        return samples.stream()
                .collect(Collectors.groupingBy(
                        sample -> sample.node() + sample.pid(), LinkedHashMap::new, Collectors.toList()))
                .values();
    }

    private static Growth of(Resource resource, List<Sample> life) {
        List<Sample> lows = IntStream.range(1, 4)
                .mapToObj(quarter -> life.subList(life.size() * quarter / 4, life.size() * (quarter + 1) / 4))
                .map(quarter -> Collections.min(quarter, Comparator.comparingDouble(sample -> sample.of(resource))))
                .toList();
        return new Growth(
                resource,
                lows,
                resource.noise(life.get(life.size() / 4).millis() - life.get(0).millis()));
    }

    public String node() {
        return lows.get(0).node();
    }

    public boolean keepsGrowing() {
        return unexplained(0, 1) > noise / 2 && unexplained(1, 2) > noise / 2 && unexplained(0, 2) > 2 * noise;
    }

    private double unexplained(int from, int to) {
        return lows.get(to).of(resource)
                - lows.get(from).of(resource)
                - resource.knownGrowth(lows.get(from), lows.get(to));
    }

    @Override
    public String toString() {
        String values = lows.stream()
                .map(low -> String.format(Locale.ROOT, "%.1f at %s", low.of(resource), Elapsed.time(low.millis())))
                .collect(Collectors.joining(", "));
        return String.format(
                Locale.ROOT,
                "%s: %s; allowed are %.1f of known growth and %.1f of noise",
                resource.label(),
                values,
                resource.knownGrowth(lows.get(0), lows.get(2)),
                2 * noise);
    }
}
