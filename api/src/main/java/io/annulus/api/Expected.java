package io.annulus.api;

import java.util.Arrays;
import java.util.Optional;

/** What a conditional write requires of a key in a linearizable keyspace. Immutable. */
public final class Expected {
    private static final Expected ABSENT = new Expected(0, Optional.empty());

    private static final Expected UNWRITTEN = new Expected(0, Optional.empty());

    private final long version;
    private final Optional<byte[]> value;

    private Expected(long version, Optional<byte[]> value) {
        this.version = version;
        this.value = value;
    }

    /** The key has no value: it was never written, was deleted, or has expired. */
    public static Expected absent() {
        return ABSENT;
    }

    /**
     * The key's value has this version. A key never has the same version twice, not even after a delete.
     *
     * @param version of a {@link ConditionalResult}, or the sequence of the dot of a read or write; 0 means {@link #absent}
     */
    public static Expected version(long version) {
        if (version < 0) {
            throw new IllegalArgumentException(
                    "Version " + version + " is negative. Pass the version of a result, or 0 for an absent key.");
        }
        return new Expected(version, Optional.empty());
    }

    /** The key's value has these bytes, which are copied. */
    public static Expected value(byte[] value) {
        return new Expected(0, Optional.of(value.clone()));
    }

    /** The key is as a read found it. */
    public static Expected unchanged(ReadResult read) {
        return version(versionOf(read));
    }

    /** The version that a read of a linearizable keyspace found, or 0 if the key has no value. */
    public static long versionOf(ReadResult read) {
        return read instanceof ReadResult.Found found
                ? found.siblings().get(0).dot().sequence()
                : 0;
    }

    /** For the store: as {@link #absent}, and the key has no tombstone either. */
    public static Expected unwritten() {
        return UNWRITTEN;
    }

    /** For the store: whether a key with this value and version meets the condition. */
    public boolean isMetBy(Optional<byte[]> current, long currentVersion) {
        if (this == UNWRITTEN) {
            return current.isEmpty() && currentVersion <= 1;
        }
        if (value.isPresent()) {
            return current.isPresent() && Arrays.equals(value.get(), current.get());
        }
        return version == (current.isPresent() ? currentVersion : 0);
    }

    /** For the store: the memory that it holds. */
    public int bytes() {
        return value.map(bytes -> bytes.length).orElse(0);
    }

    @Override
    public String toString() {
        return value.map(bytes -> "a value of " + bytes.length + " bytes")
                .orElse(version == 0 ? "absent" : "version " + version);
    }
}
