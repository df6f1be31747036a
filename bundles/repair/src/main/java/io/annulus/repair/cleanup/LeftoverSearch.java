package io.annulus.repair.cleanup;

import io.annulus.api.admin.KeyspaceRange;
import io.annulus.api.ring.Token;
import io.annulus.internal.transfer.TokenPrefix;
import io.annulus.repair.RepairEnvironment;
import io.annulus.spi.repair.KeyspaceRanges;
import io.annulus.spi.ring.RangeCopy;
import io.annulus.spi.runtime.Completion;
import io.annulus.spi.storage.Entry;
import io.annulus.spi.storage.TokenSet;
import io.annulus.support.loop.Completions;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Finds the arcs of a keyspace that this node does not own and still has records of, reading one record of each. Event loop, once. */
final class LeftoverSearch {

    private final RepairEnvironment environment;
    private final int arcBits;
    private final Completion<List<KeyspaceRange>> completion;
    private final List<KeyspaceRange> foreign;
    private final List<KeyspaceRange> found = new ArrayList<>();

    /** @param foreign sorted ranges of whole arcs */
    LeftoverSearch(
            RepairEnvironment environment,
            int arcBits,
            List<KeyspaceRange> foreign,
            Completion<List<KeyspaceRange>> completion) {
        this.environment = environment;
        this.arcBits = arcBits;
        this.completion = completion;
        this.foreign = foreign;
    }

    /** The rest of the circle beside a node's shares. */
    static List<KeyspaceRange> foreign(String keyspace, List<RangeCopy> shares) {
        List<KeyspaceRange> owned = KeyspaceRanges.merged(shares.stream()
                .map(share -> new KeyspaceRange(keyspace, share.first(), share.last()))
                .toList());
        return KeyspaceRanges.split(new KeyspaceRange(keyspace, new Token(0, 0), new Token(-1, -1)), owned).stream()
                .filter(part -> Collections.binarySearch(owned, part) < 0)
                .toList();
    }

    void start() {
        if (foreign.isEmpty()) {
            completion.onResult(found);
        } else {
            searchFrom(foreign.get(0).first());
        }
    }

    private void searchFrom(Token from) {
        KeyspaceRange last = foreign.get(foreign.size() - 1);
        environment
                .remainsOf(last.keyspace(), new TokenSet(foreign))
                .read(
                        from,
                        last.last(),
                        Optional.empty(),
                        1,
                        Completions.then(completion, entries -> take(last, entries)));
    }

    private void take(KeyspaceRange last, List<Entry> entries) {
        if (!entries.isEmpty()) {
            int arc = entries.get(0).token().arc(arcBits);
            TokenPrefix prefix = new TokenPrefix(arcBits, arc);
            found.add(new KeyspaceRange(last.keyspace(), prefix.first(), prefix.last()));
            if (prefix.last().compareTo(last.last()) < 0) {
                environment.loop().execute(() -> searchFrom(new TokenPrefix(arcBits, arc + 1).first()));
                return;
            }
        }
        environment.loop().execute(() -> completion.onResult(found));
    }
}
