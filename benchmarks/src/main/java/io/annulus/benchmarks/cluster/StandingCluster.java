package io.annulus.benchmarks.cluster;

import io.annulus.api.Keyspace;
import io.annulus.benchmarks.harness.Result;
import java.io.IOException;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.Function;

/** A cluster with node 1 in this JVM, which stays warm for many {@link Task tasks} and ends with the JVM. One thread. */
public final class StandingCluster {
    private static final int VALUE_BYTES = 1024;
    private static final int LARGE_VALUE_BYTES = 100_000;
    private static final int IN_FLIGHT = 64;

    /** A flush or a compaction slows a step or two while the rate still rises. */
    private static final int PATIENCE = 4;

    private final NodeProcesses nodes = new NodeProcesses();
    private final TurnMeter meter = new TurnMeter(nodes);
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
        nodes.start(cluster, backend, System.getProperty("java.class.path"));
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
            case KILL -> new NodeKill().measure(store, dataset, new Timing(0, 0, seconds, 1), nodes);
            default -> meter.runAndSettle(loadOf(task), seconds);
        };
    }

    private Result loadCold() throws IOException, InterruptedException {
        Usage before = Usage.sample(nodes.pids());
        long startNanos = System.nanoTime();
        WarmUp.writeKeys(store, firstPuts, 0, Runnable::run);
        Result result = new Result().put("ops_per_s", firstPuts.keys() * 1e9 / (System.nanoTime() - startNanos));
        Usage.sample(nodes.pids()).reportSince(before, firstPuts.keys(), result);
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
                        storeOf(AnnulusBackend.LARGE_KEYSPACE, Contender.ANNULUS),
                        new Dataset(dataset.keys() / 100, LARGE_VALUE_BYTES));
            case CAUSAL -> prepareWrites(storeOf(AnnulusBackend.CAUSAL_KEYSPACE, Contender.ANNULUS_CAUSAL), dataset);
            case UNIFORM -> prepareUniform();
            case COLD, KILL -> throw new IllegalArgumentException("The task " + task + " cannot be repeated.");
        };
    }

    private static Function<Load.Listener, Load> prepareWrites(Store target, Dataset data) throws InterruptedException {
        WarmUp.writeKeys(target, data, 0, Runnable::run);
        return listener -> Step.WRITES.start(target, data, listener);
    }

    private Function<Load.Listener, Load> prepareUniform() throws InterruptedException {
        Dataset many = new Dataset(10 * dataset.keys(), VALUE_BYTES);
        WarmUp.writeKeys(store, many, firstPuts.keys(), Runnable::run);
        Workload workload = new Workload(store, many, random -> random.nextLong(many.keys()), 0);
        return listener -> ClosedLoop.start(workload, IN_FLIGHT, listener);
    }

    private Function<Load.Listener, Load> prepareYcsb() throws InterruptedException {
        BlockingClient client = ycsb.apply(keyspaces.orElseThrow().apply(AnnulusBackend.YCSB_KEYSPACE));
        Window inserts = new Window();
        BlockingLoop.start(client::insert, dataset.keys(), inserts).awaitEnd();
        if (inserts.replies() < dataset.keys()) {
            throw new IllegalStateException(
                    "YCSB wrote only " + inserts.replies() + " of " + dataset.keys() + " records.");
        }
        return listener -> BlockingLoop.start(client::operate, Long.MAX_VALUE, listener);
    }

    private Store storeOf(String keyspace, Contender contender) {
        return new AnnulusStore(keyspaces.orElseThrow().apply(keyspace), contender);
    }
}
