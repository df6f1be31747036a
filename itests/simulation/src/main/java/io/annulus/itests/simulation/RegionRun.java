package io.annulus.itests.simulation;

import io.annulus.api.region.LinkStatus;
import io.annulus.spi.region.RegionRequest;
import io.annulus.testkit.wiring.Seams;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** One run of linked regions, and its check. As a program, it prints the rows of {@code benchmarks/regions} for a first seed and a number of seeds. */
public final class RegionRun {
    private static final Duration FAULTS = Duration.ofSeconds(25);

    /** Long enough for a purge. */
    private static final Duration CALM = Duration.ofSeconds(14);

    private static final String SYNCED = " after a full sync";
    private static final int MOST_BUG_SEEDS = 200;

    /** @param purged the tombstones that the running nodes have purged since their start */
    record Result(List<String> violations, int writes, long purged) {}

    private RegionRun() {}

    public static void main(String[] arguments) {
        long first = Long.parseLong(arguments[0]);
        AtomicLong ended = new AtomicLong();
        List<Result> results = LongStream.range(first, first + Long.parseLong(arguments[1]))
                .parallel()
                .mapToObj(seed -> reporting(seed, ended))
                .toList();
        long failed = results.stream()
                .filter(result -> !result.violations().isEmpty())
                .count();
        System.out.printf(
                Locale.ROOT,
                "| Simulated: %,d seeds of two and three regions with cuts, crashes, ring changes and purge | all converge; no write lost or resurrected; counters exact"
                        + " | %d seeds failed; %,d acknowledged writes, %,d purged tombstones%s |%n",
                results.size(),
                failed,
                results.stream().mapToLong(Result::writes).sum(),
                results.stream().mapToLong(Result::purged).sum(),
                failed == 0 ? "" : " **missed**");
        for (RegionBug bug : RegionBug.values()) {
            OptionalLong seed = bug.firstSeed(MOST_BUG_SEEDS);
            System.out.println("| Simulated: planted bug " + bug + " | found | "
                    + (seed.isPresent() ? "found by seed " + seed.getAsLong() : "not found **missed**") + " |");
        }
    }

    /**
     * The short age limit of handovers can leave a failed write in one region until the next full sync. A seed with no other violation must
     * therefore pass without that limit.
     */
    static Result of(long seed, Seams seams) {
        Result result = run(seed, RegionWorld.HANDOVER_AGE.under(seams));
        return !result.violations().isEmpty()
                        && result.violations().stream()
                                .allMatch(violation -> violation.startsWith("diverged") && !violation.endsWith(SYNCED))
                ? run(seed, seams)
                : result;
    }

    /** The links must bring the regions together by themselves. Only then a full sync is requested, to uncover what a purge has missed. */
    private static Result run(long seed, Seams seams) {
        Set<String> violations = new LinkedHashSet<>();
        AtomicBoolean isRead = new AtomicBoolean();
        RegionWorld linked = new RegionWorld(
                seed,
                seams.under(new TappedLinks((node, region, request, client) ->
                        echoes(region, request).filter(any -> !isRead.get()).forEach(violations::add))));
        RegionClients clients = new RegionClients(linked);
        clients.start();
        linked.world.runFor(Duration.ofMillis(linked.random.nextInt(2) * 3_000L));
        linked.link();
        linked.runFaults(FAULTS);
        linked.world.runFor(CALM);
        List<LinkStatus> behind = linked.awaitInSync();
        if (linked.correctClocks(behind)) {
            behind = linked.awaitInSync();
        }
        behind.forEach(link -> violations.add("behind: " + link));
        isRead.set(true);
        violations.addAll(clients.check());
        linked.syncAll();
        linked.awaitInSync().forEach(link -> violations.add("behind: " + link));
        clients.check().forEach(violation -> violations.add(violation + SYNCED));
        return new Result(List.copyOf(violations), clients.writes(), linked.purged());
    }

    private static Stream<String> echoes(String region, RegionRequest request) {
        return request.items().stream()
                .filter(item -> request.kind() == RegionRequest.Kind.SHIP && item.hash() != 0)
                .map(item -> new String(item.key(), StandardCharsets.UTF_8))
                .filter(key -> key.startsWith(RegionClients.UNREAD) && !key.startsWith(RegionClients.UNREAD + region))
                .map(key -> "echoed: " + region + " has sent " + key + " from its backlog");
    }

    private static Result reporting(long seed, AtomicLong ended) {
        Result result;
        try {
            result = of(seed, Seams.NONE);
        } catch (RuntimeException e) {
            result = new Result(List.of("failed: " + e), 0, 0);
        }
        result.violations().stream()
                .limit(2)
                .forEach(violation -> System.err.println("Seed " + seed + ": " + violation));
        long count = ended.incrementAndGet();
        if (count % 500 == 0) {
            System.err.println(count + " seeds have run.");
        }
        return result;
    }
}
