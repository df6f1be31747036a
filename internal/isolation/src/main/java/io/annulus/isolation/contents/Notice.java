package io.annulus.isolation.contents;

import java.util.Comparator;
import java.util.regex.Pattern;

/** The NOTICE file of an Annulus artifact. An indented row has a Maven group, an SPDX license and a name, two or more spaces apart. */
record Notice(String artifact, String text) {
    private static final Pattern ROW = Pattern.compile("^ {2}(\\S+) {2,}(\\S.*?) {2,}\\S", Pattern.MULTILINE);

    /** A row also covers the groups below its own, unless they have a row. */
    String licenseOf(String group) {
        return ROW.matcher(text)
                .results()
                .filter(row -> (group + ".").startsWith(row.group(1) + "."))
                .max(Comparator.comparingInt(row -> row.group(1).length()))
                .orElseThrow(() -> new IllegalStateException(artifact + " contains code of " + group
                        + ", which its NOTICE does not list. Add a row with the group, the license and the name."))
                .group(2);
    }
}
