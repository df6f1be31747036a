package io.annulus.replication.keyspace.operation;

import io.annulus.api.KeyspaceSettings;
import io.annulus.api.LimitExceededException;
import io.annulus.api.ReadOptions;
import io.annulus.api.Receipt;
import io.annulus.api.WriteOptions;
import io.annulus.api.ring.Token;
import io.annulus.internal.PriorRead;
import io.annulus.internal.ValueLimit;
import io.annulus.replication.node.context.NodeContext;
import io.annulus.replication.node.context.Placement;
import io.annulus.spi.version.Versioning;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

/** Checks the arguments of a handle's calls, and throws {@link IllegalArgumentException}. Any thread. */
public record ArgumentChecks(NodeContext node, Versioning versioning, Supplier<InForce> inForce) {

    private static final int MAX_TIMEOUT_MILLIS = 600_000;
    /**
     * Checks a key.
     *
     * @throws IllegalArgumentException when it is empty or too long
     */
    public static void checkKey(byte[] key) {
        Objects.requireNonNull(key, "key");
        if (key.length < 1 || key.length > KeyspaceSettings.MAX_KEY_BYTES) {
            throw new IllegalArgumentException(
                    "The key has " + key.length + " bytes, but must have 1 to " + KeyspaceSettings.MAX_KEY_BYTES
                            + ". Use a " + (key.length < 1 ? "longer key" : "shorter key, or a hash of it") + ".");
        }
    }

    /** What rests on an old answer replaces nothing that was written since, and gathers siblings. */
    public static void checkFresh(ReadOptions options) {
        for (Optional<ReadOptions> each = Optional.of(options);
                each.isPresent();
                each = each.get().next()) {
            if (each.get().level() == ReadOptions.Level.BOUNDED) {
                throw new IllegalArgumentException("An update must read current data, but " + each.get()
                        + " may return stale data. Use another read level, such as ReadOptions.defaults().");
            }
        }
    }

    public void checkLevels(ReadOptions options, byte[] key) {
        for (Optional<ReadOptions> each = Optional.of(options);
                each.isPresent();
                each = each.get().next()) {
            checkCount("R", each.get().replicas(), key);
        }
    }

    public void checkWrite(byte[] key, WriteOptions options) {
        Objects.requireNonNull(options, "options");
        for (Optional<WriteOptions> each = Optional.of(options);
                each.isPresent();
                each = each.get().next()) {
            checkCount("W", each.get().acks(), key);
            if (inForce.get().rules().isBounded() && each.get().sloppy().orElse(false)) {
                throw new IllegalArgumentException("Keyspace '" + settings().name()
                        + "' has maxVersionsBehind, so it cannot use a sloppy quorum. Remove that option.");
            }
        }
        if (options.isOverwriting()) {
            PriorRead.seenIn(options.context()).ifPresent(versioning::verifyContext);
        } else {
            versioning.verifyContext(options.context().toBytes());
        }
    }

    /** A program may ask for as many as its file names, and for more where the ring gives the keyspace more. */
    private void checkCount(String letter, int asked, byte[] key) {
        int configured = Math.max(settings().copies(), inForce.get().filedCopies());
        if (asked > configured) {
            int copies = Math.max(configured, mostCopies(key));
            if (asked > copies) {
                throw new IllegalArgumentException(letter + " = " + asked + " exceeds the replication factor N = "
                        + copies + " of keyspace '" + settings().name() + "'. Request 1 to " + copies + ".");
            }
        }
    }

    public void checkDelete(byte[] key, WriteOptions options) {
        checkWrite(key, options);
        if (options.ttlMillis() != 0) {
            throw new IllegalArgumentException("A delete cannot have a TTL, but the options specify "
                    + options.ttlMillis() + " ms. Remove the TTL.");
        }
    }

    /** A context and a write id belong to one key. */
    public static void checkBatch(WriteOptions options) {
        if (options.writeId().isPresent() || options.namesVersions()) {
            throw new IllegalArgumentException(
                    "A batch cannot have a write id or the context of a key. Use WriteOptions.defaults().");
        }
    }

    /** @throws LimitExceededException if the value is too large for this keyspace */
    public void checkSize(byte[] value, WriteOptions options) {
        if (value.length > settings().maxValueBytes()) {
            throw tooLarge(value, options);
        }
    }

    LimitExceededException tooLarge(byte[] value, WriteOptions options) {
        return new LimitExceededException(
                "The value of " + value.length + " bytes exceeds the limit of "
                        + settings().maxValueBytes() + " bytes for keyspace '"
                        + settings().name()
                        + "'. The write was not applied. Store a smaller value, " + ValueLimit.orRaise(settings()),
                Receipt.none(options.acks()));
    }

    public static void checkIteration(ReadOptions options) {
        if (options.level() == ReadOptions.Level.ATOMIC
                || options.level() == ReadOptions.Level.BOUNDED
                || options.session().isPresent()
                || options.fallback().isPresent()) {
            throw new IllegalArgumentException(
                    "An iteration cannot be atomic or bounded, or have a session or a fallback. Set only R and a timeout.");
        }
    }

    /** Checks a key and copies it, because memtables and hints keep it after the call has completed. */
    public static byte[] ownKey(byte[] key) {
        checkKey(key);
        return key.clone();
    }

    public void checkUpdate(byte[] key, WriteOptions write) {
        if (write.namesVersions()) {
            throw new IllegalArgumentException(
                    "An update reads the context itself. Remove the context from the write options.");
        }
        if (write.writeId().isPresent()) {
            throw new IllegalArgumentException("An update may be tried several times, so it cannot use write id "
                    + write.writeId().get() + ". Remove the write id from the options.");
        }
        checkKey(key);
        checkWrite(key, write);
    }

    /** How many copies of a key there are by the ring, 0 when there is none; any thread. */
    public int mostCopies(byte[] key) {
        return node.ring()
                .current()
                .filter(ring -> ring.owningMembers() > 0)
                .map(ring -> new Placement(ring.replicas(Token.of(key), settings()), false, false).mostCopies())
                .orElse(0);
    }

    private KeyspaceSettings settings() {
        return inForce.get().settings();
    }

    /** Checks the time that a call of {@code Annulus} may take. */
    public static void checkTimeout(int timeoutMillis) {
        if (timeoutMillis < 1 || timeoutMillis > MAX_TIMEOUT_MILLIS) {
            throw new IllegalArgumentException(
                    "Timeout of " + timeoutMillis + " ms is out of range (1 to " + MAX_TIMEOUT_MILLIS + ").");
        }
    }
}
