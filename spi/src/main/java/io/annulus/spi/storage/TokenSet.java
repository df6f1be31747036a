package io.annulus.spi.storage;

import io.annulus.api.admin.KeyspaceRange;
import io.annulus.api.ring.Token;
import java.util.List;
import java.util.Optional;

/**
 * The tokens that a scan asks for. Immutable.
 *
 * @param ranges sorted and disjoint; their keyspace is ignored
 */
public record TokenSet(List<KeyspaceRange> ranges) {

    /** Every token. */
    public static final TokenSet ALL = new TokenSet(List.of(new KeyspaceRange("", new Token(0, 0), new Token(-1, -1))));

    /** Copies the list. */
    public TokenSet {
        ranges = List.copyOf(ranges);
    }

    /** Whether a token is in the set. */
    public boolean contains(Token token) {
        return ceiling(token).filter(token::equals).isPresent();
    }

    /** The least token of the set that is not before this one. */
    public Optional<Token> ceiling(Token token) {
        int low = 0;
        int high = ranges.size();
        while (low < high) {
            int middle = low + high >>> 1;
            if (ranges.get(middle).last().compareTo(token) < 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        if (low == ranges.size()) {
            return Optional.empty();
        }
        Token first = ranges.get(low).first();
        return Optional.of(first.compareTo(token) > 0 ? first : token);
    }
}
