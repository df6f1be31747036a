package io.annulus.rig.load;

import io.annulus.api.Keyspace;
import io.annulus.api.WriteOptions;
import io.annulus.api.bulk.KeyResult;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** Keys and incompressible values that follow from a number, and bulk writes that throw if a write fails. Any thread. */
public final class NumberedKeys {

    private NumberedKeys() {}

    public static byte[] key(long number) {
        return ("key" + number).getBytes(StandardCharsets.UTF_8);
    }

    public static byte[] value(long number, int bytes) {
        byte[] value = new byte[bytes];
        new SplittableRandom(number).nextBytes(value);
        return value;
    }

    /** Writes the first keys to three replicas with single puts. */
    public static LoadDriver.Outcome fill(Keyspace keyspace, long count, int valueBytes, int inFlight) {
        return LoadDriver.runOrThrow(
                Math.toIntExact(count),
                inFlight,
                i -> keyspace.put(key(i), value(i, valueBytes), WriteOptions.acks(3)));
    }

    /** Writes the entries in batches of the given size, one after the other. */
    public static void putAll(
            Keyspace keyspace, Stream<Map.Entry<byte[], byte[]>> entries, int batchSize, WriteOptions options) {
        for (Iterator<Map.Entry<byte[], byte[]>> rest = entries.iterator(); rest.hasNext(); ) {
            List<Map.Entry<byte[], byte[]>> batch = new ArrayList<>();
            while (rest.hasNext() && batch.size() < batchSize) {
                batch.add(rest.next());
            }
            keyspace.putAll(batch, options).toCompletableFuture().join().forEach(KeyResult::orElseThrow);
        }
    }
}
