package io.annulus.maps.osgi;

import io.annulus.api.Annulus;
import io.annulus.api.Client;
import io.annulus.api.Receipt;
import io.annulus.api.StoreClosedException;
import io.annulus.spi.map.MapHost;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/** The node as one bundle's maps see it, through the restarts that an edit of the node's settings causes. Any thread. */
final class BundleHost implements MapHost {

    private record Bound(Annulus annulus, MapHost host) {}

    private final Supplier<Annulus> node;
    private final Client client;

    /** Written under this object's lock, read by any thread. */
    private volatile Optional<Bound> bound = Optional.empty();

    /** The same. */
    private volatile boolean isClosed;

    /** @param node returns null while the node restarts */
    BundleHost(Supplier<Annulus> node, Client client) {
        this.node = node;
        this.client = client;
    }

    private Optional<MapHost> current() {
        Annulus annulus = node.get();
        return bound.filter(known -> known.annulus() == annulus).or(this::bind).map(Bound::host);
    }

    private synchronized Optional<Bound> bind() {
        Annulus annulus = isClosed ? null : node.get();
        if (bound.map(Bound::annulus).orElse(null) != annulus) {
            bound.ifPresent(old -> old.host().close());
            bound = Optional.ofNullable(annulus).map(any -> new Bound(annulus, ((Source) annulus).mapHost(client)));
        }
        return bound;
    }

    @Override
    public Optional<Served> find(String name) {
        if (isClosed) {
            throw closed();
        }
        return current().flatMap(host -> host.find(name));
    }

    @Override
    public CompletionStage<Void> create(String name, Map<String, String> settings, String types) {
        return ask(host -> host.create(name, settings, types));
    }

    @Override
    public CompletionStage<Void> adopt(String name, String types) {
        return ask(host -> host.adopt(name, types));
    }

    private CompletionStage<Void> ask(Function<MapHost, CompletionStage<Void>> call) {
        return current()
                .map(call)
                .orElseGet(() -> CompletableFuture.failedFuture(new IllegalStateException("The node is restarting.")));
    }

    /** The node's own timers end at a restart. What follows a pause only starts an attempt, so it may run on the JDK's timer thread. */
    @Override
    public CompletionStage<Void> pause(long millis) {
        if (isClosed) {
            return CompletableFuture.failedFuture(closed());
        }
        return new CompletableFuture<Void>().completeOnTimeout(null, millis, TimeUnit.MILLISECONDS);
    }

    private StoreClosedException closed() {
        return new StoreClosedException(
                "Bundle " + client
                        + " has released the Maps service, or the node was drained. The call was not applied. Get the map from the service again.",
                Receipt.none(0));
    }

    @Override
    public long nanos() {
        return System.nanoTime();
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        bind();
    }
}
