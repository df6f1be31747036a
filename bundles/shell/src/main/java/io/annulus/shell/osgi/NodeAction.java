package io.annulus.shell.osgi;

import io.annulus.shell.CommandException;
import io.annulus.shell.Node;
import io.annulus.shell.TerminalStream;
import java.io.PrintStream;
import org.apache.karaf.shell.api.action.Action;
import org.apache.karaf.shell.api.action.lifecycle.Reference;
import org.apache.karaf.shell.api.console.Session;
import org.osgi.framework.BundleContext;

/**
 * A command that asks the node. It looks for the node's services when it is run, and not before: so the commands exist from the
 * start of the console on, and wait for a node that is just starting instead of being unknown.
 */
public abstract class NodeAction implements Action {

    private static final Integer ANSWER_IS_NO = 2;

    @Reference
    private BundleContext context;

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
        CommandGuard.check(context, this);
        try (ServiceNode node = new ServiceNode(context, session)) {
            runThroughRestarts(
                    node, new SessionConsole(session).isTerminal() ? new TerminalStream(System.out) : System.out);
        } catch (Exception e) {
            throw escaped(e);
        }
        return isAnswerNo ? ANSWER_IS_NO : null;
    }

    /** Karaf prints the message on the console even if the command's output is redirected, so it is always escaped. */
    private static Exception escaped(Exception failure) {
        String message = String.valueOf(failure.getMessage());
        String escaped = TerminalStream.escape(message);
        return escaped.equals(message) ? failure : new CommandException(escaped, failure);
    }

    private void runThroughRestarts(ServiceNode node, PrintStream out) throws Exception {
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
