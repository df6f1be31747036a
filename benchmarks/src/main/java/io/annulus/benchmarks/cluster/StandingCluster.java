package io.annulus.benchmarks.cluster;

import io.annulus.api.Keyspace;
import io.annulus.benchmarks.harness.Result;
import io.annulus.rig.load.ClosedLoop;
import io.annulus.rig.process.Await;
import io.annulus.rig.process.LocalCluster;
import java.io.IOException;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/** A cluster with node 1 in this JVM, which stays warm for many {@link Task tasks} and ends with the JVM. One thread. */
public final class StandingCluster {
    private static final int VALUE_BYTES = 1024;
    private static final int LARGE_VALUE_BYTES = 100_000;
    private static final int IN_FLIGHT = 64;

    /** A flush or a compaction slows a step or two while the rate still rises. */
    private static final int PATIENCE = 4;

    private final LocalCluster nodes;
    private final TurnMeter meter;
    private final Map<Task, Function<Load.Listener, Load>> loads = new EnumMap<>(Task.class);
    private final Dataset dataset;
    private final Dataset firstPuts;
    private final Optional<Function<String, Keyspace>> keyspaces;
    private final Function<Keyspace, BlockingClient> ycsb;
    private final Store store;

    /** Starts the nodes and waits until they serve. */
    public StandingCluster(ClusterSpec cluster, int keys, Function<Keyspace, BlockingClient> ycsb)
            throws IOException, InterruptedException {
        this.ycsb = ycsb;
        dataset = new Dataset(keys, VALUE_BYTES);
        firstPuts = new Dataset(keys + keys / 2, VALUE_BYTES);
        Backend backend = cluster.contender().product().newBackend();
        nodes = backend.spawn(cluster, System.getProperty("java.class.path"));
        meter = new TurnMeter(nodes);
        if (cluster.contender().product() == Product.ANNULUS) {
            keyspaces = Optional.of(AnnulusBackend.joinAsFirstNode(cluster)::keyspace);
            store = storeOf(AnnulusBackend.KEYSPACE, Contender.ANNULUS);
        } else {
            keyspaces = Optional.empty();
            store = backend.connect(cluster);
        }
    }

    /** Writes the data of a task, and runs it in steps until the rate stops rising or the limit has passed. */
    public Result warmUp(Task task, int stepSeconds, int limitSeconds) throws IOException, InterruptedException {
        Function<Load.Listener, Load> load = loadOf(task);
        Plateau plateau = new Plateau(PATIENCE);
        StringJoiner rates = new StringJoiner(" ");
        boolean isWarm = false;
        for (int seconds = 0; seconds < limitSeconds && !isWarm; seconds += stepSeconds) {
            Result step = meter.run(load, stepSeconds);
            rates.add(Long.toString(Math.round(step.number("ops_per_s"))));
            isWarm = plateau.isReachedBy(step.number("ops_per_s"), step.number("jit_percent"));
        }
        meter.settle();
        return new Result().put("warm_up", rates + (isWarm ? "" : " (cut short by --warm-up)"));
    }

    /** Measures one turn, and leaves the cluster at rest. */
    public Result measure(Task task, int seconds) throws IOException, InterruptedException {
        return switch (task) {
            case COLD -> loadCold();
            case IDLE -> meter.run(loadOf(task), 2 * seconds);
            case HEAP -> meter.runAndSettle(loadOf(task), 1).put("live_heap_mib", meter.liveMibPerNode());
            case KILL -> NodeKill.measure(store, dataset, new Timing(0, 0, seconds, 1), nodes);
            default -> meter.runAndSettle(loadOf(task), seconds);
        };
    }

    private Result loadCold() throws IOException, InterruptedException {
        Usage before = Usage.sample(nodes);
        long startNanos = System.nanoTime();
        WarmUp.writeKeys(store, firstPuts, 0, Runnable::run);
        Result result = new Result().put("ops_per_s", firstPuts.keys() * 1e9 / (System.nanoTime() - startNanos));
        Usage.sample(nodes).reportSince(before, firstPuts.keys(), result);
        meter.settle();
        return result;
    }

    private Function<Load.Listener, Load> loadOf(Task task) throws InterruptedException {
        if (!loads.containsKey(task)) {
            loads.put(task, prepare(task));
        }
        return loads.get(task);
    }

    private Function<Load.Listener, Load> prepare(Task task) throws InterruptedException {
        return switch (task) {
            case WRITES, HEAP -> listener -> Step.WRITES.start(store, dataset, listener);
            case MIX -> listener -> Step.MIX.start(store, dataset, listener);
            case READS -> listener -> Step.READS.start(store, dataset, listener);
            case MIX_1000 -> listener -> Step.MIX_1000.start(store, dataset, listener);
            case IDLE -> listener -> () -> 0;
            case YCSB -> prepareYcsb();
            case LARGE ->
                prepareWrites(
                        storeOf(AnnulusBackend.LARGE_KEYSPACE, Contender.ANNULUS_LWW),
                        new Dataset(dataset.keys() / 100, LARGE_VALUE_BYTES));
            case LWW -> prepareWrites(storeOf(AnnulusBackend.LWW_KEYSPACE, Contender.ANNULUS_LWW), dataset);
            case UPDATE -> prepareWrites(storeOf(AnnulusBackend.CAUSAL_KEYSPACE, Contender.ANNULUS_CAUSAL), dataset);
            case UNIFORM -> prepareUniform();
            case COLD, KILL -> throw new IllegalArgumentException("The task " + task + " cannot be repeated.");
        };
    }

    private static Function<Load.Listener, Load> prepareWrites(Store target, Dataset data) {
        WarmUp.writeKeys(target, data, 0, Runnable::run);
        return listener -> Step.WRITES.start(target, data, listener);
    }

    private Function<Load.Listener, Load> prepareUniform() {
        Dataset many = new Dataset(10 * dataset.keys(), VALUE_BYTES);
        WarmUp.writeKeys(store, many, firstPuts.keys(), Runnable::run);
        Workload workload = new Workload(store, many, random -> random.nextLong(many.keys()), 0);
        return listener -> workload.repeat(IN_FLIGHT, listener);
    }

    private Function<Load.Listener, Load> prepareYcsb() throws InterruptedException {
        BlockingClient client = ycsb.apply(keyspaces.orElseThrow().apply(AnnulusBackend.YCSB_KEYSPACE));
        Window inserts = new Window();
        AtomicInteger begun = new AtomicInteger();
        new ClosedLoop(
                        IN_FLIGHT,
                        Await.NEW_THREAD,
                        () -> begun.getAndIncrement() < dataset.keys(),
                        slot -> timed(client::insert, () -> inserts))
                .awaitEnd();
        if (inserts.replies() < dataset.keys()) {
            throw new IllegalStateException(
                    "YCSB wrote only " + inserts.replies() + " of " + dataset.keys() + " records.");
        }
        return listener -> Load.closed(IN_FLIGHT, slot -> timed(client::operate, listener));
    }

    /** Every success of a blocking operation is reported as a write. */
    private static ClosedLoop.Caller timed(Runnable operation, Load.Listener listener) {
        return next -> {
            long startNanos = System.nanoTime();
            try {
                operation.run();
                listener.window().onReply(startNanos, Workload.Outcome.WRITTEN);
            } catch (RuntimeException e) {
                listener.window().onFailure(e);
            }
            next.run();
        };
    }

    private Store storeOf(String keyspace, Contender contender) {
        return new AnnulusStore(keyspaces.orElseThrow().apply(keyspace), contender);
    }
}
