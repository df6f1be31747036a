package io.annulus.api.map;

import io.annulus.api.feed.Subscription;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import org.osgi.annotation.versioning.ProviderType;

/**
 * A map that all nodes share, from {@link Maps}. Thread-safe.
 *
 * <p>Keys and values are never null. The map stores and returns copies, so put a value again after you have changed it. A value that would not be
 * read back with the same fields is refused with an {@link IllegalArgumentException}.
 *
 * <p>A call retries through failovers and overload, for three times the keyspace's {@code timeoutMillis}, which is 15 s by default. It then throws
 * an {@link io.annulus.api.AnnulusException}, whose effect says whether it may have been applied. An available map's update throws it sooner
 * if the owner that took the call dies. A function may be called more than once and on
 * another thread, but only its last result is stored, so keep it free of side effects.
 *
 * <p><b>These calls visit every entry:</b> {@link #size}, {@link #containsValue}, {@link #clear}, {@link #forEach}, {@link #replaceAll}, {@code equals},
 * {@code hashCode}, {@code toString}, and iterating over a view. {@link #isEmpty} stops at the first entry. They read the map page by page from a
 * majority of the owners, and are not atomic. An iteration has no order, and returns each key that exists throughout exactly once.
 *
 * @param <K> the type of the keys
 * @param <V> the type of the values
 */
@ProviderType
public interface SharedMap<K, V> extends Map<K, V> {

    /**
     * As {@link #put(Object, Object)}, with a value that expires.
     *
     * @param ttl from 1 ms to 100 years
     */
    V put(K key, V value, Duration ttl);

    /** As {@link #get}, without blocking. It does not wait for unfinished writes. */
    CompletionStage<Optional<V>> getAsync(K key);

    /** Stores a value without blocking, and without reading the previous one. The writes of a key through one {@link Maps} keep their order. */
    CompletionStage<Void> putAsync(K key, V value);

    /** The same with a value that expires. */
    CompletionStage<Void> putAsync(K key, V value, Duration ttl);

    /** Removes a key without blocking, and without reading its value. */
    CompletionStage<Void> removeAsync(K key);

    /** As {@link #compute}, without blocking. */
    CompletionStage<Optional<V>> computeAsync(K key, BiFunction<? super K, ? super V, ? extends V> function);

    /** As {@link #merge}, without blocking. */
    CompletionStage<Optional<V>> mergeAsync(K key, V value, BiFunction<? super V, ? super V, ? extends V> function);

    /**
     * Calls a listener for the writes of all nodes that begin after this call has returned, until the subscription is closed or its bundle or
     * node stops. An expiry is not reported.
     */
    Subscription listen(MapListener<K, V> listener);
}
