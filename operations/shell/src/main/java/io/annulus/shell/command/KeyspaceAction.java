package io.annulus.shell.command;

import io.annulus.api.AnnulusException;
import io.annulus.api.Keyspace;
import io.annulus.api.ReadOptions;
import io.annulus.api.bulk.Chunk;
import io.annulus.api.bulk.Cursor;
import io.annulus.api.bulk.Item;
import io.annulus.api.transfer.Progress;
import io.annulus.shell.Answers;
import io.annulus.shell.CommandException;
import io.annulus.shell.Node;
import io.annulus.shell.Words;
import io.annulus.shell.osgi.KeyspaceCompleter;
import io.annulus.shell.osgi.NodeAction;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import org.apache.karaf.shell.api.action.Completion;
import org.apache.karaf.shell.api.action.Option;

/** A command about one keyspace: its option, and what the commands about all its keys share. */
abstract class KeyspaceAction extends NodeAction {
    static final String DEFAULT_KEYSPACE = "default";

    @Option(
            name = "-k",
            aliases = "--keyspace",
            description = "Keyspace to use. kv:keyspaces lists them.",
            valueToShowInHelp = DEFAULT_KEYSPACE)
    @Completion(KeyspaceCompleter.class)
    String keyspaceName;

    /** A long operation. */
    interface Work<T> {
        T run(Progress progress) throws IOException, InterruptedException;
    }

    final String keyspaceName() {
        return keyspaceName == null ? DEFAULT_KEYSPACE : keyspaceName;
    }

    /** Visits the keys that have a value, until the visitor returns false. */
    static void forKeys(Keyspace keyspace, Predicate<byte[]> visitor) throws CommandException, InterruptedException {
        for (Optional<Cursor> next = Optional.of(Cursor.start().keysOnly()); next.isPresent(); ) {
            Chunk<Item> page = Answers.await(
                    keyspace.iterate(next.get(), ReadOptions.defaults()),
                    keyspace.settings().timeoutMillis());
            next = page.items().stream().map(Item::key).allMatch(visitor) ? page.next() : Optional.empty();
        }
    }

    /**
     * Runs a long operation with a progress line.
     *
     * @param afterOutage what to do if the store fails midway
     */
    static <T> T withProgress(Node node, PrintStream out, String afterOutage, Work<T> work)
            throws CommandException, InterruptedException {
        ProgressLine line = new ProgressLine(out, node.console().columns());

        try {
            return work.run(new Progress() {
                private int shownPercent = -1;

                @Override
                public void at(long keys, double share) {
                    if ((int) (100 * share) != shownPercent) {
                        shownPercent = (int) (100 * share);
                        line.show("", String.format(Locale.ROOT, "%d %%, %,d keys", shownPercent, keys));
                    }
                }

                @Override
                public void note(String text) {
                    line.end();
                    out.println(text);
                    shownPercent = -1;
                }

                @Override
                public void pause(Duration time) throws InterruptedException {
                    node.console().pause(time.toMillis());
                }
            });
        } catch (NoSuchFileException | AccessDeniedException e) {
            throw new CommandException(
                    "Cannot open " + Path.of(e.getFile()).toAbsolutePath()
                            + ". Check the path and its permissions on this node.",
                    e);
        } catch (IOException | IllegalStateException e) {
            throw new CommandException(Words.ended(String.valueOf(e.getMessage())), e);
        } catch (AnnulusException e) {
            throw new CommandException("It stopped midway. " + afterOutage + " Cause: " + e.getMessage());
        } finally {
            line.end();
        }
    }
}
