package io.annulus.itests.soak.load;

import io.annulus.itests.soak.check.CounterModel;
import io.annulus.itests.soak.check.LockModel;
import io.annulus.itests.soak.cluster.Cluster;
import io.annulus.itests.soak.cluster.Target;
import io.annulus.itests.soak.report.RunRecord;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Runs the lanes at a fixed rate. A lane that falls over 5 s behind skips steps, and counts them. One thread controls it. */
public final class Load implements AutoCloseable {
    private static final int LANES = 24;
    private static final int SHARED_KEYS = 4;
    private static final int CALLS_PER_STEP = 2;
    private static final long MAX_LATE_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final long MAX_PARK_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final List<String> CHECKS = List.of(
            "causal keys",
            "last-write-wins keys",
            "linearizable keys",
            "expired keys",
            "unexpired keys",
            "counters",
            "locks");

    /** @param mix each workload as often as its weight */
    private record Lane(Caller caller, List<Workload> mix) {}

    private final RunRecord run;
    private final int callsPerSecond;
    private final List<CounterModel> counters =
            Stream.generate(CounterModel::new).limit(SHARED_KEYS).toList();
    private final List<LockModel> locks =
            Stream.generate(LockModel::new).limit(SHARED_KEYS).toList();
    private final List<Lane> lanes = new ArrayList<>();
    private final ExecutorService threads = Executors.newFixedThreadPool(LANES);
    private CompletableFuture<Void> running = CompletableFuture.completedFuture(null);
    private volatile int factor = 1;
    private volatile boolean stopped;

    public Load(Target target, RunRecord run, int callsPerSecond, long seed) {
        this.run = run;
        this.callsPerSecond = callsPerSecond;
        Random seeds = new Random(seed);
        for (int number = 0; number < LANES; number++) {
            lanes.add(lane(number, new Caller(target, run, new Random(seeds.nextLong()))));
        }
    }

    private Lane lane(int number, Caller caller) {
        List<Workload> mix = new ArrayList<>();
        // The same time passes between two writes of a key at every rate.
        int keys = Math.max(1, callsPerSecond / 4);
        for (String keyspace : Cluster.KEYSPACES) {
            mix.addAll(Collections.nCopies(20, new Overwrites(caller, keyspace, "small-" + number + "-", keys, 200)));
        }
        for (String keyspace : Cluster.EXPIRING_KEYSPACES) {
            mix.addAll(Collections.nCopies(12, new ExpiringKeys(caller, keyspace, "expiring-" + number + "-")));
        }
        mix.add(new Overwrites(
                caller, Cluster.KEYSPACES.get(number % Cluster.KEYSPACES.size()), "large-" + number + "-", 1, 300_000));
        int shared = number % SHARED_KEYS;
        mix.addAll(Collections.nCopies(9, new Counting(caller, "counter-" + shared, counters.get(shared))));
        mix.addAll(Collections.nCopies(6, new Locking(caller, "lock-" + shared, "lane-" + number, locks.get(shared))));
        return new Lane(caller, mix);
    }

    /** Starts the lanes one by one over the given time, because JVMs that have just started cannot take the full rate. */
    public void start(Duration ramp) {
        running = inEachLane(lane -> drive(lane, ramp));
    }

    /** Runs at a multiple of the fixed rate from now on. */
    public void multiplyRate(int times) {
        factor = times;
    }

    public void stop() {
        stopped = true;
        running.join();
    }

    /** Checks all live data, and that every kind of check has run. Call it after {@link #stop}. */
    public void readBack() {
        inEachLane(lane -> lane.mix.stream().distinct().forEach(Workload::readBack))
                .join();
        CHECKS.stream()
                .filter(check -> !run.totals().containsKey("checks of " + check))
                .forEach(check -> run.find("missing check", "cluster", "no call could check " + check));
    }

    private void drive(Lane lane, Duration ramp) {
        long periodNanos = TimeUnit.SECONDS.toNanos(LANES * CALLS_PER_STEP) / callsPerSecond;
        int number = lanes.indexOf(lane);
        long idlePeriods = ramp.toNanos() * number / LANES / periodNanos;
        long first = System.nanoTime() + idlePeriods * periodNanos + periodNanos * number / LANES;
        long due = first;
        while (!stopped) {
            long late = System.nanoTime() - due;
            if (late < 0) {
                LockSupport.parkNanos(Math.min(-late, MAX_PARK_NANOS));
                continue;
            }
            if (late > MAX_LATE_NANOS) {
                run.count("skipped steps");
            } else {
                lane.caller.startLate(late);
                lane.mix.get(lane.caller.draw(lane.mix.size())).step();
            }
            // Staying on its own grid keeps the lanes spread out after a burst.
            long gap = periodNanos / factor;
            due += gap - (due - first) % gap;
        }
    }

    private CompletableFuture<Void> inEachLane(Consumer<Lane> work) {
        return CompletableFuture.allOf(lanes.stream()
                .map(lane -> CompletableFuture.runAsync(() -> work.accept(lane), threads))
                .toArray(CompletableFuture<?>[]::new));
    }

    @Override
    public void close() {
        threads.shutdown();
        stop();
    }
}
