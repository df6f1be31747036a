package io.annulus.itests.karaf.reference;

import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Option;

/**
 * An argument or option of a command.
 *
 * @param names as one types it, an option with its other names
 * @param usage how it stands in the line that shows the use of the command; empty for an option that may be left out
 * @param standard what holds when it is left out, as the help of Karaf shows it; may be empty
 */
record Parameter(boolean isOption, int index, String names, String usage, String description, String standard) {

    /** Arguments in their order, then options by name. */
    static List<Parameter> of(Class<?> command) {
        List<Parameter> parameters = new ArrayList<>();
        Object action = create(command);
        for (Class<?> type = command; type != null; type = type.getSuperclass()) {
            for (Field field : type.getDeclaredFields()) {
                if (field.isAnnotationPresent(Argument.class)) {
                    parameters.add(argument(field, action));
                } else if (field.isAnnotationPresent(Option.class)) {
                    parameters.add(option(field, action));
                }
            }
        }
        parameters.sort(Comparator.comparing(Parameter::isOption)
                .thenComparing(Parameter::index)
                .thenComparing(parameter -> parameter.names().replaceFirst("^-+", "")));
        return parameters;
    }

    /** The first name that is not a single letter, such as {@code --json}. */
    String longName() {
        return names.replaceFirst("^-\\w, ", "").split(",")[0];
    }

    private static Parameter argument(Field field, Object action) {
        Argument argument = field.getAnnotation(Argument.class);
        String name = argument.name().equals(Argument.DEFAULT) ? field.getName() : argument.name();
        return new Parameter(
                false,
                argument.index(),
                name,
                argument.required() ? " " + name : " [" + name + "]",
                argument.description(),
                standard(argument.valueToShowInHelp(), field, action));
    }

    private static Parameter option(Field field, Object action) {
        Option option = field.getAnnotation(Option.class);
        return new Parameter(
                true,
                0,
                Stream.concat(Stream.of(option.name()), Stream.of(option.aliases()))
                        .collect(Collectors.joining(", ")),
                option.required() ? " " + option.name() + " " + field.getName() : "",
                option.description(),
                standard(option.valueToShowInHelp(), field, action));
    }

    private static String standard(String shown, Field field, Object action) {
        if (!shown.equals(Option.DEFAULT_STRING)) {
            return shown;
        }
        try {
            field.setAccessible(true);
            String value = String.valueOf(field.get(action));
            return Set.of("null", "false", "0", "[]").contains(value) ? "" : value;
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(field + " cannot be read", e);
        }
    }

    private static Object create(Class<?> command) {
        try {
            return command.getConstructor().newInstance();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(
                    command + " has no public constructor without parameters, as Karaf needs", e);
        }
    }
}
