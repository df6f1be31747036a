package io.annulus.shell.command;

import io.annulus.api.cluster.NodeId;
import io.annulus.shell.Answers;
import io.annulus.shell.CommandException;
import io.annulus.shell.Words;
import java.io.PrintStream;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/** What {@code kv:truncate} and {@code kv:keyspace-drop} share. */
final class Wipes {
    /** The vote, and the wait for the members. */
    private static final int MOST_MILLIS = 40_000;

    private Wipes() {}

    static void confirm(String keyspace, String typed) throws CommandException {
        if (!keyspace.equals(typed)) {
            throw new CommandException("This would delete every key of keyspace '" + keyspace
                    + "'. Nothing was changed. To do it, add --confirm " + keyspace + ".");
        }
    }

    static void await(CompletionStage<Set<NodeId>> change, String result, PrintStream out)
            throws CommandException, InterruptedException {
        Set<NodeId> behind = Answers.await(change, MOST_MILLIS);
        out.println(result);
        if (!behind.isEmpty()) {
            out.println(
                    "These members have not confirmed it. They delete their data when they are back, including the writes that they acknowledge until then: "
                            + Words.names(behind) + ".");
        }
    }
}
