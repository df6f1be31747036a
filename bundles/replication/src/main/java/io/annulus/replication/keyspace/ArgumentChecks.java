package io.annulus.replication.keyspace;

import io.annulus.api.KeyspaceMode;
import io.annulus.api.LimitExceededException;
import io.annulus.api.ReadOptions;
import io.annulus.api.Receipt;
import io.annulus.api.WriteOptions;
import java.util.Objects;
import java.util.Optional;

/** Checks the arguments of a handle's calls, and throws {@link IllegalArgumentException}. Any thread. */
record ArgumentChecks(StoreKeyspace store, Operations operations) {
    /** What rests on an old answer replaces nothing that was written since, and gathers siblings. */
    static void checkFresh(ReadOptions options) {
        for (Optional<ReadOptions> each = Optional.of(options);
                each.isPresent();
                each = each.get().next()) {
            if (each.get().level() == ReadOptions.Level.BOUNDED) {
                throw new IllegalArgumentException("An update must read current data, but " + each.get()
                        + " may return stale data. Use another read level, such as ReadOptions.defaults().");
            }
        }
    }

    void checkLevels(ReadOptions options, byte[] key) {
        for (Optional<ReadOptions> each = Optional.of(options);
                each.isPresent();
                each = each.get().next()) {
            checkCount("R", each.get().replicas(), key);
        }
    }

    static void checkKey(byte[] key) {
        Objects.requireNonNull(key, "key");
        Operations.checkKey(key);
    }

    void checkWrite(byte[] key, WriteOptions options) {
        Objects.requireNonNull(options, "options");
        for (Optional<WriteOptions> each = Optional.of(options);
                each.isPresent();
                each = each.get().next()) {
            checkCount("W", each.get().acks(), key);
            if (store.rules().isBounded() && each.get().sloppy().orElse(false)) {
                throw new IllegalArgumentException(
                        "Keyspace '" + store.settings().name()
                                + "' has maxVersionsBehind, so it cannot use a sloppy quorum. Remove that option.");
            }
        }
        if (!options.isOverwriting()) {
            operations.checkContext(options.context().toBytes());
        } else if (options.writeId().isPresent() && store.settings().mode() == KeyspaceMode.CAUSAL) {
            throw new IllegalArgumentException(
                    "An overwriting write cannot have a write id, because a retry would replace later writes. Pass the context of a read instead.");
        }
    }

    /** A program may ask for as many as its file names, and for more where the ring gives the keyspace more. */
    private void checkCount(String letter, int asked, byte[] key) {
        int configured = Math.max(store.settings().copies(), store.filedCopies());
        if (asked > configured) {
            int copies = Math.max(configured, operations.mostCopies(store.settings(), key));
            if (asked > copies) {
                throw new IllegalArgumentException(letter + " = " + asked + " exceeds the replication factor N = "
                        + copies + " of keyspace '" + store.settings().name() + "'. Request 1 to " + copies + ".");
            }
        }
    }

    void checkDelete(byte[] key, WriteOptions options) {
        checkWrite(key, options);
        if (options.ttlMillis() != 0) {
            throw new IllegalArgumentException("A delete cannot have a TTL, but the options specify "
                    + options.ttlMillis() + " ms. Remove the TTL.");
        }
        if (store.settings().mode() == KeyspaceMode.CAUSAL && options.context().isNone()) {
            throw new IllegalArgumentException("A delete without a context would remove nothing in causal keyspace '"
                    + store.settings().name()
                    + "'. Read the key and pass the context of the result, or use WriteOptions.overwriting().");
        }
    }

    /** A context and a write id belong to one key. */
    static void checkBatch(WriteOptions options) {
        if (options.writeId().isPresent() || !options.context().isNone() && !options.isOverwriting()) {
            throw new IllegalArgumentException(
                    "A batch cannot have a write id or the context of a key. Use WriteOptions.defaults() or overwriting().");
        }
    }

    /** @throws LimitExceededException if the value is too large for this keyspace */
    void checkSize(byte[] value, WriteOptions options) {
        if (value.length > store.settings().maxValueBytes()) {
            throw tooLarge(value, options);
        }
    }

    LimitExceededException tooLarge(byte[] value, WriteOptions options) {
        return new LimitExceededException(
                "The value of " + value.length + " bytes exceeds the limit of "
                        + store.settings().maxValueBytes() + " bytes for keyspace '"
                        + store.settings().name()
                        + "'. The write was not applied. Store a smaller value, or raise maxValueBytes in"
                        + " annulus.keyspace-" + store.settings().name() + ".cfg on every node.",
                Receipt.none(options.acks()));
    }
}
