package io.annulus.benchmarks.ycsb;

import static io.annulus.rig.sim.TestData.bytes;

import io.annulus.api.AnnulusException;
import io.annulus.api.Keyspace;
import io.annulus.api.ReadResult;
import io.annulus.api.Sibling;
import io.annulus.embedded.AnnulusConfig;
import io.annulus.embedded.AnnulusNode;
import io.annulus.rig.process.NodeProgram;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.Vector;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import site.ycsb.ByteArrayByteIterator;
import site.ycsb.ByteIterator;
import site.ycsb.DB;
import site.ycsb.DBException;
import site.ycsb.Status;

/**
 * The YCSB binding. It embeds a node, and uses the default read and write options of the keyspace named by the property {@code table}.
 * One instance per thread.
 *
 * <p>The property {@code annulus.config} names a directory of {@code annulus.*.cfg} files, and {@code annulus.data} the node's data
 * directory. An update reads the record and writes it back with {@link Keyspace#update}, unless {@code writeallfields} is true.
 * Scans are not implemented, because keys are not stored in order.
 */
public final class AnnulusBinding extends DB {

    private static final int START_LIMIT_SECONDS = 180;

    private AnnulusNode node;
    private Keyspace keyspace;
    private boolean writesAllFields;

    /** For YCSB's client, which then calls {@link #init}. */
    public AnnulusBinding() {}

    /** A binding to an open keyspace, which needs no {@link #init} and which threads may share. */
    AnnulusBinding(Keyspace keyspace) {
        this.keyspace = keyspace;
    }

    @Override
    public void init() throws DBException {
        writesAllFields = Boolean.parseBoolean(getProperties().getProperty("writeallfields"));
        try {
            node = SharedNode.INSTANCE.acquire(this::startNode);
            node.awaitServing(START_LIMIT_SECONDS);
            keyspace = node.keyspace(getProperties().getProperty("table", "usertable"));
        } catch (RuntimeException e) {
            cleanup();
            throw new DBException("Cannot open the keyspace: " + e.getMessage(), e);
        }
    }

    @Override
    public void cleanup() {
        if (node != null) {
            node = null;
            SharedNode.INSTANCE.release();
        }
    }

    @Override
    public Status read(String table, String key, Set<String> names, Map<String, ByteIterator> result) {
        return attempt(() -> {
            if (!(await(keyspace.get(bytes(key))) instanceof ReadResult.Found found)) {
                return Status.NOT_FOUND;
            }
            Fields.decode(found.siblings().stream().map(Sibling::value).toList())
                    .forEach((name, content) -> {
                        if (names == null || names.contains(name)) {
                            result.put(name, new ByteArrayByteIterator(content));
                        }
                    });
            return Status.OK;
        });
    }

    @Override
    public Status scan(
            String table, String first, int count, Set<String> names, Vector<HashMap<String, ByteIterator>> result) {
        return Status.NOT_IMPLEMENTED;
    }

    @Override
    public Status insert(String table, String key, Map<String, ByteIterator> values) {
        return write(() -> keyspace.put(bytes(key), Fields.encode(drain(values))));
    }

    @Override
    public Status update(String table, String key, Map<String, ByteIterator> values) {
        if (writesAllFields) {
            return insert(table, key, values);
        }
        Map<String, byte[]> changes = drain(values);
        return write(() -> keyspace.update(bytes(key), siblings -> {
            Map<String, byte[]> fields = Fields.decode(siblings);
            fields.putAll(changes);
            return Optional.of(Fields.encode(fields));
        }));
    }

    @Override
    public Status delete(String table, String key) {
        return write(() -> keyspace.update(bytes(key), siblings -> Optional.empty()));
    }

    private AnnulusNode startNode() {
        return NodeProgram.start(
                AnnulusConfig.in(requiredPath("annulus.data")).withFiles(requiredPath("annulus.config")));
    }

    private Path requiredPath(String property) {
        String path = getProperties().getProperty(property);
        if (path == null) {
            throw new IllegalArgumentException("The YCSB property " + property + " is not set.");
        }
        return Path.of(path).toAbsolutePath();
    }

    private static Status write(Supplier<CompletionStage<?>> operation) {
        return attempt(() -> {
            await(operation.get());
            return Status.OK;
        });
    }

    /** YCSB counts operations by the name of their status, so a failure is named after its exception. */
    private static Status attempt(Supplier<Status> operation) {
        try {
            return operation.get();
        } catch (CompletionException | AnnulusException | IllegalArgumentException e) {
            Throwable cause = e instanceof CompletionException ? e.getCause() : e;
            return new Status(cause.getClass().getSimpleName(), cause.getMessage());
        }
    }

    private static <T> T await(CompletionStage<T> stage) {
        return stage.toCompletableFuture().join();
    }

    private static Map<String, byte[]> drain(Map<String, ByteIterator> values) {
        Map<String, byte[]> fields = new LinkedHashMap<>();
        values.forEach((name, content) -> fields.put(name, content.toArray()));
        return fields;
    }
}
