package io.annulus.shell;

import java.lang.annotation.Annotation;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.karaf.shell.api.action.Action;
import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Option;

/**
 * Applies the options that follow a command's arguments. Karaf takes every word after the first argument for an argument, and refuses one too
 * many, so the last argument of each command is multi-valued: a list of names, or else one with the name {@link #NAME}.
 *
 * <p>A required argument is never taken for an option, so a value may begin with '-'.
 */
public final class TrailingOptions {
    public static final String NAME = "options";
    public static final String DESCRIPTION = "The options may also follow the arguments.";

    private static final String UNCHANGED = " Nothing was changed.";

    private final Action command;
    private final List<Field> arguments;

    private TrailingOptions(Action command) {
        this.command = command;
        this.arguments = fields(command, Argument.class)
                .sorted(Comparator.comparingInt(field -> argument(field).index()))
                .toList();
    }

    /** Moves them from the arguments of a parsed command to its options. A second call changes nothing. */
    public static void apply(Action command) throws CommandException, IllegalAccessException {
        new TrailingOptions(command).apply();
    }

    /** Whether a word would be an option of the command if it stood before the arguments. */
    public static boolean isOption(Action command, String word) {
        return option(command, word).isPresent();
    }

    private void apply() throws CommandException, IllegalAccessException {
        List<String> words = words();
        int first = 0;
        while (first < words.size() && !beginsOptions(first, words)) {
            first++;
        }
        if (first == words.size()) {
            return;
        }
        for (int index = 0; index < arguments.size(); index++) {
            if (index >= first) {
                arguments.get(index).set(command, null);
            } else if (argument(arguments.get(index)).multiValued()) {
                arguments.get(index).set(command, List.copyOf(words.subList(index, first)));
            }
        }
        for (Iterator<String> rest = words.listIterator(first); rest.hasNext(); ) {
            set(rest.next(), rest);
        }
    }

    private List<String> words() throws IllegalAccessException {
        List<String> words = new ArrayList<>();
        for (Field field : arguments) {
            words.addAll(texts(field.get(command)));
        }
        return words;
    }

    private boolean beginsOptions(int index, List<String> words) throws CommandException {
        String word = words.get(index);
        Argument place = argument(arguments.get(Math.min(index, arguments.size() - 1)));
        if (!place.required() || index >= arguments.size()) {
            return place.name().equals(NAME) || (place.multiValued() ? word.startsWith("-") : isOption(command, word));
        }
        if (isOption(command, word) && index < words.size() - 1) {
            throw new CommandException("'" + word + "' is an option, but stands in the place of the argument '"
                    + place.name() + "'." + UNCHANGED
                    + " Put options before or after all arguments. If it is the argument, put them before.");
        }
        return false;
    }

    private void set(String word, Iterator<String> rest) throws CommandException, IllegalAccessException {
        String[] parts = word.split("=", 2);
        Field field = option(command, word).orElseThrow(() -> unknown(word));
        boolean isFlag = field.getType() == boolean.class;
        if (isFlag ? parts.length > 1 : parts.length == 1 && !rest.hasNext()) {
            throw new CommandException(parts[0] + (isFlag ? " takes no value." : " needs a value.") + UNCHANGED);
        }
        try {
            field.set(command, isFlag ? Boolean.TRUE : converted(field, parts.length > 1 ? parts[1] : rest.next()));
        } catch (NumberFormatException e) {
            throw new CommandException(parts[0] + " needs a whole number." + UNCHANGED, e);
        }
    }

    private Object converted(Field option, String value) throws IllegalAccessException {
        if (option.getType() == int.class) {
            return Integer.valueOf(value);
        }
        if (option.getType() == long.class) {
            return Long.valueOf(value);
        }
        return option.getType() == List.class
                ? Stream.concat(texts(option.get(command)).stream(), Stream.of(value))
                        .toList()
                : value;
    }

    private static CommandException unknown(String word) {
        return new CommandException(
                word.startsWith("-")
                        ? "'" + word.split("=", 2)[0] + "' is not an option of this command." + UNCHANGED
                                + " Run it with --help to list the options."
                        : "Unexpected argument '" + word + "'." + UNCHANGED
                                + " Quote a value that has spaces, and put options before or after all arguments.");
    }

    private static Optional<Field> option(Action command, String word) {
        String name = word.split("=", 2)[0];
        return fields(command, Option.class)
                .filter(field -> {
                    Option option = field.getAnnotation(Option.class);
                    return option.name().equals(name)
                            || List.of(option.aliases()).contains(name);
                })
                .findAny();
    }

    private static List<String> texts(Object value) {
        return (value instanceof List<?> list ? list.stream() : Stream.ofNullable(value))
                .map(String::valueOf)
                .toList();
    }

    private static Argument argument(Field field) {
        return field.getAnnotation(Argument.class);
    }

    private static Stream<Field> fields(Action command, Class<? extends Annotation> kind) {
        List<Field> fields = Stream.<Class<?>>iterate(command.getClass(), Objects::nonNull, Class::getSuperclass)
                .flatMap(type -> Stream.of(type.getDeclaredFields()))
                .filter(field -> field.isAnnotationPresent(kind))
                .toList();
        fields.forEach(field -> field.setAccessible(true));
        return fields.stream();
    }
}
