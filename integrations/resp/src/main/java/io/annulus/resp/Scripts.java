package io.annulus.resp;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import io.annulus.internal.task.ClassLoaders;
import io.annulus.spi.resp.Reply;
import io.annulus.spi.resp.ScriptEngine;
import java.util.Locale;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** A server's script engine with its threads and its cache, and the command {@code SCRIPT}. Any thread. */
final class Scripts implements AutoCloseable {
    private static final int THREADS = 2;
    private static final int MOST_WAITING = 16_384;
    private static final int MOST_SOURCE_BYTES = 64 << 10;

    final ScriptCache cache = new ScriptCache();
    final ScriptEngine.Limits limits;

    private final Optional<ScriptEngine> engine = ServiceLoader.load(ScriptEngine.class)
            .findFirst()
            .or(() -> ServiceLoader.load(ScriptEngine.class, Scripts.class.getClassLoader())
                    .findFirst());
    private final ThreadPoolExecutor threads = new ThreadPoolExecutor(
            THREADS, THREADS, 30, TimeUnit.SECONDS, new LinkedBlockingQueue<>(MOST_WAITING), Scripts::newThread);

    Scripts(ScriptEngine.Limits limits) {
        this.limits = limits;
        threads.allowCoreThreadTimeOut(true);
    }

    private static Thread newThread(Runnable body) {
        Thread thread = new Thread(ClassLoaders.releasedAfter(body), "kv-resp-script");
        thread.setDaemon(true);
        return thread;
    }

    /** Its part of the node's memory budget. */
    long mostBytes() {
        return engine.isPresent() ? THREADS * limits.bytes() + ScriptCache.MOST_BYTES : 0;
    }

    ScriptEngine engine(String command) {
        return engine.orElseThrow(
                () -> Refusal.unsupported(command, "scripts need the Karaf feature or the dependency annulus-lua"));
    }

    <T> CompletionStage<T> submit(Supplier<T> task) {
        try {
            return CompletableFuture.supplyAsync(task, threads);
        } catch (RejectedExecutionException e) {
            return failedFuture(
                    Refusal.tryAgain("The port is closing, or " + MOST_WAITING + " scripts are waiting. Retry."));
        }
    }

    static String shaOf(byte[] source) {
        if (source.length > MOST_SOURCE_BYTES) {
            throw Refusal.refused("The script has " + source.length + " bytes. Use at most " + MOST_SOURCE_BYTES
                    + ", and pass data as arguments.");
        }
        return ScriptEngine.sha1(source);
    }

    static String shaIn(byte[] word) {
        return Words.shown(word).toLowerCase(Locale.ROOT);
    }

    CompletionStage<Reply> manage(Arguments args) {
        ScriptEngine compiler = engine("SCRIPT");
        return switch (args.keyword(1)) {
            case "LOAD" -> submit(() -> load(compiler, args.word(2)));
            case "EXISTS" ->
                completedFuture(Reply.array(args.from(2).stream()
                        .map(sha -> Reply.of(cache.find(shaIn(sha)).isPresent()))
                        .toList()));
            case "FLUSH" -> {
                args.client().user.orElseThrow().require(Command.Access.WRITE, "SCRIPT FLUSH");
                cache.clear();
                yield completedFuture(Reply.OK);
            }
            default -> throw Unsupported.subcommand(args, "LOAD, EXISTS and FLUSH");
        };
    }

    private Reply load(ScriptEngine compiler, byte[] source) {
        String sha = shaOf(source);
        return compiler.check(source).orElseGet(() -> {
            cache.load(sha, source);
            return Reply.of(sha);
        });
    }

    /** Running scripts end at their time limit. */
    @Override
    public void close() {
        threads.shutdown();
    }
}
