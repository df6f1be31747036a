package io.annulus.storage.sstable;

import io.annulus.api.ring.Token;
import io.annulus.storage.merge.EntryCursor;
import io.annulus.storage.merge.EntryKey;
import io.annulus.storage.merge.RecordCopier;
import io.annulus.storage.merge.StoredEntry;
import io.annulus.storage.quarantine.TokenRange;
import io.annulus.storage.quarantine.TokenRanges;

/** Walks the entries of a sorted table that the caller holds; reads its file as it goes. One thread. */
final class SSTableCursor implements EntryCursor {

    private final SSTable table;
    private final EntryKey from;
    private final Token to;
    private final TokenRanges passedOver;
    private final PagedIndex index;
    private final RecordCopier copier;
    private byte[] blockBytes = {};
    private IndexPage page;
    private int nextPage;
    private int nextBlock;
    private Block block;
    private int nextEntry;
    private StoredEntry entry;

    SSTableCursor(
            SSTable table, PagedIndex index, EntryKey from, Token to, TokenRanges passedOver, RecordCopier copier) {
        this.copier = copier;
        this.table = table;
        this.from = from;
        this.to = to;
        this.passedOver = passedOver;
        this.index = index;
        this.nextPage = index.top().pageOf(from);
    }

    @Override
    public boolean next() {
        do {
            while (block == null || nextEntry == block.entries()) {
                if (!readNextBlock()) {
                    return false;
                }
            }
            entry = block.entry(nextEntry++, copier);
        } while (!passedOver.isEmpty() && passedOver.contains(entry.place().token()));
        return true;
    }

    @Override
    public StoredEntry entry() {
        return entry;
    }

    /** Blocks read by a walk do not go to the cache: they would drive out what lookups want. */
    private boolean readNextBlock() {
        boolean isFirst = block == null;
        while (page != null && page.has(nextBlock) || readNextPage()) {
            BlockRef next = page.block(nextBlock);
            if (next.range().from().compareTo(to) > 0) {
                return false;
            }
            nextBlock++;
            if (!isPassedOver(next.range())) {
                Block lent = table.lent(next);
                blockBytes = blockBytes.length < lent.size() ? new byte[lent.size()] : blockBytes;
                block = lent.copiedTo(blockBytes, 0);
                nextEntry = isFirst ? block.lowerBound(from) : 0;
                return true;
            }
        }
        return false;
    }

    /** A page that is passed over is not read, because it may be the corrupt part. */
    private boolean readNextPage() {
        TopIndex top = index.top();
        while (nextPage < top.pages() && top.firstToken(nextPage).compareTo(to) <= 0) {
            int number = nextPage++;
            if (!isPassedOver(top.range(number))) {
                page = index.page(number);
                nextBlock = page.blockOf(from);
                return true;
            }
        }
        return false;
    }

    private boolean isPassedOver(TokenRange range) {
        return !passedOver.isEmpty() && passedOver.contains(range);
    }
}
