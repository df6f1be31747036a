package io.annulus.storage.disk;

import static io.annulus.storage.testkit.TestKeys.key;

import io.annulus.api.cluster.NodeId;
import io.annulus.api.ring.Token;
import io.annulus.api.storage.Durability;
import io.annulus.spi.runtime.Cancellable;
import io.annulus.spi.runtime.Completion;
import io.annulus.spi.runtime.EventLoop;
import io.annulus.spi.runtime.Pollable;
import io.annulus.spi.storage.Table;
import io.annulus.spi.storage.TableSpec;
import io.annulus.storage.EngineConfig;
import io.annulus.storage.testkit.SetRecords;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** A loop on a thread of its own, and calls on it that wait for their end. */
public final class DiskFixture implements EventLoop, AutoCloseable {

    static final NodeId NODE = new NodeId("n1");

    private static final long SECONDS = 60;

    private final ExecutorService thread = Executors.newSingleThreadExecutor(task -> {
        Thread loop = new Thread(task, "test-loop");
        loop.setDaemon(true);
        return loop;
    });

    public DiskFixture() {
        openJvm();
    }

    /** Small memtables, so that they are written out often. */
    public static DiskStorageConfig config(Path directory) {
        QueueLimits queues = new QueueLimits(8 << 20, 10_000, 1000);
        return new DiskStorageConfig(
                directory,
                1 << 20,
                600,
                queues,
                2,
                1,
                1 << 20,
                0,
                EngineConfig.SEPARATE_BYTES,
                DiskStorageConfig.in(Path.of("/")).compaction());
    }

    DiskStorage open(Path directory) {
        return DiskStorage.open(config(directory), NODE, this);
    }

    DiskStorage open(Path directory, Syncer syncer) {
        return DiskStorage.open(config(directory), NODE, this, syncer);
    }

    Table table(DiskStorage storage) {
        return on(done -> done.complete(storage.engine().openTable(new TableSpec("data", new SetRecords()))));
    }

    CompletableFuture<Durability> append(Table table, int i) {
        return append(table, i, SetRecords.of(i));
    }

    CompletableFuture<Durability> append(Table table, int i, byte[] record) {
        CompletableFuture<Durability> end = new CompletableFuture<>();
        execute(() -> table.append(
                Token.of(key(i)), key(i), record, Completion.of(end::complete, end::completeExceptionally)));
        return end;
    }

    Optional<byte[]> read(Table table, int i) {
        return call(done -> table.read(Token.of(key(i)), key(i), done));
    }

    <T> T on(Consumer<CompletableFuture<T>> task) {
        CompletableFuture<T> end = new CompletableFuture<>();
        execute(() -> {
            try {
                task.accept(end);
            } catch (RuntimeException e) {
                end.completeExceptionally(e);
            }
        });
        return await(end);
    }

    <T> T call(Consumer<Completion<T>> call) {
        return on(end -> call.accept(Completion.of(end::complete, end::completeExceptionally)));
    }

    static <T> T await(CompletableFuture<T> end) {
        return end.orTimeout(SECONDS, TimeUnit.SECONDS).join();
    }

    @Override
    public boolean tryExecute(Runnable task) {
        thread.execute(task);
        return true;
    }

    @Override
    public void execute(Runnable task) {
        thread.execute(task);
    }

    @Override
    public Cancellable schedule(long delayNanos, Runnable task) {
        return () -> {};
    }

    @Override
    public Cancellable addPollable(Pollable pollable) {
        throw new UnsupportedOperationException("storage polls nothing");
    }

    @Override
    public boolean onLoop() {
        return Thread.currentThread().getName().equals("test-loop");
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }

    /** What the runtime does on a node: through java.lang, which is open, opens what Chronicle reaches into. */
    public static void openJvm() {
        try {
            Method open = Module.class.getDeclaredMethod("implAddOpensToAllUnnamed", String.class);
            open.setAccessible(true);
            for (String name : new String[] {"java.lang.reflect", "sun.nio.ch", "jdk.internal.ref"}) {
                open.invoke(Object.class.getModule(), name);
            }
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("java.lang is not open: run with --add-opens", e);
        }
    }
}
