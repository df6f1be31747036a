package io.annulus.benchmarks.loader;

import io.annulus.rig.options.Options;
import java.nio.file.Path;
import java.util.List;

/**
 * What the loader is asked to do.
 *
 * @param input a text file, or a directory of {@code *.list} files
 * @param state an empty or new directory for the data of the nodes
 * @param nodes number of nodes, 1 to 9
 * @param inFlight operations on their way at a time
 * @param kill whether the last node is killed after a third of the lines and started again after two thirds
 */
record LoaderOptions(Path input, Path state, int nodes, int inFlight, boolean kill) {

    static final String USAGE = "usage: Loader --input FILE|DIRECTORY [--state DIRECTORY] [--nodes 3] [--in-flight 64]"
            + " [--kill]\n  Reads FILE, or the *.list files in DIRECTORY. --kill kills the last node during"
            + " the run and restarts it.";

    static LoaderOptions parse(String[] arguments) {
        Options given = Options.parseOverriding(USAGE, List.of(arguments));
        int nodes = given.number("--nodes", 3, 1, 9);
        boolean kill = given.has("--kill");
        if (kill && nodes < 3) {
            throw new IllegalArgumentException(
                    "--kill with --nodes " + nodes + " leaves fewer than two nodes to write to. Use 3 or more nodes.");
        }
        Path state =
                given.path("--state").orElse(Path.of("target", "loader-state").toAbsolutePath());
        return new LoaderOptions(
                given.requiredPath("--input"), state, nodes, given.number("--in-flight", 64, 1, 4096), kill);
    }
}
