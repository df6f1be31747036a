package io.annulus.rig.options;

import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.OverwrittenOptionException;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

/**
 * A command line, parsed by picocli. The help text declares the options: each {@code --name} in it takes a value, unless two spaces or a closing
 * bracket follow it somewhere. Defaults and ranges are given when a value is read, because they often depend on other options or on a seed.
 * Invalid input throws IllegalArgumentException. One thread.
 */
public final class Options {

    private static final Pattern NAME = Pattern.compile("--[a-z][a-z-]*");

    private final ParseResult given;

    private Options(CommandLine parser, List<String> words) {
        try {
            given = parser.parseArgs(words.toArray(String[]::new));
        } catch (UnmatchedArgumentException e) {
            String word = e.getUnmatched().get(0);
            throw new IllegalArgumentException(
                    (word.startsWith("-") ? "Unknown option '" : "Expected an option but found '") + word + "'.", e);
        } catch (MissingParameterException e) {
            throw new IllegalArgumentException(
                    "Option '" + e.getMissing().get(0).paramLabel() + "' needs a value.", e);
        } catch (OverwrittenOptionException e) {
            throw new IllegalArgumentException(e.getOverwritten().paramLabel() + " is given twice. Remove one.", e);
        } catch (ParameterException e) {
            throw new IllegalArgumentException(e.getMessage() + ".", e);
        }
    }

    /** Refuses an option that is given twice. */
    public static Options parse(String help, List<String> words) {
        return new Options(parserOf(help), words);
    }

    /** Takes the last value of an option that is given twice, so that a script can put defaults first. */
    public static Options parseOverriding(String help, List<String> words) {
        return new Options(parserOf(help).setOverwrittenOptionsAllowed(true), words);
    }

    private static CommandLine parserOf(String help) {
        CommandSpec command = CommandSpec.create();
        NAME.matcher(help).results().map(MatchResult::group).distinct().forEach(name -> {
            Class<?> type = help.contains(name + "  ") || help.contains(name + "]") ? boolean.class : String.class;
            command.addOption(OptionSpec.builder(name)
                    .paramLabel(name)
                    .type(type)
                    .arity(type == String.class ? "1" : "0")
                    .build());
        });
        return new CommandLine(command).setExpandAtFiles(false).setAllowOptionsAsOptionParameters(true);
    }

    /** The command-line spelling of a constant: lower case, with hyphens. */
    public static String label(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public boolean has(String name) {
        return given.hasMatchedOption(name);
    }

    public Optional<String> text(String name) {
        return Optional.ofNullable(given.matchedOptionValue(name, null));
    }

    public Optional<Path> path(String name) {
        return text(name).map(text -> Path.of(text).toAbsolutePath().normalize());
    }

    public Path requiredPath(String name) {
        return path(name).orElseThrow(() -> new IllegalArgumentException(name + " is missing."));
    }

    /** A whole number from {@code min} to {@code max}, inclusive. */
    public int number(String name, int fallback, int min, int max) {
        return text(name).map(text -> parseNumber(name, text, min, max)).orElse(fallback);
    }

    /** A comma-separated list of whole numbers, without duplicates. */
    public List<Integer> numbers(String name, List<Integer> fallback, int min, int max) {
        return list(name, fallback, text -> parseNumber(name, text, min, max));
    }

    /** A constant, by its {@link #label} in any case. */
    public <E extends Enum<E>> E choice(String name, E fallback) {
        List<E> allowed = List.of(fallback.getDeclaringClass().getEnumConstants());
        return text(name)
                .map(text -> parseChoice(name, text, allowed, Options::label))
                .orElse(fallback);
    }

    /** A comma-separated list of constants, without duplicates. */
    public <E extends Enum<E>> List<E> choices(String name, E[] allowed, Collection<E> fallback) {
        return list(name, List.copyOf(fallback), text -> parseChoice(name, text, List.of(allowed), Options::label));
    }

    /** A comma-separated list of the allowed values by their labels, without duplicates. The default is all. */
    public <T> List<T> subset(String name, List<T> allowed, Function<T, String> label) {
        return list(name, allowed, text -> parseChoice(name, text, allowed, label));
    }

    public static IllegalArgumentException invalid(String name, String text, String expected) {
        return new IllegalArgumentException(
                "Invalid " + name + " " + (text.isEmpty() ? "''" : text) + ": expected " + expected + ".");
    }

    private <T> List<T> list(String name, List<T> fallback, Function<String, T> parser) {
        return text(name)
                .map(text -> Stream.of(text.replaceFirst(",+$", "").split(","))
                        .map(parser)
                        .distinct()
                        .toList())
                .orElse(fallback);
    }

    private static int parseNumber(String name, String text, int min, int max) {
        if (text.matches("\\+?\\d{1,18}") && Long.parseLong(text) >= min && Long.parseLong(text) <= max) {
            return Integer.parseInt(text);
        }
        throw invalid(name, text, "an integer from " + min + " to " + max);
    }

    private static <T> T parseChoice(String name, String text, List<T> allowed, Function<T, String> label) {
        String labels = allowed.stream().map(label).sorted().collect(Collectors.joining(", "));
        return allowed.stream()
                .filter(value -> label.apply(value).equalsIgnoreCase(text))
                .findFirst()
                .orElseThrow(() -> invalid(name, text, "one of " + labels));
    }
}
