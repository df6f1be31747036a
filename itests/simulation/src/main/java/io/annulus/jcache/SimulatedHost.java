package io.annulus.jcache;

import io.annulus.api.Keyspace;
import io.annulus.simulator.SimulatedNode;
import io.annulus.simulator.SimulatedRandom;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.BiPredicate;
import javax.cache.spi.CachingProvider;

/** Gives a provider the clock of a simulated node, and the world's timers. */
public final class SimulatedHost implements Host {

    private final SimulatedNode node;
    private final SimulatedRandom random;
    private final BiPredicate<CompletableFuture<?>, Long> waits;

    /** @param waits blocks for a signal, for at most some virtual milliseconds, and returns whether it came */
    public SimulatedHost(SimulatedNode node, SimulatedRandom random, BiPredicate<CompletableFuture<?>, Long> waits) {
        this.node = node;
        this.random = random;
        this.waits = waits;
    }

    public CachingProvider provider(Keyspace keyspace) {
        return new AnnulusCachingProvider(keyspace, this);
    }

    @Override
    public long millis() {
        return node.time().wallMillis();
    }

    @Override
    public long uptimeMillis() {
        return node.time().nanos() / 1_000_000;
    }

    @Override
    public long newId() {
        return random.nextLong() | 1;
    }

    @Override
    public boolean await(CompletableFuture<?> signal, long millis) {
        return waits.test(signal, millis);
    }

    @Override
    public Future<?> schedule(long delayMillis, Runnable task) {
        CompletableFuture<?> handle = new CompletableFuture<>();
        node.world().after(Duration.ofMillis(delayMillis), () -> {
            if (!handle.isCancelled()) {
                task.run();
            }
        });
        return handle;
    }
}
