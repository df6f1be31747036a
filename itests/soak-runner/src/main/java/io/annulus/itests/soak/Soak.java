package io.annulus.itests.soak;

import io.annulus.itests.soak.check.Findings;
import io.annulus.itests.soak.cluster.Cluster;
import io.annulus.itests.soak.cluster.Monitor;
import io.annulus.itests.soak.cluster.Target;
import io.annulus.itests.soak.event.Schedule;
import io.annulus.itests.soak.load.Load;
import io.annulus.itests.soak.report.Page;
import io.annulus.itests.soak.report.Plot;
import io.annulus.itests.soak.report.RunRecord;
import io.annulus.rig.process.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.Stream;

/** Runs a plan and writes its page, even if the run breaks off. */
final class Soak {
    private Soak() {}

    static RunRecord run(Plan plan) throws IOException {
        RunRecord run = new RunRecord();
        String title = "Soak of " + plan.length().toMinutes() + " min, seed " + plan.seed() + ", "
                + plan.callsPerSecond() + " calls a second";
        run.say(title + ", in " + plan.directory());
        Interruption interruption = new Interruption(run);
        try {
            play(plan, run);
            interruption.beginReport();
            run.checkGrowth();
            String verdict = title + ": " + verdict(run);
            Files.writeString(plan.page(), Page.of(verdict, run));
            Files.writeString(plan.plot(), Plot.of(verdict, run));
            if (run.findings().isEmpty()) {
                keepOnlyPageAndLogs(plan);
            }
            run.say(verdict + ". See " + plan.page());
            return run;
        } finally {
            interruption.allowExit();
        }
    }

    private static void play(Plan plan, RunRecord run) {
        try (Cluster cluster = new Cluster(plan, run)) {
            run.say("the nodes start");
            cluster.start();
            run.say("the load begins");
            drive(plan, cluster, run);
        } catch (IOException | InterruptedException | RuntimeException e) {
            if (!run.isInterrupted()) {
                e.printStackTrace();
                run.find("broken off", "cluster", e.toString());
            }
        }
    }

    static String verdict(RunRecord run) {
        List<String> kinds =
                run.findings().stream().map(Findings.Row::kind).distinct().toList();
        List<String> missed = Schedule.missedBy(run);
        StringJoiner outcome = new StringJoiner(" and ").setEmptyValue("passed");
        if (!kinds.isEmpty()) {
            outcome.add("FAILED (" + String.join(", ", kinds) + ")");
        }
        if (run.isInterrupted()) {
            outcome.add("interrupted");
        }
        return outcome + ", with the machine stalled for " + stalledPercent(run) + " % of the time"
                + (missed.isEmpty() ? "" : ". Events not reached: " + String.join(", ", missed));
    }

    private static void keepOnlyPageAndLogs(Plan plan) throws IOException {
        Directories.deleteTree(plan.directory().resolve(Cluster.DATA));
        try (Stream<Path> tree = Files.walk(plan.directory())) {
            for (Path path : tree.sorted(Comparator.reverseOrder()).toList()) {
                boolean isKept = Files.isDirectory(path)
                        ? path.toFile().list().length > 0
                        : path.equals(plan.page())
                                || path.equals(plan.plot())
                                || path.toString().matches(".*\\.log(\\.[0-9]+)?");
                if (!isKept) {
                    Files.delete(path);
                }
            }
        }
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
                Load load = new Load(new Target.Monitored(cluster, monitor), run, plan.callsPerSecond(), plan.seed())) {
            monitor.start(plan.length());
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
