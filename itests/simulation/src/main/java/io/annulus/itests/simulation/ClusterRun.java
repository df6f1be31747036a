package io.annulus.itests.simulation;

import io.annulus.api.KeyspaceSettings;
import io.annulus.checkers.history.History;
import io.annulus.checkers.history.HistoryRecorder;
import io.annulus.checkers.history.Mode;
import io.annulus.checkers.history.Setting;
import io.annulus.checkers.judge.Judges;
import io.annulus.checkers.judge.Violation;
import io.annulus.checkers.workload.Workload;
import io.annulus.checkers.workload.WorkloadPlan;
import io.annulus.simulator.DiskSettings;
import io.annulus.simulator.Fault;
import io.annulus.simulator.RandomFaults;
import io.annulus.simulator.SimulatedWorld;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * One run: a cluster under clients and faults; then peace, in which every operation must succeed; then rest, last reads, and
 * what each replica holds; then the judges. Confined to the calling thread.
 */
public final class ClusterRun {

    /** In how long an operation must succeed when no fault is left. */
    static final Duration LIVENESS_BOUND = Duration.ofMillis(2_500);

    private static final Duration LIMIT = Duration.ofSeconds(120);
    /** What a slow disk was asked to do before the last fault ended takes its time, and writes are refused meanwhile. */
    private static final Duration SETTLING = Duration.ofNanos(2 * DiskSettings.SLOW.maxSyncNanos());

    /** How long a node takes the requests of another for older than they are when either clock has run wrong. */
    private static final Duration CLOCKS_COMPARED = Duration.ofSeconds(10);

    /** Between two checks that are too expensive to make after every event. */
    private static final Duration LOOK = Duration.ofMillis(250);

    private static final Duration PEACE = Duration.ofSeconds(3);
    private static final Duration REST = Duration.ofSeconds(20);
    private static final Duration REPAIR = Duration.ofSeconds(2);

    private final RunConfig config;
    private final SimulatedWorld world;
    private final HistoryRecorder recorder = new HistoryRecorder();
    private final List<Violation> violations = new ArrayList<>();
    private final Cluster cluster;
    private final Workload workload;
    private long peaceNanos = Long.MAX_VALUE;
    private int askedUnderFaults;
    private Map<Fault, Integer> struck = Map.of();

    private ClusterRun(RunConfig config) {
        this.config = config;
        world = new SimulatedWorld(config.seed());
        cluster = new Cluster(world, config);
        workload = new Workload(world, cluster, recorder, config.workload());
    }

    /** Runs, and judges. What a node throws is a violation too. */
    public static RunResult of(RunConfig config) {
        return new ClusterRun(config).run();
    }

    private RunResult run() {
        try {
            act();
        } catch (RuntimeException e) {
            broken("the run failed with " + e);
        }
        History history = recorder.history(new Setting(
                config.seed(),
                Mode.SIBLINGS,
                WorkloadPlan.modesByPrefix(),
                config.workload().promises(),
                peaceNanos));
        KeyspaceSettings any = config.workload().keyspaces().get(0);
        violations.addAll(Judges.judge(
                history, altersQuorums() ? Judges.standard(LIVENESS_BOUND) : Judges.standard(LIVENESS_BOUND, any)));
        return new RunResult(config, history, violations, struck, cluster.ringEpoch(), world.traceHash());
    }

    private void act() {
        if (!reached("a ring", cluster::allServe, LIMIT)) {
            return;
        }
        if (altersQuorums()) {
            workload.expectAlterations();
        } else if (config.ring() != RingLife.STILL) {
            workload.expectLosses();
        } else if (config.faults().maxDamaged() == 0) {
            workload.expectNoLoss();
        }
        if (Cluster.forgets(config)) {
            workload.expectForgottenDeletes();
        }
        workload.start();
        RandomFaults faults = new RandomFaults(world, world.nodes(), config.faults(), recorder::incident);
        Optional<Reshaping> reshaping = config.ring() == RingLife.CHANGING
                ? Optional.of(new Reshaping(world, cluster, config.workload(), altersQuorums()))
                : Optional.empty();
        world.runFor(config.duration());
        reshaping.ifPresent(Reshaping::end);
        faults.end();
        askedUnderFaults = recorder.size();
        cluster.restartUnserving();
        struck = faults.struck();
        // One that has nobody left to copy from stays as it is.
        world.runUntil(cluster::isHealed, Duration.ofSeconds(config.ring() == RingLife.HEALING ? 30 : 0));
        if (seeEachOther()
                && reshaping.map(this::ended).orElse(true)
                && (!struck.containsKey(Fault.TWO_OWNERS_CORRUPT) || repaired())
                && reached("every node to accept a write", new Probe(world, cluster)::allTakeWrites, LIMIT)) {
            havePeace();
            if (reshaping.isPresent()) {
                reached("former owners to drop the arcs they no longer own", cluster::isCleanedUp, LIMIT);
            }
            end(new Epilogue(world, cluster, workload, recorder, Cluster.forgets(config)));
        }
    }

