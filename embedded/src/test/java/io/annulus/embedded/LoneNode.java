package io.annulus.embedded;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.annulus.api.Annulus;
import io.annulus.spi.runtime.EventLoop;
import io.annulus.spi.runtime.NodeRuntime;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;

/** A node that is a cluster of one, on a free port. */
final class LoneNode {

    static final byte[] KEY = "key".getBytes(UTF_8);

    private LoneNode() {}

    static AnnulusConfig config(Path directory) throws IOException {
        try (DatagramSocket socket = new DatagramSocket(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))) {
            return AnnulusConfig.in(directory).withName("lone").withAddress("127.0.0.1", socket.getLocalPort());
        }
    }

    static AnnulusNode serving(AnnulusConfig config) {
        AnnulusNode node = Annulus.start(config);
        node.awaitServing(60);
        return node;
    }

    /** The failure of a stage; null when it succeeds. */
    static Throwable failureOf(CompletionStage<?> stage) throws InterruptedException, TimeoutException {
        try {
            stage.toCompletableFuture().get(60, TimeUnit.SECONDS);
            return null;
        } catch (ExecutionException e) {
            return e.getCause();
        }
    }

    /** No public call can break the loop, so tests reach for it. */
    static EventLoop loopOf(AnnulusNode node) throws ReflectiveOperationException {
        return runtimeOf(node).loop();
    }

    static NodeRuntime runtimeOf(AnnulusNode node) throws ReflectiveOperationException {
        java.lang.reflect.Field field = AnnulusNode.class.getDeclaredField("runtime");
        field.setAccessible(true);
        return (NodeRuntime) field.get(node);
    }

    /** Runs something while the loop is held, so that callbacks are attached before any result is there. */
    static void whileLoopWaits(AnnulusNode node, Runnable task) throws ReflectiveOperationException {
        CompletableFuture<Void> held = new CompletableFuture<>();
        CompletableFuture<Void> release = new CompletableFuture<>();
        loopOf(node).execute(() -> {
            held.complete(null);
            release.join();
        });
        held.join();
        try {
            task.run();
        } finally {
            release.complete(null);
        }
    }

    static Set<Thread> threads() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().startsWith("kv-"))
                .collect(Collectors.toSet());
    }
}
