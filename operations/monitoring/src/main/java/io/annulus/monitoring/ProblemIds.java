package io.annulus.monitoring;

import io.annulus.api.admin.Problem;
import io.annulus.spi.health.ProblemText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Gives each problem a number that lasts while its message changes. A problem is identified by its kind and impact and, if a node can have several of
 * that kind, by its {@linkplain ProblemText#headline headline}. One thread.
 */
final class ProblemIds {

    /** A node has at most one problem of each of these kinds. */
    private static final Set<String> SINGLE = Set.of(
            Problem.LOOP, Problem.READS, Problem.STANDING, Problem.JOB, Problem.RING_SIZE, Problem.BACKUP, "leases");

    private Map<Long, Problem> known = new TreeMap<>();
    private long lastId;

    /** The current problems by number. The closest match wins, because two problems may have the same headline. */
    Map<Long, Problem> of(List<Problem> problems) {
        Map<Long, Problem> current = new TreeMap<>();
        List<Problem> left = match(problems, Problem::message, current);
        left = match(left, problem -> ProblemText.withoutFigures(problem.message()), current);
        left = match(left, ProblemIds::headline, current);
        left.forEach(problem -> current.put(++lastId, problem));
        known = new TreeMap<>(current);
        return current;
    }

    /** Moves the numbers of known problems to the current ones with the same text, and returns the problems that got none. */
    private List<Problem> match(List<Problem> problems, Function<Problem, String> text, Map<Long, Problem> current) {
        Function<Problem, Problem> key = problem -> new Problem(problem.kind(), problem.impact(), text.apply(problem));
        Map<Problem, List<Long>> ids = new HashMap<>();
        known.forEach((id, problem) -> ids.computeIfAbsent(key.apply(problem), any -> new ArrayList<>())
                .add(id));
        List<Problem> left = new ArrayList<>();
        for (Problem problem : problems) {
            List<Long> free = ids.getOrDefault(key.apply(problem), List.of());
            if (free.isEmpty()) {
                left.add(problem);
            } else {
                Long id = free.remove(0);
                known.remove(id);
                current.put(id, problem);
            }
        }
        return left;
    }

    private static String headline(Problem problem) {
        return SINGLE.contains(problem.kind()) ? "" : ProblemText.headline(problem.message());
    }
}
