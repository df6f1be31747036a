package io.annulus.itests.compatibility;

import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Completion;
import org.apache.karaf.shell.api.action.Option;

/** Derives from a command's annotations a line for each option, combined with each number of arguments and each action that Tab offers. */
final class CommandLines {

    /** Valid values by the name of the parameter. All others get 1. */
    private static final Map<String, String> VALUES = Map.of(
            "file",
            "target/absent",
            "--held",
            "drop",
            "--wait",
            "10s",
            "--timeout",
            "10s",
            "-k",
            "default",
            "keyspace",
            "default",
            "configuration",
            "annulus.node",
            "key",
            "weight",
            "--session",
            "new");

    private CommandLines() {}

    static List<String> of(String name, Class<?> command) {
        StringBuilder start = new StringBuilder(name);
        List<String> options = new ArrayList<>(List.of(""));
        for (Field field : Console.fields(command)) {
            Option option = field.getAnnotation(Option.class);
            if (option != null) {
                boolean isFlag = field.getType() == boolean.class || field.getType() == Boolean.class;
                String words = " " + option.name() + (isFlag ? "" : " " + VALUES.getOrDefault(option.name(), "1"));
                if (option.required()) {
                    start.append(words);
                } else {
                    options.add(words);
                }
            }
        }
        return options.stream()
                .flatMap(option -> arguments(command).stream().map(words -> start + option + words))
                .toList();
    }

    private static List<String> arguments(Class<?> command) {
        List<Field> fields = Console.fields(command).stream()
                .filter(field -> field.isAnnotationPresent(Argument.class))
                .sorted(Comparator.comparingInt(
                        field -> field.getAnnotation(Argument.class).index()))
                .toList();
        List<String> all = new ArrayList<>();
        List<String> longest = List.of("");
        for (Field field : fields) {
            if (!field.getAnnotation(Argument.class).required()) {
                all.addAll(longest);
            }
            longest = longest.stream()
                    .flatMap(words -> values(field).map(value -> words + " " + value))
                    .toList();
        }
        all.addAll(longest);
        return all;
    }

    private static Stream<String> values(Field argument) {
        Completion completion = argument.getAnnotation(Completion.class);
        return completion != null && completion.values().length > 0
                ? Stream.of(completion.values())
                : Stream.of(VALUES.getOrDefault(
                        argument.getAnnotation(Argument.class).name(), "1"));
    }
}
