package io.annulus.api;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * The settings and statistics that a node reports. A node of another version may report more or fewer names.
 *
 * @param settings its values of the settings that must match on all nodes, by file and key, such as
 *     {@code annulus.transport/max.message.bytes}
 * @param figures its statistics, by names such as {@code storage.disk.bytes}
 */
public record NodeReport(Map<String, String> settings, Map<String, Long> figures) {

    /** The maximum number of settings, and of statistics. */
    public static final int MOST = 4_096;

    public NodeReport {
        settings = Collections.unmodifiableMap(new TreeMap<>(settings));
        figures = Collections.unmodifiableMap(new TreeMap<>(figures));
        if (settings.size() > MOST || figures.size() > MOST) {
            throw new IllegalArgumentException("The report has " + settings.size() + " settings and " + figures.size()
                    + " metrics; the limit is " + MOST + " of each.");
        }
    }

    /** One statistic, or 0 if the node does not report it. */
    public long figure(String name) {
        return figures.getOrDefault(name, 0L);
    }
}
