package io.annulus.embedded;

import io.annulus.api.Annulus;
import io.annulus.api.AnnulusException;
import io.annulus.api.Keyspace;
import io.annulus.api.WriteOptions;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/**
 * A node with default limits that writes large values, 32 at a time, and retries refusals. Arguments: directory, port, seeds,
 * number of writes, bytes of each. It prints "done", and serves the others until it is killed.
 */
final class LargeWriter {

    private static final Executor LATER = CompletableFuture.delayedExecutor(200, TimeUnit.MILLISECONDS, Runnable::run);

    /** On a slow machine, most writes would miss the default timeout, and their repetitions would keep it so. */
    private static final WriteOptions OPTIONS = WriteOptions.quorum().withTimeoutMillis(60_000);

    private final Keyspace keyspace;
    private final String prefix;
    private final int valueBytes;
    private final AtomicInteger left;
    private final AtomicInteger attempts = new AtomicInteger();

    private LargeWriter(Keyspace keyspace, String prefix, int writes, int valueBytes) {
        this.keyspace = keyspace;
        this.prefix = prefix;
        this.valueBytes = valueBytes;
        this.left = new AtomicInteger(writes);
    }

    public static void main(String[] arguments) throws IOException {
        AnnulusNode node = Annulus.start(AnnulusConfig.in(Path.of(arguments[0]))
                .withName("n" + arguments[1])
                .withAddress("127.0.0.1", Integer.parseInt(arguments[1]))
                .withSeeds(arguments[2].split(",")));
        node.awaitServing(90);
        node.awaitMembersUp(3, 90);
        LargeWriter writer = new LargeWriter(
                node.keyspace("default"), arguments[1], Integer.parseInt(arguments[3]), Integer.parseInt(arguments[4]));
        Stream.generate(writer::writeNext).limit(32).toList().forEach(CompletableFuture::join);
        System.out.println("done");
        System.in.readAllBytes();
    }

    private CompletableFuture<Void> writeNext() {
        int number = left.getAndDecrement();
        if (number <= 0) {
            return CompletableFuture.completedFuture(null);
        }
        byte[] value = new byte[valueBytes];
        new Random(number).nextBytes(value);
        return write(value).thenCompose(done -> writeNext());
    }

    /** Each attempt has its own key, so that retries make no siblings. */
    private CompletableFuture<Void> write(byte[] value) {
        byte[] key = (prefix + "-" + attempts.incrementAndGet()).getBytes(StandardCharsets.UTF_8);
        return keyspace.put(key, value, OPTIONS)
                .<Void>thenApply(result -> null)
                .exceptionallyCompose(failure -> retry(value, failure))
                .toCompletableFuture();
    }

    private CompletableFuture<Void> retry(byte[] value, Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        return cause instanceof AnnulusException
                ? CompletableFuture.runAsync(() -> {}, LATER).thenCompose(waited -> write(value))
                : CompletableFuture.failedFuture(cause);
    }
}
