package io.annulus.api.map;

import java.util.concurrent.ConcurrentMap;
import org.osgi.annotation.versioning.ProviderType;

/**
 * A shared map whose calls on one key are linearizable. Each takes effect once, also through a failover. A condition holds if the values are
 * equal, or for a class without {@code equals}, if their fields are.
 *
 * @param <K> the type of the keys
 * @param <V> the type of the values
 */
@ProviderType
public interface ConsistentMap<K, V> extends SharedMap<K, V>, ConcurrentMap<K, V> {}
