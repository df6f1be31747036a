package io.annulus.itests.soak;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command line of {@code itests/soak}. The script sets the properties {@code annulus.distribution} and {@code annulus.soak.runs}. */
@Command(
        name = "itests/soak",
        description = "Runs real nodes under a checked load and ordinary events, and writes an HTML page.",
        footer = "Exit status: 0 passed, 1 failed, 2 invalid arguments, 130 or 143 interrupted.")
public final class SoakMain implements Callable<Integer> {
    private static final int MAX_MINUTES = 1_200;
    private static final int CALLS_PER_SECOND = 60;

    /** Events keep starting JVMs, whose optimizing compilers would compete with the nodes for a small machine. */
    private static final List<String> JVM_OPTIONS = List.of("-XX:TieredStopAtLevel=1");

    @Parameters(index = "0", paramLabel = "MINUTES", description = "Length of the load, 1 to " + MAX_MINUTES + ".")
    private int minutes;

    @Parameters(index = "1", arity = "0..1", paramLabel = "SEED", description = "Draws the events. Random by default.")
    private long seed = new Random().nextInt(1_000_000);

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Prints this help.")
    private boolean help;

    private SoakMain() {}

    public static void main(String[] arguments) {

        System.exit(new CommandLine(new SoakMain()).execute(arguments));
    }

    @Override
    public Integer call() throws IOException {
        if (minutes < 1 || minutes > MAX_MINUTES) {
            System.err.println("MINUTES is " + minutes + ". Use 1 to " + MAX_MINUTES + ".");
            return CommandLine.ExitCode.USAGE;
        }
        Path runs = Files.createDirectories(Path.of(System.getProperty("annulus.soak.runs")));
        Plan plan = new Plan(
                Duration.ofMinutes(minutes),
                seed,
                CALLS_PER_SECOND,
                Files.createTempDirectory(runs, "seed-" + seed + "-"),
                Path.of(System.getProperty("annulus.distribution")),
                EmbeddedHost.class,
                JVM_OPTIONS);
        return Soak.run(plan).findings().isEmpty() ? 0 : 1;
    }
}
