package io.annulus.support.scan;

import io.annulus.api.ring.Token;
import io.annulus.spi.message.CopyReply;
import io.annulus.spi.repair.Page;
import io.annulus.spi.repair.Span;
import io.annulus.spi.runtime.Completion;
import io.annulus.spi.runtime.EventLoop;
import io.annulus.spi.storage.Entry;
import io.annulus.spi.storage.Table;
import io.annulus.spi.storage.TokenSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Reads one page of a span. A scan is bounded by its number of records alone, and these may be large, so it takes one at first and
 * then more and more, but only as many as fit by the largest one seen; other work of the loop comes between two scans. Used on the event loop, once.
 */
public final class PageReader {

    /** A scan of a table, or of what is left of a damaged one. */
    @FunctionalInterface
    public interface Scan {

        /** As {@link Table#scan}. */
        void read(Token from, Token to, Optional<byte[]> afterKey, int limit, Completion<List<Entry>> completion);

        /** A scan of some tokens of a table. */
        static Scan of(Table table, TokenSet wanted) {
            return (from, to, afterKey, limit, done) -> table.scan(wanted, from, to, afterKey, limit, done);
        }
    }

    private static final int FIRST_LIMIT = 1;
    private static final long GROWTH = 4;

    private final EventLoop loop;
    private final Scan scan;
    private final Span span;
    private final int maxBytes;
    private final Completion<Page> completion;
    private final List<Entry> entries = new ArrayList<>();
    private long bytes;
    private long largest = 1;

    private PageReader(EventLoop loop, Scan scan, Span span, int maxBytes, Completion<Page> completion) {
        this.loop = loop;
        this.scan = scan;
        this.span = span;
        this.maxBytes = maxBytes;
        this.completion = completion;
    }

    /** Fails as the scan does. */
    public static void read(EventLoop loop, Scan scan, Span span, int maxBytes, Completion<Page> completion) {
        new PageReader(loop, scan, span, maxBytes, completion).next(FIRST_LIMIT);
    }

    private void next(int limit) {
        Span rest = entries.isEmpty() ? span : span.after(entries.get(entries.size() - 1));
        scan.read(
                rest.first(),
                rest.last(),
                rest.afterKey(),
                limit,
                Completion.of(found -> take(found, limit), completion::onFailure));
    }

    private void take(List<Entry> found, int limit) {
        for (Entry entry : found) {
            if (!span.contains(entry)) {
                end(true);
                return;
            }
            long size = Page.bytesOf(entry);
            if (!entries.isEmpty() && bytes + size > maxBytes) {
                end(false);
                return;
            }
            entries.add(entry);
            bytes += size;
            largest = Math.max(largest, size);
            if (span.endsWith(entry) || entries.size() == CopyReply.MAX_ENTRIES) {
                end(span.endsWith(entry));
                return;
            }
        }
        if (found.size() < limit) {
            end(true);
        } else {
            int next = nextLimit(limit);
            loop.executeInBackground(() -> next(next));
        }
    }

    /** One more than fits tells that the page is full. */
    private int nextLimit(int before) {
        long fitting = Math.max(0, maxBytes - bytes) / largest + 1;
        return (int) Math.min(fitting, Math.min(GROWTH * before, CopyReply.MAX_ENTRIES));
    }

    private void end(boolean isWhole) {
        completion.onResult(new Page(span, entries, isWhole));
    }
}
