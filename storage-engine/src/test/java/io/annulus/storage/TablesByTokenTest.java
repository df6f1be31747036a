package io.annulus.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.ring.Token;
import io.annulus.storage.cache.BlockCache;
import io.annulus.storage.sstable.BlockStore;
import io.annulus.storage.sstable.SSTable;
import io.annulus.storage.sstable.SSTableFixture;
import io.annulus.storage.sstable.SSTableInfo;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TablesByTokenTest extends SSTableFixture {

    private final BlockStore blocks = blocks(new BlockCache(0));
    private final List<SSTable> tables = new ArrayList<>();

    @Test
    void allTablesThatCoverATokenAreListedInOrder() throws IOException {
        for (int size = 0; size < 40; size++) {
            TablesByToken byToken = new TablesByToken(tables);
            List<Token> tokens = new ArrayList<>(List.of(new Token(0, 0), new Token(-1, -1)));
            tables.forEach(table ->
                    tokens.addAll(List.of(table.info().first(), table.info().last())));
            for (Token token : tokens) {
                IntPredicate covers = position -> tables.get(position).info().covers(token);
                assertEquals(
                        IntStream.range(0, size).filter(covers).boxed().toList(),
                        Arrays.stream(byToken.near(token))
                                .filter(covers)
                                .boxed()
                                .toList());
            }
            long first = random.nextLong();
            add(first, first | random.nextLong() >>> random.nextInt(16));
        }
    }

    @Test
    void aLookupVisitsOneShardOfEachRun() throws IOException {
        for (int bits : new int[] {2, 5, 8}) {
            for (long shard = 0; shard < 1 << bits; shard++) {
                add(shard << 64 - bits, (shard + 1 << 64 - bits) - 1);
            }
        }
        TablesByToken byToken = new TablesByToken(tables);
        assertTrue(random.longs(1000).allMatch(high -> byToken.near(new Token(high, 0)).length == 3));
    }

    /** The table has no file, which does not affect its range. */
    private void add(long first, long last) throws IOException {
        SSTableInfo info =
                new SSTableInfo(tables.size(), 1, 1, 1, 0, new Token(first, 0), new Token(last, -1), 1, 1, List.of());
        tables.add(SSTable.open(directory, info, blocks));
    }
}
