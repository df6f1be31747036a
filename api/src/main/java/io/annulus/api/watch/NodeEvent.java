package io.annulus.api.watch;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;

/**
 * A state change that a node observed.
 *
 * @param wallMillis when it was observed
 * @param topic the category and kind, such as {@code member/down}; docs/monitoring.md lists them all
 * @param message one human-readable line
 * @param details the properties for programs: strings and integers by name
 */
public record NodeEvent(long wallMillis, String topic, String message, Map<String, Object> details) {

    public NodeEvent {
        Objects.requireNonNull(topic, "topic");
        Objects.requireNonNull(message, "message");
        details = Collections.unmodifiableMap(new LinkedHashMap<>(details));
    }
}
