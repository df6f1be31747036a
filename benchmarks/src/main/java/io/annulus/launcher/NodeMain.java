package io.annulus.launcher;

import io.annulus.api.KeyspaceMode;
import io.annulus.api.KeyspaceSettings;
import io.annulus.embedded.AnnulusConfig;
import io.annulus.rig.process.NodeProgram;
import java.io.InputStream;

/**
 * Runs one node until its standard input ends or says {@code quit}, or the process is asked to stop. Prints {@code ready} once the
 * ring serves; then each line of input is a command, answered by one line. See {@link NodeArguments#USAGE}.
 */
public final class NodeMain {

    private static final int RING_SECONDS = 600;
    private static final int ENDED_BY_FAILURE = 1;
    private static final int WRONG_ARGUMENTS = 2;
    private static final KeyspaceSettings[] KEYSPACES = {
        KeyspaceSettings.of("default", KeyspaceMode.CAUSAL, 3),
        KeyspaceSettings.of("latest", KeyspaceMode.LAST_WRITE_WINS, 3)
    };

    private NodeMain() {}

    public static void main(String[] arguments) {
        int code = ENDED_BY_FAILURE;
        try {
            code = run(arguments, System.in, RING_SECONDS);
        } catch (Error e) {
            e.printStackTrace();
        }
        // Whatever threads are left.
        System.exit(code);
    }

    /**
     * Runs a node until its input ends.
     *
     * @return the exit code: 0, 1 when the node could not be started or has found no ring, 2 when the arguments are wrong
     */
    static int run(String[] arguments, InputStream input, int ringSeconds) {
        AnnulusConfig config;
        try {
            config = NodeArguments.parse(arguments);
        } catch (IllegalArgumentException e) {
            System.err.println(e.getMessage() + "\n" + NodeArguments.USAGE);
            return WRONG_ARGUMENTS;
        }
        try {
            NodeProgram.runInteractive(
                    config.withKeyspaces(KEYSPACES), ringSeconds, input, NodeArguments.USAGE.replace('\n', ' '));
            return 0;
        } catch (RuntimeException e) {
            System.err.println("Node " + config.node().node() + " failed: " + reason(e));
            return ENDED_BY_FAILURE;
        }
    }

    private static String reason(Exception e) {
        return e.getMessage() == null ? e.toString() : e.getMessage();
    }
}
