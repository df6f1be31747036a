package io.annulus.itests.coverage;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The list of what no simulation draws. A name stands for one item, so that it does not hide a new overload. */
record NotDrawn(List<String> names) {

    private static final Pattern CHOICE = Pattern.compile("(.*)\\{(.*)}(.*)");

    static NotDrawn parse(String text) {
        List<String> names = new ArrayList<>();
        boolean hasReason = false;
        for (String line : text.lines().toList()) {
            if (!line.startsWith(" ")) {
                hasReason = !line.isEmpty() && !line.startsWith("#");
            } else if (hasReason) {
                Stream.of(line.strip().split(" +")).flatMap(NotDrawn::expand).forEach(names::add);
            } else {
                throw new IllegalArgumentException(
                        "'" + line.strip() + "' has no reason. Write one on the line before it.");
            }
        }
        return new NotDrawn(names);
    }

    /** Where the list differs from what is really not drawn. */
    List<String> faults(Collection<String> undrawn) {
        Set<String> left = new TreeSet<>(undrawn);
        List<String> faults = new ArrayList<>();
        for (String name : names) {
            List<String> matches =
                    left.stream().filter(item -> matches(name, item)).toList();
            if (matches.isEmpty()) {
                faults.add(name + " is drawn or gone. Remove it from the list.");
            } else if (matches.size() > 1 && !name.endsWith("*")) {
                faults.add(name + " stands for all of " + matches + ". Draw them, or list each with its parameters.");
            }
            matches.forEach(left::remove);
        }
        left.forEach(
                item -> faults.add(item + " is not drawn. Add it to a simulation, or to the list with the reason."));
        return faults;
    }

    private static boolean matches(String name, String item) {
        return item.equals(name)
                || item.startsWith(name.endsWith("*") ? name.substring(0, name.length() - 1) : name + "(");
    }

    private static Stream<String> expand(String name) {
        Matcher choice = CHOICE.matcher(name);
        return choice.matches()
                ? Stream.of(choice.group(2).split(",")).map(each -> choice.group(1) + each + choice.group(3))
                : Stream.of(name);
    }
}
