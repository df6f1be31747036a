package io.annulus.itests.resp;

import io.annulus.api.Annulus;
import io.annulus.api.Keyspace;
import io.annulus.embedded.AnnulusNode;
import io.annulus.resp.RespServer;
import io.annulus.rig.process.Await;
import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** Gives the tests of a class one node, and each of them its own servers and clients. */
@Tag("slow")
abstract class OnOneNode {
    @TempDir
    static Path directory;

    static AnnulusNode node;

    RespServer server;

    private final Deque<AutoCloseable> opened = new ArrayDeque<>();

    /** Stands between the server and each asynchronous call of a keyspace. */
    interface Interceptor {
        CompletionStage<?> call(String method, Supplier<CompletionStage<?>> real);
    }

    @BeforeAll
    static void startNode() throws Exception {
        node = RedisNode.cluster(1)
                .node(0)
                .in(directory.resolve("node"))
                .start()
                .awaitServing()
                .embedded();
    }

    @AfterAll
    static void stopNode() {
        node.close();
    }

    @AfterEach
    void allMemoryIsReturned() throws Exception {
        while (!opened.isEmpty()) {
            if (opened.peek() instanceof RespServer each) {
                Await.until("all memory is returned", () -> each.metrics().get("resp.buffer.bytes") == 0);
            }
            opened.pop().close();
        }
    }

    <T extends AutoCloseable> T closing(T resource) {
        opened.push(resource);
        return resource;
    }

    int serve(Map<String, String> settings) {
        server = closing(RedisNode.serve(node.annulus(), settings));
        return server.port();
    }

    RawClient connect(int port) throws IOException {
        return closing(new RawClient(port));
    }

    RawClient intercepted(Interceptor interceptor) throws IOException {
        return intercepted(Map.of("max.buffer.bytes", "16MiB"), interceptor);
    }

    RawClient intercepted(Map<String, String> settings, Interceptor interceptor) throws IOException {
        UnaryOperator<Keyspace> wrap = keyspace -> intercepted(keyspace, interceptor);
        Annulus annulus = proxy(
                Annulus.class,
                node.annulus(),
                (method, real) -> method.getName().equals("keyspace") && method.getParameterCount() == 2
                        ? ((Optional<?>) real.get()).map(Keyspace.class::cast).map(wrap)
                        : real.get());
        server = closing(RedisNode.serve(annulus, settings));
        return connect(server.port());
    }

    private static Keyspace intercepted(Keyspace keyspace, Interceptor interceptor) {
        return proxy(Keyspace.class, keyspace, (method, real) -> {
            if (method.getReturnType() == CompletionStage.class) {
                return interceptor.call(method.getName(), () -> (CompletionStage<?>) real.get());
            }
            Object result = real.get();
            return result instanceof Keyspace view ? intercepted(view, interceptor) : result;
        });
    }

    private static <T> T proxy(Class<T> type, T target, BiFunction<Method, Supplier<Object>, Object> handler) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (self, method, arguments) -> handler.apply(method, () -> {
                    try {
                        return method.invoke(target, arguments);
                    } catch (ReflectiveOperationException e) {
                        throw new IllegalStateException(e);
                    }
                })));
    }
}
