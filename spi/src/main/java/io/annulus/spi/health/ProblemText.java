package io.annulus.spi.health;

import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;

/** The parts of a problem's message, and phrases that several messages use. Pure. */
public final class ProblemText {

    private static final int MOST_NAMES = 3;

    /** A number that stands alone, unlike the digits in node2, node-2 or 10.0.0.2. */
    private static final Pattern FIGURE = Pattern.compile("(?<![\\w.-])-?\\d++(?:[.,]\\d++)?+(?!\\w|[.-]\\w)");

    private static final Pattern END_OF_HEADLINE = Pattern.compile("[:;.](?:\\s|$)");

    private static final Pattern END_OF_SENTENCE = Pattern.compile(" (?<=\\. )(?=[A-Z]|kv:)");

    /** A word or two, such as "Storage:", name no cause. */
    private static final Pattern END_OF_CLAUSE = Pattern.compile("[:;] (?<=.{22})");

    private static final int LONGEST_CAUSE = 120;

    private ProblemText() {}

    /** The first sentence, or its first clause if it is long or the only one; and then the rest, if there is any. */
    public static List<String> causeAndRest(String message) {
        String[] sentences = END_OF_SENTENCE.split(message, 2);
        String[] clauses = END_OF_CLAUSE.split(message, 2);
        boolean isTooMuch = sentences.length == 1 || sentences[0].length() > LONGEST_CAUSE;
        return List.of(isTooMuch && clauses[0].length() < sentences[0].length() ? clauses : sentences);
    }

    /** The message up to its first colon, semicolon or full stop, without numbers. Causes and advice come after it. */
    public static String headline(String message) {
        return withoutFigures(END_OF_HEADLINE.split(message, 2)[0]);
    }

    public static String withoutFigures(String text) {
        return FIGURE.matcher(text).replaceAll("#");
    }

    /** Such as "a", "a and b" or "a, b, c and 17 more". There must be at least one name. */
    public static String names(Collection<?> all) {
        List<String> names = all.stream().map(Object::toString).toList();
        if (names.size() == 1) {
            return names.get(0);
        }
        boolean isCut = names.size() > MOST_NAMES + 1;
        int first = isCut ? MOST_NAMES : names.size() - 1;
        return String.join(", ", names.subList(0, first)) + " and "
                + (isCut ? names.size() - first + " more" : names.get(first));
    }

    /** Such as "keyspace 'a'" or "keyspaces 'a' and 'b'". */
    public static String keyspaces(Collection<String> names) {
        return (names.size() == 1 ? "keyspace " : "keyspaces ")
                + names(names.stream().map(name -> "'" + name + "'").toList());
    }
}
