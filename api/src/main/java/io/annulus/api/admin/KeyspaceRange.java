package io.annulus.api.admin;

import io.annulus.api.ring.Token;
import java.util.Objects;

/**
 * A range of tokens in one keyspace. Ranges are ordered by keyspace, then by token.
 *
 * @param keyspace name of the keyspace
 * @param first first token, inclusive
 * @param last last token, inclusive
 */
public record KeyspaceRange(String keyspace, Token first, Token last) implements Comparable<KeyspaceRange> {

    public KeyspaceRange {
        Objects.requireNonNull(keyspace, "keyspace");
        if (first.compareTo(last) > 0) {
            throw new IllegalArgumentException("The range begins at token " + first + ", after its end " + last + ".");
        }
    }

    /** Whether it shares a token with another range of the same keyspace. */
    public boolean overlaps(KeyspaceRange other) {
        return keyspace.equals(other.keyspace) && first.compareTo(other.last) <= 0 && other.first.compareTo(last) <= 0;
    }

    /** Whether all of another range lies in it. */
    public boolean contains(KeyspaceRange other) {
        return keyspace.equals(other.keyspace) && first.compareTo(other.first) <= 0 && other.last.compareTo(last) <= 0;
    }

    /** The tokens that it shares with a range that overlaps it. */
    public KeyspaceRange intersection(KeyspaceRange other) {
        return new KeyspaceRange(
                keyspace,
                first.compareTo(other.first) >= 0 ? first : other.first,
                last.compareTo(other.last) <= 0 ? last : other.last);
    }

    @Override
    public int compareTo(KeyspaceRange other) {
        int order = keyspace.compareTo(other.keyspace);
        order = order != 0 ? order : first.compareTo(other.first);
        return order != 0 ? order : last.compareTo(other.last);
    }

    @Override
    public String toString() {
        return "tokens " + first + " to " + last + " of keyspace '" + keyspace + "'";
    }
}
