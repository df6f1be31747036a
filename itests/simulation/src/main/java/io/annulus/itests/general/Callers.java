package io.annulus.itests.general;

import io.annulus.api.AnnulusException;
import io.annulus.api.Candidacy;
import io.annulus.api.Keyspace;
import io.annulus.api.Lease;
import io.annulus.api.Leases;
import io.annulus.api.bulk.Records;
import io.annulus.api.lock.LockLostException;
import io.annulus.api.map.Maps;
import io.annulus.internal.transfer.ExportSource;
import io.annulus.internal.transfer.ImportTarget;
import io.annulus.maps.NodeMaps;
import io.annulus.spi.map.MapHost;
import io.annulus.testkit.wiring.SimulatedAnnulus;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.cache.CacheException;

/** The threads of applications that use blocking calls. Each ends with its node. */
final class Callers {

    private static final int MOST = 4;

    private final Stage stage;
    private final List<Coroutine> running = new ArrayList<>();

    Callers(Stage stage) {
        this.stage = stage;
    }

    /** Begins a caller unless too many are waiting. The store's own errors end it, and any other fails the run. */
    void begin(Call call, Consumer<Keyspace> caller) {
        begin(call.node(), call.keyspace(), caller);
    }

    void begin(SimulatedAnnulus node, Keyspace keyspace, Consumer<Keyspace> caller) {
        BooleanSupplier lives = node.node().loop()::isRunning;
        begin(node, () -> caller.accept(waiting(Keyspace.class, keyspace, lives)));
    }

    void beginWithMaps(SimulatedAnnulus node, Consumer<Maps> caller) {
        begin(node, () -> caller.accept(mapsOf(node)));
    }

    /** For a caller that has just begun. */
    Maps mapsOf(SimulatedAnnulus node) {
        MapHost host = ((MapHost.Source) node.annulus().orElseThrow()).mapHost();
        return new NodeMaps(waiting(MapHost.class, host, node.node().loop()::isRunning));
    }

    private void begin(SimulatedAnnulus node, Runnable caller) {
        running.removeIf(Coroutine::hasEnded);
        if (running.size() < MOST) {
            running.add(Coroutine.begin(stage.world, node.node().loop()::isRunning, () -> {
                try {
                    caller.run();
                } catch (AnnulusException | CacheException | LockLostException e) {
                    stage.note("a blocking call at " + node.node() + " failed: " + e);
                }
            }));
        }
    }

    boolean haveEnded() {
        return running.stream().allMatch(Coroutine::hasEnded);
    }

    /** A caller may block again while it unwinds. */
    void killAll() {
        for (Coroutine caller : running) {
            while (!caller.hasEnded()) {
                caller.kill();
            }
        }
    }

    /** Requests of a process that is gone never end. Nor does {@code lost}, because a lock would block the world's thread in it. */
    private <T> T waiting(Class<T> type, Object real, BooleanSupplier lives) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), typesOf(type, real), (self, method, arguments) -> {
                    boolean isSilent = method.getReturnType() == CompletionStage.class
                            && (!lives.getAsBoolean() || method.getName().equals("lost"));
                    try {
                        return wrap(isSilent ? new CompletableFuture<>() : method.invoke(real, arguments), lives);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                }));
    }

    /** What a proxy must implement, because exports and imports ask their records for more than {@link Records}. */
    static Class<?>[] typesOf(Class<?> type, Object real) {
        return real instanceof ImportTarget
                ? new Class<?>[] {type, ExportSource.class, ImportTarget.class}
                : new Class<?>[] {type};
    }

    private Object wrap(Object result, BooleanSupplier lives) {
        if (result instanceof CompletionStage<?> reply) {
            return VirtualFuture.of(stage.world, reply, value -> wrap(value, lives));
        }
        if (result instanceof MapHost.Served served) {
            return new MapHost.Served(
                    waiting(Keyspace.class, served.keyspace(), lives),
                    served.types(),
                    served.defaultTtlMillis(),
                    served.hasAlteredCopies());
        }
        if (result instanceof Optional<?> optional) {
            return optional.map(value -> wrap(value, lives));
        }
        return Stream.of(Keyspace.class, Leases.class, Lease.class, Candidacy.class, Records.class)
                .filter(type -> type.isInstance(result))
                .findFirst()
                .<Object>map(type -> waiting(type, result, lives))
                .orElse(result);
    }
}
