package io.annulus.shell.osgi;

import io.annulus.shell.CommandException;
import io.annulus.shell.Node;
import io.annulus.shell.TrailingOptions;
import io.annulus.spi.text.ControlCharacters;
import java.io.PrintStream;
import java.util.List;
import org.apache.karaf.shell.api.action.Action;
import org.apache.karaf.shell.api.action.lifecycle.Reference;
import org.apache.karaf.shell.api.console.Session;
import org.osgi.framework.BundleContext;

/**
 * A command that asks the node. It looks for the node's services when it is run, and not before: so the commands exist from the
 * start of the console on, and wait for a node that is just starting instead of being unknown.
 */
public abstract class NodeAction implements Action {

    private static final int ANSWER_IS_NO = 2;

    /** Has one element. A field of the plain type would make the option parser load OSGi, which an embedded node lacks. */
    @Reference
    private List<BundleContext> contexts;

    @Reference
    private Session session;

    private boolean isAnswerNo;

    /**
     * Runs the command.
     *
     * @return what {@code ssh} and {@code bin/client} exit with where it is not 0; an exception makes that 1
     */
    @Override
    public final Object execute() throws Exception {
        BundleContext context = contexts.get(0);
        applyTrailingOptions();
        CommandGuard.check(context, this);
        try (ServiceNode node = new ServiceNode(context, session)) {
            int exitCode = runOn(node, new SessionConsole(session).output());
            return exitCode == 0 ? null : exitCode;
        }
    }

    /** Runs the command in any host, for a user who may run it, and returns its exit code. */
    public final int runOn(WaitingNode node, PrintStream out) throws Exception {
        applyTrailingOptions();
        Parameters.requireIntact(this);
        try {
            runThroughRestarts(node, out);
        } catch (Exception e) {
            throw escaped(e);
        }
        return isAnswerNo ? ANSWER_IS_NO : 0;
    }

    /** It comes before the check of roles, which must see every option. */
    private void applyTrailingOptions() throws Exception {
        try {
            TrailingOptions.apply(this);
        } catch (CommandException e) {
            throw escaped(e);
        }
    }

    /** Karaf prints the message on the console even if the command's output is redirected, so it is always escaped. */
    private static Exception escaped(Exception failure) {
        String message = String.valueOf(failure.getMessage());
        String escaped = ControlCharacters.escape(message);
        return escaped.equals(message) ? failure : new CommandException(escaped, failure);
    }

    private void runThroughRestarts(WaitingNode node, PrintStream out) throws Exception {
        while (true) {
            try {
                run(node, out);
                return;
            } catch (CommandException e) {
                if (!node.isWorthRepeating(e)) {
                    throw e;
                }
            }
        }
    }

    /** For scripts: the command did what it was to do, and the answer to what was asked is no, as where there is no such key. */
    protected final void answerNo() {
        isAnswerNo = true;
    }

    /**
     * Does what the command is for.
     *
     * @param out the output; on a terminal it escapes control characters, including line breaks within a printed text
     * @throws Exception when it could not; the console shows the message
     */
    protected abstract void run(Node node, PrintStream out) throws Exception;
}
