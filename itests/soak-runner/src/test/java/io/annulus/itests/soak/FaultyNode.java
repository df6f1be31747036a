package io.annulus.itests.soak;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.annulus.api.Keyspace;
import io.annulus.api.WriteOptions;
import io.annulus.itests.soak.cluster.Cluster;
import io.annulus.rig.process.NodeProgram;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Proxy;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** With this main class, the first node leaks every resource, and acknowledges one put that it does not store. */
public final class FaultyNode {
    private static final int MIB = 1 << 20;
    private static final int LOST_PUT = 20;

    private final List<Object> leaked = new ArrayList<>();
    private final AtomicInteger puts = new AtomicInteger();

    private FaultyNode() {}

    public static void main(String[] settings) {
        if (!List.of(settings).contains("annulus.node/name=" + Cluster.FIRST)) {
            EmbeddedHost.main(settings);
            return;
        }
        FaultyNode faults = new FaultyNode();
        NodeProgram.run(settings, node -> {
            Executors.newSingleThreadScheduledExecutor().scheduleAtFixedRate(faults::leak, 0, 1, TimeUnit.SECONDS);
            return new EmbeddedHost(node, name -> faults.lossy(node.keyspace(name))).serve();
        });
    }

    private void leak() {
        leaked.add(new byte[MIB * 3 / 4]);
        new Thread(new Semaphore(0)::acquireUninterruptibly, "leaked").start();
        try {
            Path file = Files.createTempFile(Path.of(Cluster.DATA, Cluster.FIRST), "leaked", "");
            FileChannel channel = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE);
            leaked.addAll(List.of(
                    channel,
                    FileChannel.open(file),
                    channel.map(FileChannel.MapMode.READ_WRITE, 0, 4 * MIB).load()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The lost put goes to another key, so that its receipt is a real one. */
    private Keyspace lossy(Keyspace keyspace) {
        return (Keyspace) Proxy.newProxyInstance(
                Keyspace.class.getClassLoader(), new Class<?>[] {Keyspace.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("put")
                            && ((WriteOptions) arguments[2]).ttlMillis() == 0
                            && puts.incrementAndGet() == LOST_PUT) {
                        arguments[0] = "elsewhere".getBytes(UTF_8);
                    }
                    return method.invoke(keyspace, arguments);
                });
    }
}
