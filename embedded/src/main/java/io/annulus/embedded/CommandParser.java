package io.annulus.embedded;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.annulus.shell.CommandException;
import io.annulus.shell.TerminalStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.lang.annotation.Annotation;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.karaf.shell.api.action.Action;
import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Option;
import org.apache.karaf.shell.impl.action.command.DefaultActionPreparator;

/** Calls Karaf's option parser without a Karaf session. */
final class CommandParser {

    private static final int HELP_COLUMNS = 80;

    /** A quoted or plain word, without the characters that Karaf's shell would interpret there. */
    private static final Pattern WORD =
            Pattern.compile("('[^']*+'|\"[^\"\\\\$]*+\"|[^\\s'\"\\\\$|;&<>(){}\\[\\]]++)(?:\\s++|$)");

    private CommandParser() {}

    /** Splits a command line that came as one argument, as Karaf's client takes it. Several arguments stay as they are. */
    static List<String> words(List<String> arguments) throws CommandException {
        if (arguments.size() != 1 || arguments.get(0).isBlank()) {
            return arguments;
        }
        String line = arguments.get(0).strip();
        List<String> words = new ArrayList<>();
        Matcher next = WORD.matcher(line);
        for (int at = 0; at < line.length(); at = next.end()) {
            if (!next.region(at, line.length()).lookingAt()) {
                throw new CommandException("The command line has an unmatched quote or shell syntax at: "
                        + line.substring(at) + ". Nothing was changed. Pass each word as a separate argument.");
            }
            String word = next.group(1);
            words.add(word.startsWith("'") || word.startsWith("\"") ? word.substring(1, word.length() - 1) : word);
        }
        return words;
    }

    /** Sets the options and arguments of a command, or prints its help and returns false. */
    static boolean parse(Action command, List<String> words, PrintStream out) throws Exception {
        if (words.contains("--help")) {
            printHelp(command, out);
            return false;
        }
        return new DefaultActionPreparator().prepare(command, null, new ArrayList<>(words));
    }

    /** The parser itself would print to the application's standard output. */
    private static void printHelp(Action command, PrintStream out) {
        ByteArrayOutputStream help = new ByteArrayOutputStream();
        new DefaultActionPreparator()
                .printUsage(
                        command,
                        fields(command, Option.class),
                        fields(command, Argument.class),
                        new PrintStream(help, true, UTF_8),
                        false,
                        HELP_COLUMNS);
        help.toString(UTF_8).replaceAll("\\e\\[[0-9;]*m", "").lines().forEach(TerminalStream.raw(out)::println);
    }

    private static <A extends Annotation> Map<A, Field> fields(Action command, Class<A> kind) {
        return Stream.<Class<?>>iterate(command.getClass(), Objects::nonNull, Class::getSuperclass)
                .flatMap(type -> Stream.of(type.getDeclaredFields()))
                .filter(field -> field.isAnnotationPresent(kind))
                .collect(Collectors.toMap(field -> field.getAnnotation(kind), field -> field));
    }
}
