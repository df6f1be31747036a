package io.annulus.itests.general;

import io.annulus.testkit.wiring.Seams;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Runs seeds of the general simulation on all cores. It ends with 0, with 1 after a violation or if a pair never met, and with 2 on bad usage. */
public final class GeneralMain {

    /** Fewer seeds need not bring every pair together. */
    private static final int SEEDS_FOR_PAIRS = 1_000;

    private static final int MOST_CHARACTERS = 600;
    private static final String USAGE = """
            general SEED          runs one seed, and prints its faults, the operator's steps and all results
            general FIRST COUNT   runs COUNT seeds from FIRST on, and prints how often each pair of ingredients met
            Ingredients may follow. Every seed then has exactly those and what they need.
            """;

    private GeneralMain() {}

    public static void main(String[] arguments) {
        List<String> words = List.of(arguments);
        List<String> numbers =
                words.stream().takeWhile(word -> word.matches("\\d{1,15}")).toList();
        List<String> names = words.subList(numbers.size(), words.size());
        List<String> known =
                Stream.of(Ingredient.values()).map(Ingredient::text).toList();
        if (numbers.isEmpty() || numbers.size() > 2 || !known.containsAll(names)) {
            System.out.println("Cannot run " + words + ".\n" + USAGE + "Ingredients: " + String.join(" ", known));
            System.exit(2);
        }
        Set<Ingredient> chosen = Stream.of(Ingredient.values())
                .filter(each -> names.contains(each.text()))
                .collect(Collectors.toSet());
        LongFunction<Plan> plans = names.isEmpty() ? Plan::of : seed -> new Plan(seed, chosen);
        long first = Long.parseLong(numbers.get(0));
        long count = numbers.size() == 1 ? 0 : Long.parseLong(numbers.get(1));
        boolean isRight = numbers.size() == 1
                ? explain(plans.apply(first))
                : run(plans, first, count, names.isEmpty() && count >= SEEDS_FOR_PAIRS);
        System.exit(isRight ? 0 : 1);
    }

    private static boolean explain(Plan plan) {
        System.out.println(plan);
        GeneralRun.Result result = GeneralRun.of(plan, Seams.NONE, System.out::println);
        System.out.println(result.checks());
        return report(result);
    }

    private static boolean run(LongFunction<Plan> plans, long first, long count, boolean needsAllPairs) {
        Pairs pairs = new Pairs();
        Checks checks = new Checks();
        AtomicLong next = new AtomicLong(first);
        // Seeds are taken in order, so that an interrupted run has covered a range.
        long failed = LongStream.range(0, Runtime.getRuntime().availableProcessors())
                .parallel()
                .flatMap(core -> LongStream.generate(next::getAndIncrement).takeWhile(seed -> seed < first + count))
                .mapToObj(seed -> GeneralRun.of(plans.apply(seed), Seams.NONE))
                .filter(result -> {
                    synchronized (pairs) {
                        pairs.add(result.met());
                        checks.add(result.checks());
                        if (result.plan().seed() % 500 == 0) {
                            System.out.println("Seed " + result.plan().seed() + " has run.");
                        }
                        return !report(result);
                    }
                })
                .count();
        System.out.println(pairs);
        System.out.println(checks);
        List<String> unmet = needsAllPairs ? pairs.unmet() : List.of();
        unmet.forEach(pair -> System.out.println("Never met: " + pair));
        System.out.println(count - failed + " passed, " + failed + " failed");
        return failed == 0 && unmet.isEmpty();
    }

    private static boolean report(GeneralRun.Result result) {
        result.violations().stream()
                .limit(2)
                .forEach(text -> System.out.println("Seed " + result.plan().seed() + ": "
                        + text.substring(0, Math.min(text.length(), MOST_CHARACTERS))));
        return result.violations().isEmpty();
    }
}
