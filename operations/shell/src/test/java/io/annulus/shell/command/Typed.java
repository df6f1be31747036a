package io.annulus.shell.command;

import io.annulus.shell.TrailingOptions;
import io.annulus.shell.osgi.NodeAction;
import java.util.ArrayList;
import java.util.List;
import org.apache.karaf.shell.impl.action.command.DefaultActionPreparator;

/** Fills a command from the words that a user types, with Karaf's parser. */
final class Typed {
    private Typed() {}

    /** As Karaf hands it over. */
    static <C extends NodeAction> C parsed(C command, String... words) throws Exception {
        new DefaultActionPreparator().prepare(command, null, new ArrayList<>(List.of(words)));
        return command;
    }

    /** As it is run. */
    static <C extends NodeAction> C line(C command, String line) throws Exception {
        TrailingOptions.apply(parsed(command, line.split(" ")));
        return command;
    }
}
