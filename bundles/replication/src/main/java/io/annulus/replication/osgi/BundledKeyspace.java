package io.annulus.replication.osgi;

import io.annulus.support.config.Texts;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.osgi.framework.Bundle;

/**
 * A keyspace that a bundle brings along in {@code OSGI-INF/configurator}. The Configurator reads the same text and makes a configuration of
 * it, which does not tell where it came from; nor is there one while a file of the operator holds. The Configurator's parser is not used, because other frameworks than Karaf may lack it.
 *
 * @param instance what follows {@code annulus.keyspace~}
 * @param name the keyspace
 * @param mode as it is written there; causal where it is not
 */
record BundledKeyspace(String instance, String name, String mode) {

    private static final Pattern DEFINITION = Pattern.compile("\"annulus\\.keyspace~([^\"]+)\"\\s*:\\s*\\{([^}]*)}");
    private static final Pattern TEXT = Pattern.compile("\"([^\":]+)(?::String)?\"\\s*:\\s*\"([^\"]*)\"");

    /** Those of a bundle. */
    static List<BundledKeyspace> of(Bundle bundle) {
        return BundleFiles.configurations(bundle).stream()
                .flatMap(json -> in(json).stream())
                .toList();
    }

    /** Those of a text that the Configurator accepts. */
    static List<BundledKeyspace> in(String json) {
        return DEFINITION
                .matcher(json)
                .results()
                .map(found -> new BundledKeyspace(
                        found.group(1),
                        value(found.group(2), "name", found.group(1)),
                        value(found.group(2), "mode", "causal")))
                .toList();
    }

    private static String value(String entries, String key, String otherwise) {
        Matcher matcher = TEXT.matcher(entries);
        while (matcher.find()) {
            if (Texts.fold(matcher.group(1)).equals(key)) {
                return matcher.group(2).trim();
            }
        }
        return otherwise;
    }
}
