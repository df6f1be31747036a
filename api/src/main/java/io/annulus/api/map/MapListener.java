package io.annulus.api.map;

import java.util.Optional;
import org.osgi.annotation.versioning.ConsumerType;

/**
 * Receives the changes of a {@link SharedMap}. It gets the last state of each changed key at least once, and may skip the states before it. Calls
 * never overlap. An exception is logged, and the listener gets later changes.
 *
 * @param <K> the type of the keys
 * @param <V> the type of the values
 */
@FunctionalInterface
@ConsumerType
public interface MapListener<K, V> {

    /** @param value empty if the key was removed */
    void onChange(K key, Optional<V> value);

    /**
     * Changes were missed, for example because the map was truncated or a member lost its data. The listener now gets every entry and every recent
     * removal again. If it keeps a copy of the map, empty that here.
     */
    default void onGap(String reason) {}
}
