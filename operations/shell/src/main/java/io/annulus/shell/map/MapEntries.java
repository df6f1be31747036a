package io.annulus.shell.map;

import io.annulus.api.bulk.StoredRecord;
import io.annulus.api.transfer.FileFormat;
import io.annulus.internal.LeaseKeys;
import io.annulus.internal.NamedKeys;
import io.annulus.shell.Bytes;
import io.annulus.spi.map.MapDescription;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;

/** The entries that the programs of one map of the {@code Maps} service can read. Immutable. */
public final class MapEntries {
    /** A key has at least one byte, so the empty string is stored as one that UTF-8 never has. */
    private static final byte[] EMPTY_KEY = {(byte) 0xFF};

    private final String name;
    private final StoredType keys;
    private final StoredType values;

    public MapEntries(String name, MapDescription map) {
        this.name = name;
        this.keys = new StoredType(map.keyType());
        this.values = new StoredType(map.valueType());
    }

    /** The bytes under which a program stores the key that has this text. */
    public byte[] storedKey(byte[] text) {
        if (keys.isString() && text.length == 0) {
            return EMPTY_KEY.clone();
        }
        return Bytes.text(text)
                .filter(any -> keys.mayBeJson())
                .flatMap(SortedJson::of)
                .map(json -> json.getBytes(StandardCharsets.UTF_8))
                .orElse(text);
    }

    /** The text of a stored key. */
    public byte[] keyText(byte[] stored) {
        return keys.isString() && Arrays.equals(stored, EMPTY_KEY) ? new byte[0] : stored;
    }

    /** @throws IllegalArgumentException if the map's programs could not read the entry */
    public void check(byte[] key, byte[] value) {
        Optional<String> problem = problemOfKey(key)
                .map(why -> "The key " + why)
                .or(() -> values.problemOf(value).map(why -> "The value " + why));
        if (problem.isPresent()) {
            throw new IllegalArgumentException(refusal(problem.get()));
        }
    }

    /**
     * Reads a file to its end.
     *
     * @throws IOException if it is invalid, or the map's programs could not read one of its entries
     */
    public void check(FileFormat.Source file) throws IOException {
        for (Optional<StoredRecord> next = file.next(); next.isPresent(); next = file.next()) {
            Optional<String> problem = problemOf(next.get(), file);
            if (problem.isPresent()) {
                throw new IOException(refusal(problem.get()));
            }
        }
    }

    /** A class may order its fields in its own way, so the keys of an exact export are taken to be as a program wrote them. */
    private Optional<String> problemOf(StoredRecord record, FileFormat.Source file) {
        if (record.values().isEmpty() || file.origin().isPresent() && LeaseKeys.isLease(record)) {
            return Optional.empty();
        }
        return problemOfKey(record.key())
                .or(() -> file.origin().isPresent() ? Optional.empty() : problemOfLayout(record.key()))
                .map(why -> "The key at " + file.place() + " " + why)
                .or(() -> record.values().stream()
                        .flatMap(value -> values.problemOf(value.bytes()).stream())
                        .findFirst()
                        .map(why -> "The value at " + file.place() + " " + why));
    }

    private Optional<String> problemOfKey(byte[] key) {
        return NamedKeys.isReserved(key) ? Optional.of("belongs to a named TypedMap.") : keys.problemOf(keyText(key));
    }

    private Optional<String> problemOfLayout(byte[] key) {
        return Optional.of(storedKey(key))
                .filter(stored -> keys.mayBeJson() && !Arrays.equals(stored, key))
                .map(stored -> "would not be found. Write it without spaces and with sorted fields, as "
                        + Bytes.show(stored, false) + ".");
    }

    private String refusal(String problem) {
        return "Keyspace '" + name + "' is a map of " + keys.name() + " to " + values.name() + ". " + problem
                + " Nothing was changed.";
    }
}
