package io.annulus.monitoring;

import io.annulus.api.Annulus;
import io.annulus.api.NodeStatus;
import io.annulus.api.admin.Problem;
import io.annulus.api.cluster.MemberView;
import io.annulus.api.ring.Ring;
import io.annulus.api.storage.StorageStatus;
import io.annulus.monitoring.metrics.Words;
import io.annulus.spi.ring.Movement;
import io.annulus.spi.storage.Job;
import io.annulus.spi.storage.QuarantinedRange;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** What events tell of, in each look at a node. It remembers the last one as far as a look alone does not say all. One thread. */
final class Facts {

    /** So many looks without a refused operation end an overload. */
    private static final int CALM_LOOKS = 10;

    private final ProblemIds problems = new ProblemIds();
    private final int lastingLooks;
    private Map<Long, Integer> looksByProblem = Map.of();
    private Map<String, Long> damaged = Map.of();
    private long refused = -1;
    private int looksSinceRefusal = CALM_LOOKS;

    /** @param lastingLooks how often a problem must have been seen before, to be a fact */
    Facts(int lastingLooks) {
        this.lastingLooks = lastingLooks;
    }

    /** The facts of a node that has started, by names that stay. */
    Map<String, Fact> of(Annulus annulus, StatusSample sight) {
        Map<String, Fact> facts = new LinkedHashMap<>();
        NodeStatus node = annulus.status();
        String standing = Words.of(annulus.ring().standing());
        facts.put("standing", Fact.named("node/standing", "the ring state", standing, Map.of("standing", standing)));
        ring(annulus, facts);
        for (MemberView view : annulus.members()) {
            String name = view.member().node().name();
            String status = Words.of(view.status());
            facts.put(
                    "member " + name,
                    Fact.named("member/" + status, name, status, Map.of("member", name, "status", status))
                            .endingWith("member/gone", name + " is no longer a member"));
        }
        storage(node.storage(), facts);
        clock(sight.pulse(), facts);
        damage(sight.damage(), facts);
        sight.work().stream().filter(Facts::isTold).forEach(job -> facts.put("job " + job.number(), job(job)));
        load(node.load().refused(), facts);
        problems(annulus.diagnose(), facts);
        return facts;
    }

    private void problems(List<Problem> current, Map<String, Fact> facts) {
        Map<Long, Integer> before = looksByProblem;
        looksByProblem = new HashMap<>();
        problems.of(current).forEach((id, problem) -> {
            int looks = before.getOrDefault(id, 0);
            looksByProblem.put(id, Math.min(lastingLooks, looks + 1));
            if (looks == lastingLooks || problem.impact() == Problem.Impact.NEEDS_RESTART) {
                facts.put("problem " + id, problem(id, problem));
            }
        });
    }

    private static Fact problem(long id, Problem problem) {
        Map<String, Object> details = Map.of(
                "problem", problem.message(), "id", id, "kind", problem.kind(), "impact", Words.of(problem.impact()));
        return new Fact("problem/found", "there", "problem found: " + problem.message(), details)
                .endingWith("problem/gone", "problem resolved: " + problem.message());
    }

    private static void ring(Annulus annulus, Map<String, Fact> facts) {
        long epoch = annulus.ring().ring().map(Ring::epoch).orElse(0L);
        String is = epoch == 0 ? "not formed" : "that of epoch " + epoch;
        String message = epoch == 0 ? "the ring is not formed" : "the ring changed to epoch " + epoch;
        facts.put("ring", new Fact("ring/changed", is, message, Map.of("epoch", epoch)));
        annulus.ring().ring().flatMap(Movement::of).map(Movement::id).ifPresent(id -> {
            String name = "change " + id + " of the ring";
            facts.put(
                    name,
                    new Fact("job/started", "under way", "topology change " + id + " started", Map.of("job", name))
                            .endingWith("job/finished", "topology change " + id + " finished"));
        });
    }

    private static void storage(StorageStatus storage, Map<String, Fact> facts) {
        String is = switch (storage.state()) {
            case OPEN -> storage.cause().isEmpty() ? "sound" : "troubled";
            case FENCED -> "fenced";
            case CLOSED -> "closed";
        };
        String condition = storage.state() != StorageStatus.State.OPEN
                ? is
                : storage.cause().isEmpty() ? "healthy" : "degraded";
        facts.put(
                "storage",
                new Fact(
                        "storage/" + (is.equals("sound") ? "recovered" : is),
                        is,
                        withCause("the storage engine is " + condition, storage.cause()),
                        Map.of("state", is, "cause", storage.cause())));
    }

    /** While the loop says nothing, nobody knows. */
    private static void clock(Pulse pulse, Map<String, Fact> facts) {
        if (pulse != Pulse.NONE) {
            String is = pulse == Pulse.DOUBTS_CLOCK ? "distrusted" : "trusted";
            String verb = pulse == Pulse.DOUBTS_CLOCK ? "differs from" : "agrees with";
            facts.put(
                    "clock", new Fact("clock/" + is, is, "this node's clock " + verb + " most other nodes", Map.of()));
        }
    }

    private void damage(List<QuarantinedRange> ranges, Map<String, Fact> facts) {
        Map<String, Long> now = ranges.stream()
                .collect(Collectors.groupingBy(QuarantinedRange::table, TreeMap::new, Collectors.counting()));
        now.forEach((table, count) -> facts.put(
                "damage " + table,
                new Fact(
                                count < damaged.getOrDefault(table, 0L) ? "damage/healed" : "damage/found",
                                "damaged in " + count + (count == 1 ? " range" : " ranges"),
                                "table " + table + " has " + count
                                        + (count == 1 ? " corrupt range" : " corrupt ranges"),
                                Map.of("table", table, "ranges", count))
                        .endingWith("damage/healed", "table " + table + " was repaired")));
        damaged = now;
    }

    /** Flushes and compactions go on all the time: only that one failed is worth telling. */
    private static boolean isTold(Job job) {
        boolean isRoutine = job.name().startsWith("flush") || job.name().startsWith("compaction");
        return !isRoutine || job.state() == Job.State.FAILED;
    }

    private static Fact job(Job job) {
        String is = switch (job.state()) {
            case RUNNING, PAUSED -> "under way";
            case DONE -> "done";
            case FAILED -> "given up";
            case CANCELLED -> "cancelled";
        };
        String kind = switch (job.state()) {
            case RUNNING, PAUSED -> "started";
            case DONE, CANCELLED -> "finished";
            case FAILED -> "failed";
        };
        String verb = job.state() == Job.State.CANCELLED ? "was cancelled" : kind;
        String cause = job.cause().map(Throwable::getMessage).orElse("");
        return new Fact(
                "job/" + kind,
                is,
                withCause("job " + job.number() + " (" + job.name() + ") " + verb, cause),
                Map.of("job", job.name(), "number", job.number(), "cause", cause));
    }

    private void load(long refusedNow, Map<String, Fact> facts) {
        // A node that was started anew counts from 0.
        looksSinceRefusal = refused >= 0 && refusedNow > refused ? 0 : Math.min(CALM_LOOKS, looksSinceRefusal + 1);
        refused = refusedNow;
        boolean isOverloaded = looksSinceRefusal < CALM_LOOKS;
        facts.put(
                "load",
                new Fact(
                        isOverloaded ? "overload/begun" : "overload/ended",
                        isOverloaded ? "overloaded" : "not overloaded",
                        isOverloaded ? "this node is overloaded" : "this node is no longer overloaded",
                        Map.of("refused", refusedNow)));
    }

    private static String withCause(String message, String cause) {
        return cause.isEmpty() ? message : message + ": " + cause;
    }
}
