package io.annulus.benchmarks.interfaces;

import io.annulus.benchmarks.harness.Threads;
import io.annulus.benchmarks.interfaces.Measurement.Round;
import java.io.IOException;
import java.lang.management.CompilationMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Runs rows under one load, each in turns with its plain call. One thread, which starts those of the callers. */
final class Turns {

    private static final double IDLE_COMPILER_SHARE = 0.1;

    private final Load load;
    private final long turnNanos;
    private final List<Caller> callers;
    private final Set<Row> failed = new HashSet<>();

    Turns(Load load, Duration turn) {
        this.load = load;
        this.turnNanos = turn.toNanos();
        this.callers = IntStream.range(0, load.callers())
                .mapToObj(number -> new Caller(number, load.valueBytes()))
                .toList();
    }

    /** Each round visits every row, so that a slow period costs a row only one of its rounds. */
    List<Measurement> measure(List<Row> rows, Duration warmUpLimit, int rounds) throws InterruptedException {
        fill(rows);
        if (!rows.isEmpty() && !warmUp(rows, warmUpLimit)) {
            System.out.println(
                    "\n--warm-up ended before the JIT compilers were idle, so the next table may be inexact.");
        }
        List<Measurement> results = rows.stream()
                .map(row -> new Measurement(row, load, new ArrayList<>()))
                .toList();
        for (int number = 1; number <= rounds; number++) {
            for (Measurement result : results) {
                result.rounds().add(round(result.row(), number));
            }
        }
        return results;
    }

    /** One caller after another, because a burst of large values can time out on nodes that are still cold. */
    private void fill(List<Row> rows) {
        Set<Consumer<Caller>> done = new HashSet<>();
        for (Call call :
                rows.stream().flatMap(row -> Stream.of(row.call(), row.plain())).toList()) {
            if (done.add(call.fill())) {
                callers.forEach(call.fill());
            }
        }
    }

    /** Runs whole rounds until one leaves the JIT compilers idle. Returns false if the limit passed first. */
    private boolean warmUp(List<Row> rows, Duration limit) throws InterruptedException {
        CompilationMXBean compilers = ManagementFactory.getCompilationMXBean();
        long start = System.nanoTime();
        while (System.nanoTime() - start < limit.toNanos()) {
            long roundStart = System.nanoTime();
            long compiledMillis = compilers.getTotalCompilationTime();
            for (Row row : rows) {
                round(row, 0);
            }
            double roundMillis = (System.nanoTime() - roundStart) / 1e6;
            if (compilers.getTotalCompilationTime() - compiledMillis < IDLE_COMPILER_SHARE * roundMillis) {
                return true;
            }
        }
        return false;
    }

    /** A failure is printed, and the row does not run again under this load. */
    private Round round(Row row, int number) throws InterruptedException {
        if (failed.contains(row)) {
            return Round.FAILED;
        }
        try {
            return bothTurns(row, number);
        } catch (IOException e) {
            failed.add(row);
            System.err.println("The row '" + row.call().name() + "' failed under " + load + ".");
            e.getCause().printStackTrace();
            return Round.FAILED;
        }
    }

    /** The order alternates, because a turn inherits the flushes and compactions of the one before it. */
    private Round bothTurns(Row row, int number) throws IOException, InterruptedException {
        if (number % 2 == 0) {
            return new Round(rate(row.call()), rate(row.plain()));
        }
        double plainRate = rate(row.plain());
        return new Round(rate(row.call()), plainRate);
    }

    private double rate(Call call) throws IOException, InterruptedException {
        double calls = call.undo().isPresent() ? rateInPasses(call, call.undo().get()) : steadyRate(call);
        return calls * call.keys();
    }

    private double steadyRate(Call call) throws IOException, InterruptedException {
        LongAdder calls = new LongAdder();
        long nanos = onAllCallers(caller -> {
            long start = System.nanoTime();
            do {
                call.work().accept(caller);
                calls.increment();
            } while (System.nanoTime() - start < turnNanos);
        });
        return calls.sum() * 1e9 / nanos;
    }

    /** A pass calls each key once. The undoing is not timed, and does not overlap with the timed calls of any caller. */
    private double rateInPasses(Call call, Consumer<Caller> undo) throws IOException, InterruptedException {
        long start = System.nanoTime();
        long calls = 0;
        long nanos = 0;
        do {
            nanos += onAllCallers(caller ->
                    IntStream.range(0, Caller.KEYS).forEach(_ -> call.work().accept(caller)));
            calls += (long) Caller.KEYS * callers.size();
            onAllCallers(undo);
        } while (System.nanoTime() - start < turnNanos);
        return calls * 1e9 / nanos;
    }

    /** Returns the nanoseconds from the start of the first caller to the end of the last. */
    private long onAllCallers(Consumer<Caller> task) throws IOException, InterruptedException {
        LongAccumulator firstStart = new LongAccumulator(Math::min, Long.MAX_VALUE);
        List<Callable<Long>> tasks = callers.stream()
                .<Callable<Long>>map(caller -> () -> {
                    firstStart.accumulate(System.nanoTime());
                    task.accept(caller);
                    return System.nanoTime();
                })
                .toList();
        return Collections.max(Threads.runAll(tasks)) - firstStart.get();
    }
}
