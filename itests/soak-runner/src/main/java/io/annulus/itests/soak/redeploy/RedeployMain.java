package io.annulus.itests.soak.redeploy;

import io.annulus.itests.soak.cluster.Deployment;
import io.annulus.itests.soak.report.RunRecord;
import io.annulus.rig.options.Options;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The command line of {@code itests/redeploy}. The script sets the property {@code annulus.soak.runs}. */
public final class RedeployMain {

    private static final String HELP = """
        Usage: itests/redeploy [OPTION]...
          --scenarios LIST   of new-first, old-first, kill, scale and same-names; all by default
          --rounds N         rolling redeploys in each of the first three, 1 to 80; 10 by default
          --megabytes N      data that is written first, 1 to 10000; 100 by default
          --keyspaces N      keyspaces that share that data, 3 to 1000; 3 by default
          --readmit N        readmit.seconds in same-names, 1 to 600; 600 by default, as in a node
        Exit status: 0 passed, 1 failed, 2 invalid arguments.
        """;

    private final List<Scenario> scenarios;
    private final int rounds;
    private final int megabytes;
    private final int keyspaces;
    private final int readmitSeconds;

    private RedeployMain(Options options) {
        scenarios = options.choices("--scenarios", Scenario.values(), List.of(Scenario.values()));
        rounds = options.number("--rounds", 10, 1, 80);
        megabytes = options.number("--megabytes", 100, 1, 10_000);
        keyspaces = options.number("--keyspaces", 3, 3, 1_000);
        readmitSeconds = options.number("--readmit", 600, 1, 600);
    }

    public static void main(String[] arguments) throws IOException, InterruptedException {
        System.exit(run(List.of(arguments)));
    }

    private static int run(List<String> arguments) throws IOException, InterruptedException {
        if (arguments.contains("--help")) {
            System.out.print(HELP);
            return 0;
        }
        RedeployMain main;
        try {
            main = new RedeployMain(Options.parse(HELP, arguments));
        } catch (IllegalArgumentException e) {
            System.err.println(e.getMessage());
            return 2;
        }
        boolean passed = true;
        for (Scenario scenario : main.scenarios) {
            passed &= main.passes(scenario);
        }
        return passed ? 0 : 1;
    }

    private boolean passes(Scenario scenario) throws IOException, InterruptedException {
        String name = Options.label(scenario);
        Path runs = Files.createDirectories(Path.of(System.getProperty("annulus.soak.runs")));
        Path directory = Files.createTempDirectory(runs, name + "-");
        RunRecord run = new RunRecord();
        run.say(name + " with " + megabytes + " MB in " + keyspaces + " keyspaces, logs in " + directory);
        try (Deployment deployment = new Deployment(directory, run, keyspaces)) {
            new Rollout(scenario, deployment, run).play(rounds, megabytes, readmitSeconds);
        } catch (IOException | IllegalStateException e) {
            run.find("broken off", "cluster", e.toString());
        }
        run.say(run.totals().toString());
        run.findings().forEach(finding -> run.say(finding.toString()));
        run.say(name + (run.findings().isEmpty() ? " passed" : " FAILED") + "; the longest start took "
                + longestMillis(run, "start") + " ms, and the longest stop " + longestMillis(run, "stop") + " ms");
        return run.findings().isEmpty();
    }

    private static long longestMillis(RunRecord run, String kind) {
        return run.marks().stream()
                .filter(mark -> mark.kind().equals(kind))
                .mapToLong(mark -> mark.untilMillis() - mark.fromMillis())
                .max()
                .orElse(0);
    }
}
