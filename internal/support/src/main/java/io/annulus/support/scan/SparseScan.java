package io.annulus.support.scan;

import io.annulus.api.admin.KeyspaceRange;
import io.annulus.api.ring.Token;
import io.annulus.spi.runtime.Completion;
import io.annulus.spi.runtime.EventLoop;
import io.annulus.spi.storage.Entry;
import io.annulus.support.loop.Completions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A scan that returns only the records of some ranges. It scans across the gaps, and skips the rest of a gap once a scan ends in it. So the number of
 * scans follows the records or the ranges, whichever are fewer. Used on the event loop.
 *
 * @param ranges sorted and disjoint
 */
public record SparseScan(EventLoop loop, PageReader.Scan table, List<KeyspaceRange> ranges) implements PageReader.Scan {

    /** Whether a token lies in one of some sorted, disjoint ranges. */
    public static boolean contains(List<KeyspaceRange> ranges, Token token) {
        return firstNotBefore(ranges, token)
                .filter(range -> range.first().compareTo(token) <= 0)
                .isPresent();
    }

    private static Optional<KeyspaceRange> firstNotBefore(List<KeyspaceRange> ranges, Token token) {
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
        return low < ranges.size() ? Optional.of(ranges.get(low)) : Optional.empty();
    }

    @Override
    public void read(Token from, Token to, Optional<byte[]> afterKey, int limit, Completion<List<Entry>> completion) {
        read(from, to, afterKey, limit, new ArrayList<>(), completion);
    }

    private void read(
            Token from,
            Token to,
            Optional<byte[]> afterKey,
            int limit,
            List<Entry> found,
            Completion<List<Entry>> completion) {
        Optional<Token> next = firstNotBefore(ranges, from).map(KeyspaceRange::first);
        if (next.isEmpty() || next.get().compareTo(to) > 0) {
            completion.onResult(found);
            return;
        }
        boolean isInGap = next.get().compareTo(from) > 0;
        int wanted = limit - found.size();
        table.read(
                isInGap ? next.get() : from,
                to,
                isInGap ? Optional.empty() : afterKey,
                wanted,
                Completions.then(completion, entries -> {
                    entries.stream()
                            .filter(entry -> contains(ranges, entry.token()))
                            .forEach(found::add);
                    if (entries.size() < wanted || found.size() == limit) {
                        completion.onResult(found);
                    } else {
                        Entry last = entries.get(wanted - 1);
                        loop.executeInBackground(
                                () -> read(last.token(), to, Optional.of(last.key()), limit, found, completion));
                    }
                }));
    }
}
