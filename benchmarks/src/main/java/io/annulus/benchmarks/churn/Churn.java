package io.annulus.benchmarks.churn;

import io.annulus.api.cluster.NodeId;
import io.annulus.api.cluster.NodeSettings;
import io.annulus.benchmarks.harness.Program;
import io.annulus.embedded.AnnulusConfig;
import io.annulus.embedded.AnnulusNode;
import io.annulus.rig.process.Await;
import io.annulus.rig.process.LocalCluster;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;

/**
 * Runs the load and prints what became of it. Exits with 1 when a read showed what may not be, or a key could not be read back; failed
 * operations are counted, and no reason for that.
 */
public final class Churn {

    private static final int START_SECONDS = 120;

    private Churn() {}

    public static void main(String[] arguments) throws Exception {
        Program.parseOrExit(ChurnOptions.USAGE, arguments, () -> ChurnOptions.parse(arguments));
        System.exit(run(System.in, arguments) ? 0 : 1);
    }

    /**
     * Runs the load until a line comes, or the time is over, and reads all back.
     *
     * @return whether nothing is missing or wrong
     * @throws IllegalArgumentException when the arguments make no sense
     */
    public static boolean run(InputStream input, String... arguments)
            throws IOException, InterruptedException, ExecutionException {
        ChurnOptions options = ChurnOptions.parse(arguments);
        String run = "churn-" + Long.toString(System.currentTimeMillis(), Character.MAX_RADIX);
        try (LocalCluster own = LocalCluster.temporary(1)) {
            AnnulusNode node = own.node(0)
                    .start(usual -> config(options, usual.node().dataDirectory(), run))
                    .embedded();
            node.awaitServing(START_SECONDS);
            node.awaitMembersUp(options.seeds().size(), START_SECONDS);
            System.out.println("The load is running. Enter a line on standard input to stop it.");
            Tally tally = new Tally();
            Transcript transcript =
                    new Transcript(options.history(), node.keyspace("default").settings());
            Load load = new Load(node.keyspace("default"), tally, transcript, options, run);
            int unread = load.run(lineOf(input), options.seconds());
            transcript.write();
            System.out.print(tally.table());
            System.out.println(
                    unread == 0 && tally.isFaultless()
                            ? "All acknowledged writes were read back, and no unexpected values were found."
                            : unread + " keys could not be read back. Faults found: " + !tally.isFaultless() + ".");
            return unread == 0 && tally.isFaultless();
        }
    }

    /** Weight 0: the node serves this client and owns nothing. */
    private static AnnulusConfig config(ChurnOptions options, Path state, String name) {
        AnnulusConfig config = AnnulusConfig.of(
                new NodeSettings(new NodeId(name), options.endpoint(), "clients", 0, options.seeds(), state));
        return options.keys().map(config::withClusterKey).orElse(config);
    }

    /** Open until a line comes; the end of the input is none. */
    private static CountDownLatch lineOf(InputStream input) {
        CountDownLatch line = new CountDownLatch(1);
        Await.NEW_THREAD.execute(() -> {
            try {
                if (new BufferedReader(new InputStreamReader(input, StandardCharsets.UTF_8)).readLine() != null) {
                    line.countDown();
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        return line;
    }
}
