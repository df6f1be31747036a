package io.annulus.itests.soak;

import io.annulus.itests.soak.check.Growth;
import io.annulus.itests.soak.cluster.Cluster;
import io.annulus.itests.soak.cluster.Monitor;
import io.annulus.itests.soak.event.Schedule;
import io.annulus.itests.soak.load.Load;
import io.annulus.itests.soak.report.Page;
import io.annulus.itests.soak.report.RunRecord;
import io.annulus.rig.process.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;

/** Runs a plan and writes its page, even if the run breaks off. */
final class Soak {
    private Soak() {}

    static RunRecord run(Plan plan) throws IOException, InterruptedException {
        RunRecord run = new RunRecord();
        String title = "Soak of " + plan.length().toMinutes() + " min, seed " + plan.seed() + ", "
                + plan.callsPerSecond() + " calls a second";
        run.say(title + ", in " + plan.directory());
        try (Cluster cluster = new Cluster(plan, run)) {
            cluster.start();
            drive(plan, cluster, run);
        } catch (IOException | RuntimeException e) {
            e.printStackTrace();
            run.find("broken off", "cluster", e.toString());
        }
        Growth.of(run.samples()).stream()
                .filter(Growth::keepsGrowing)
                .forEach(growth -> run.find("growth", growth.node(), growth.toString()));
        String verdict = title + (run.findings().isEmpty() ? ": passed" : ": FAILED")
                + ", with the machine stalled for " + stalledPercent(run) + " % of the time";
        Files.writeString(plan.page(), Page.of(verdict, run));
        if (run.findings().isEmpty()) {
            Directories.deleteTree(plan.directory().resolve(Cluster.DATA));
        }
        run.say(verdict + ". See " + plan.page());
        return run;
    }

    private static long stalledPercent(RunRecord run) {
        return 100
                * run.marks().stream()
                        .filter(mark -> mark.kind().equals(RunRecord.STALL))
                        .mapToLong(mark -> mark.untilMillis() - mark.fromMillis())
                        .sum()
                / Math.max(1, run.millis());
    }

    private static void drive(Plan plan, Cluster cluster, RunRecord run) throws IOException, InterruptedException {
        try (Monitor monitor = new Monitor(cluster, run, plan.directory().resolve(Cluster.DATA));
                Load load = new Load(cluster, monitor, run, plan.callsPerSecond(), plan.seed())) {
            monitor.start(plan.length(), load::expiringKeys);
            load.start(Duration.ofSeconds(Math.min(60, plan.length().toSeconds() / 6)));
            new Schedule(cluster, load, monitor, run).play(plan.length(), plan.seed());
            load.stop();
            monitor.awaitCalm();
            long start = run.millis();
            load.readBack();
            run.mark("read back", "all live data", start);
        }
    }
}
