package io.annulus.shell.command;

import io.annulus.shell.CommandException;
import java.util.List;

/** The names that a command is given. An option in the place of a required name is a mistake. */
final class Names {

    private Names() {}

    /** Any number of names. */
    static List<String> any(List<String> typed) throws CommandException {
        for (String name : typed) {
            if (name.startsWith("-")) {
                throw new CommandException(
                        "Expected a name, but got " + name + ". Put options before or after all arguments.");
            }
        }
        return typed;
    }

    /** The one name that there is to be. */
    static String one(List<String> typed) throws CommandException {
        if (any(typed).size() != 1) {
            throw new CommandException("Expected one argument, but got: " + String.join(" ", typed));
        }
        return typed.get(0);
    }
}