    /** A keyspace of fewer copies bears fewer losses, so quorums change only where nothing is lost. */
    private boolean altersQuorums() {
        return config.ring() == RingLife.CHANGING && config.faults().maxDamaged() == 0;
    }

    private boolean repaired() {
        for (long looks = LIMIT.dividedBy(LOOK); looks > 0 && !cluster.isRepaired(); looks--) {
            world.runFor(LOOK);
        }
        boolean repaired = cluster.isRepaired();
        if (!repaired) {
            broken("ranges are still corrupt " + LIMIT.toSeconds() + " s after the last fault" + cluster.corruption());
        }
        return repaired;
    }

    private boolean seeEachOther() {
        boolean whole = world.runUntil(cluster::isWhole, LIMIT);
        if (!whole) {
            broken("not all nodes see each other " + LIMIT.toSeconds() + " s after the last fault" + cluster.beliefs());
        }
        return whole;
    }

    private boolean ended(Reshaping reshaping) {
        world.runUntil(reshaping::isAnswered, Reshaping.LATEST);
        reshaping.letGoOn();
        boolean over = world.runUntil(reshaping::isOver, LIMIT);
        if (!over) {
            broken("the ring is still changing " + LIMIT.toSeconds() + " s after the last fault:" + reshaping.told());
        }
        return over;
    }

    /** Reads repair what hints have missed, so where hints must suffice, the replicas are looked at first. */
    private void end(Epilogue epilogue) {
        if (config.hintsMustSuffice()) {
            epilogue.lookAtReplicas();
            epilogue.readAll();
        } else {
            epilogue.readAll();
            world.runFor(REPAIR);
            epilogue.lookAtReplicas();
        }
    }

    private void havePeace() {
        List<String> owners = cluster.owners();
        int copies = Math.min(owners.size(), config.workload().copies());
        int dead =
                (int) owners.stream().filter(name -> !cluster.isRunning(name)).count();
        int without =
                (int) owners.stream().filter(name -> !cluster.isOwner(name)).count();
        workload.limit(copies - without, copies - dead);
        world.runFor(SETTLING);
        if (struck.containsKey(Fault.CLOCK_DRIFT)) {
            workload.slowDown(10);
            world.runFor(CLOCKS_COMPARED.minus(SETTLING));
            workload.slowDown(1);
        }
        // A write whose message was lost holds its key until its timeout, because the writes of a key keep their order.
        Duration timeout =
                Duration.ofMillis(config.workload().keyspaces().get(0).timeoutMillis());
        world.runUntil(() -> !recorder.hasOpenWrite(askedUnderFaults, world.nanos() - timeout.toNanos()), timeout);
        peaceNanos = world.nanos();
        world.runFor(PEACE);
        workload.stop();
        reached("every client operation to complete", workload::isQuiet, LIMIT);
        world.runFor(REPAIR);
        boolean delivered = world.runUntil(() -> cluster.hints() == 0, REST);
        if (!delivered && dead == 0) {
            broken("all nodes are up, but " + cluster.hints() + " hints remain after " + REST.toSeconds() + " s");
        }
        world.runFor(REPAIR);
    }

    private boolean reached(String what, BooleanSupplier condition, Duration limit) {
        boolean reached = world.runUntil(condition, limit);
        if (!reached) {
            broken("timed out after " + limit.toSeconds() + " s waiting for " + what);
        }
        return reached;
    }

    private void broken(String text) {
        violations.add(new Violation("run", "", text, List.of()));
    }
}
