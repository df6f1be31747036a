package io.annulus.api;

import io.annulus.api.ring.Token;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** What a read found. */
public sealed interface ReadResult {

    /** What was seen; goes along with a put or delete that is to replace it. */
    Context context();

    /** What the answer rests on. */
    Receipt receipt();

    /**
     * The one value, or empty when there is none.
     *
     * @throws IllegalStateException when there are siblings
     */
    default Optional<byte[]> value() {
        return this instanceof Found found ? Optional.of(found.single()) : Optional.empty();
    }

    /** All live values; empty when there is none. */
    default List<byte[]> values() {
        return this instanceof Found found
                ? found.siblings().stream().map(Sibling::value).toList()
                : List.of();
    }

    /** Identifies the versions that were found, for {@link Keyspace#getIfChanged}. It is the same on every node, and 0 only if there is no value. */
    default long tag() {
        if (!(this instanceof Found found)) {
            return 0;
        }
        ByteBuffer versions = ByteBuffer.allocate(found.siblings().size() * 3 * Long.BYTES);
        found.siblings().forEach(sibling -> versions.putLong(sibling.dot().origin())
                .putLong(sibling.dot().sequence())
                .putLong(sibling.writtenMillis()));
        return Token.of(versions.array()).low() | 1;
    }

    /**
     * The key has a value, or several that were written concurrently.
     *
     * @param siblings at least one, in order of their dots
     * @param context what was seen
     * @param receipt what the answer rests on
     * @param unmerged why there are several though the keyspace names a merge function; empty text otherwise
     */
    record Found(List<Sibling> siblings, Context context, Receipt receipt, String unmerged) implements ReadResult {

        public Found(List<Sibling> siblings, Context context, Receipt receipt) {
            this(siblings, context, receipt, "");
        }

        public Found {
            Objects.requireNonNull(unmerged, "unmerged");
            siblings = List.copyOf(siblings);
            if (siblings.isEmpty()) {
                throw new IllegalArgumentException("A Found result must have at least one sibling.");
            }
            Objects.requireNonNull(context, "context");
            Objects.requireNonNull(receipt, "receipt");
        }

        /**
         * The only value.
         *
         * @throws IllegalStateException when there are siblings: merge them and put the merge with this context
         */
        public byte[] single() {
            if (siblings.size() > 1) {
                throw new IllegalStateException("The key has " + siblings.size() + " siblings"
                        + (unmerged.isEmpty() ? "" : " because " + unmerged)
                        + ". Merge Found.siblings() and put the merged value with Found.context().");
            }
            return siblings.get(0).value();
        }
    }

    /**
     * The key was deleted, and the replicas that answered still know it.
     *
     * @param context what was seen
     * @param receipt what the answer rests on
     */
    record Tombstone(Context context, Receipt receipt) implements ReadResult {

        public Tombstone {
            Objects.requireNonNull(context, "context");
            Objects.requireNonNull(receipt, "receipt");
        }
    }

    /**
     * The replicas that answered hold nothing of the key.
     *
     * @param context what was seen
     * @param receipt what the answer rests on
     */
    record Absent(Context context, Receipt receipt) implements ReadResult {

        public Absent {
            Objects.requireNonNull(context, "context");
            Objects.requireNonNull(receipt, "receipt");
        }
    }
}
