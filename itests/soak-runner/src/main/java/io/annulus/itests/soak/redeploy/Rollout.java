package io.annulus.itests.soak.redeploy;

import io.annulus.itests.soak.check.LockModel;
import io.annulus.itests.soak.cluster.Deployment;
import io.annulus.itests.soak.cluster.Node;
import io.annulus.itests.soak.load.BulkData;
import io.annulus.itests.soak.load.Load;
import io.annulus.itests.soak.load.LockContest;
import io.annulus.itests.soak.report.RunRecord;
import io.annulus.rig.process.Await;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** Plays one scenario on a new deployment, and records what it finds. One thread. */
record Rollout(Scenario scenario, Deployment deployment, RunRecord run) {

    private static final int CALLS_PER_SECOND = 20;

    /** Long enough for every kind of check to occur, including that of an expired key. */
    private static final long MIN_LOAD_MILLIS = 45_000;

    void play(int rounds, int megabytes, int readmitSeconds) throws IOException, InterruptedException {
        if (scenario == Scenario.SAME_NAMES) {
            deployment.readmitAfter(readmitSeconds);
        } else {
            deployment.useDisposableMembers();
        }
        deployment.start(Deployment.SIZE);
        BulkData bulk = new BulkData(deployment, run, megabytes);
        bulk.write();
        if (scenario != Scenario.NEW_FIRST && scenario != Scenario.OLD_FIRST) {
            deployment.tolerateFailedCalls();
        }
        LockModel lock = new LockModel();
        LockContest contest = new LockContest(deployment, run, lock);
        try (contest;
                Load load = new Load(deployment, run, CALLS_PER_SECOND, 1)) {
            long start = run.millis();
            load.start(Duration.ZERO);
            change(scenario == Scenario.SAME_NAMES ? 1 : rounds);
            Await.millis(Math.max(0, start + MIN_LOAD_MILLIS - run.millis()));
            load.stop();
            awaitGrant(lock);
            deployment.awaitCalm();
            load.readBack();
        }
        bulk.readBack();
        if (scenario == Scenario.SCALE) {
            startAgainFromZero(lock);
        }
    }

    private void change(int rounds) throws IOException, InterruptedException {
        if (scenario == Scenario.SCALE) {
            shrinkTo(1);
            deployment.start(5);
            return;
        }
        for (int round = 0; round < rounds; round++) {
            run.say("round " + (round + 1));
            List<Node> old = deployment.running();
            for (int i = 0; i < old.size(); i++) {
                if (scenario == Scenario.KILL && i == round % old.size()) {
                    deployment.awaitStops();
                    deployment.kill(old.get(i));
                    deployment.start(1);
                } else {
                    replace(old.get(i), round);
                }
            }
            deployment.awaitStops();
        }
    }

    private void replace(Node old, int round) throws IOException, InterruptedException {
        if (scenario == Scenario.NEW_FIRST || scenario == Scenario.KILL && round % 2 == 0) {
            deployment.start(1);
            deployment.beginStop(old);
            return;
        }
        deployment.beginStop(old);
        deployment.awaitStops();
        if (scenario == Scenario.SAME_NAMES) {
            deployment.reuseNameOf(old);
        }
        deployment.start(1);
    }

    private void shrinkTo(int size) throws IOException, InterruptedException {
        deployment.running().stream().skip(size).forEach(deployment::beginStop);
        deployment.awaitStops();
    }

    /** The data is gone, but the new ring must serve, and its fencing tokens must exceed those of the old one. */
    private void startAgainFromZero(LockModel lock) throws IOException, InterruptedException {
        shrinkTo(0);
        deployment.start(Deployment.SIZE);
        LockContest contest = new LockContest(deployment, run, lock);
        try (contest) {
            BulkData bulk = new BulkData(deployment, run, 1);
            bulk.write();
            bulk.readBack();
            awaitGrant(lock);
        }
    }

    private static void awaitGrant(LockModel lock) throws InterruptedException {
        long before = lock.highest();
        Await.until("the lock is granted with a higher token", () -> lock.highest() > before);
    }
}
