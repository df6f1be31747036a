package io.annulus.replication;

import io.annulus.api.storage.StorageEngine;
import io.annulus.api.storage.Table;
import io.annulus.simulator.SimulatedNode;
import io.annulus.spi.storage.MemoryRead;
import io.annulus.spi.storage.MemoryReads;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Optional;

/** Adds {@link MemoryReads} to the simulated tables of a node whose keyspace is named {@link #KEYSPACE}. */
final class MemoryTables {

    static final String KEYSPACE = "cached";

    private final SimulatedNode node;
    boolean misses;
    Runnable duringRead = () -> {};

    MemoryTables(SimulatedNode node) {
        this.node = node;
    }

    StorageEngine storage() {
        StorageEngine real = node.storage();
        return (StorageEngine) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {StorageEngine.class}, (proxy, method, arguments) -> {
                    Object result = call(real, method, arguments);
                    return result instanceof Table table ? cached(table) : result;
                });
    }

    private Object cached(Table real) {
        MemoryReads memory = (token, key) -> {
            duringRead.run();
            byte[] record = node.disk().synced(real.name(), token, key);
            return misses ? MemoryRead.MISS : MemoryRead.hit(Optional.of(record).filter(bytes -> bytes.length > 0));
        };
        return Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {Table.class},
                (proxy, method, arguments) ->
                        method.getName().equals("memoryReads") ? Optional.of(memory) : call(real, method, arguments));
    }

    private static Object call(Object target, Method method, Object[] arguments) throws Throwable {
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }
}
