package io.annulus.shell.command;

import io.annulus.api.Keyspace;
import io.annulus.shell.Node;
import io.annulus.spi.backup.Truncation;
import java.io.PrintStream;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Option;
import org.apache.karaf.shell.api.action.lifecycle.Service;

/** {@code kv:truncate}. */
@Service
@Command(
        scope = "kv",
        name = "truncate",
        description =
                "Deletes all data of a keyspace in the whole cluster, and frees its disk space. It cannot be undone.")
public final class TruncateCommand extends KeyspaceAction {

    @Option(name = "--confirm", description = "The name of the keyspace again.", valueToShowInHelp = "")
    String confirm;

    @Option(name = "--accept-absent", description = Wipes.ACCEPT_ABSENT, valueToShowInHelp = "")
    String absent;

    @Option(
            name = "--key-by-key",
            description = "Delete one key after the other. This is slow, but keeps leases and reaches linked regions.")
    boolean keyByKey;

    @Option(
            name = "--accept-missing",
            description =
                    "With --key-by-key: go on although writes that only unreachable nodes or hints hold come back later.")
    boolean acceptsMissing;

    @Override
    protected void run(Node node, PrintStream out) throws Exception {
        Keyspace keyspace = node.keyspace(keyspaceName());
        Wipes.confirm(keyspaceName(), confirm);
        if (keyByKey) {
            long keys = withProgress(
                    node,
                    out,
                    "Run the same command again.",
                    progress -> acceptsMissing
                            ? Truncation.runAcceptingMissing(keyspace, progress)
                            : Truncation.run(keyspace, progress));
            out.println("Deleted " + keys + " keys of keyspace '" + keyspaceName() + "'.");
        } else {
            Wipes.await(
                    node.annulus().truncate(keyspaceName(), Wipes.absent(absent)),
                    "Keyspace '" + keyspaceName() + "' is empty.",
                    out);
        }
    }
}
