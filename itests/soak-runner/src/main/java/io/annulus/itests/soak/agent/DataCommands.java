package io.annulus.itests.soak.agent;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.annulus.api.Keyspace;
import io.annulus.api.Lease;
import io.annulus.api.ReadResult;
import io.annulus.api.Sibling;
import io.annulus.api.WriteOptions;
import io.annulus.api.WriteResult;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The calls of the load. The arguments start with a keyspace and a key, and a reply starts with the guarantee if the call has a receipt. A
 * value is derived from its key, version and size, so only versions cross the socket, and wrong bytes read as version -1. No call blocks.
 */
final class DataCommands {
    static final Set<String> NAMES = Set.of("get", "put", "delete", "increment", "count", "lock", "unlock");

    private static final Duration LEASE = Duration.ofSeconds(5);

    private final Host host;

    /** By the holder, which has one lease at a time. */
    private final Map<String, Lease> leases = new ConcurrentHashMap<>();

    DataCommands(Host host) {
        this.host = host;
    }

    CompletionStage<List<?>> run(String command, List<String> arguments) {
        Keyspace keyspace = host.keyspace(arguments.get(0));
        byte[] key = arguments.get(1).getBytes(UTF_8);
        return switch (command) {
            case "get" -> keyspace.get(key).thenApply(read -> versions(key, read));
            case "put" ->
                written(keyspace.put(
                        key,
                        value(key, Long.parseLong(arguments.get(2)), Integer.parseInt(arguments.get(3))),
                        WriteOptions.defaults().withTtlMillis(Long.parseLong(arguments.get(4)))));
            case "delete" -> written(keyspace.delete(key));
            case "increment" -> written(keyspace.counter(key).increment(1));
            case "count" ->
                keyspace.counter(key)
                        .read()
                        .thenApply(read -> List.of(read.receipt().guarantee(), read.value()));
            case "lock" -> lock(keyspace, arguments.get(1), arguments.get(2));
            case "unlock" -> unlock(leases.remove(arguments.get(2)));
            default -> throw new IllegalArgumentException("Unknown command '" + command + "'.");
        };
    }

    /** Replies with the token, or with nothing if the lock is taken. */
    private CompletionStage<List<?>> lock(Keyspace keyspace, String name, String holder) {
        return keyspace.leases().acquire(name, holder, LEASE, Duration.ZERO).thenApply(lease -> {
            lease.ifPresent(held -> leases.put(holder, held));
            return lease.stream().map(Lease::token).toList();
        });
    }

    /** Replies with whether the lease was still valid. */
    private static CompletionStage<List<?>> unlock(Lease lease) {
        boolean valid = lease.isValid();
        return lease.release().thenApply(removed -> List.of(valid));
    }

    private static CompletionStage<List<?>> written(CompletionStage<WriteResult> write) {
        return write.thenApply(result -> List.of(result.receipt().guarantee()));
    }

    private static List<?> versions(byte[] key, ReadResult read) {
        List<Object> fields = new ArrayList<>(List.of(read.receipt().guarantee()));
        for (Sibling sibling : read instanceof ReadResult.Found found ? found.siblings() : List.<Sibling>of()) {
            byte[] value = sibling.value();
            long version =
                    value.length < Long.BYTES ? -1 : ByteBuffer.wrap(value).getLong();
            fields.add(version >= 0 && Arrays.equals(value, value(key, version, value.length)) ? version : -1);
        }
        return fields;
    }

    private static byte[] value(byte[] key, long version, int size) {
        byte[] value = new byte[size];
        new SplittableRandom(Objects.hash(Arrays.hashCode(key), version, size)).nextBytes(value);
        return ByteBuffer.wrap(value).putLong(version).array();
    }
}
