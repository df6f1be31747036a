package io.annulus.resp;

import static java.util.concurrent.CompletableFuture.failedFuture;

import io.annulus.api.Receipt;
import io.annulus.spi.resp.Reply;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** One attempt at a command, as its handler sees it. Started on the listener's thread, and continued on any. */
final class Call {
    /** Ends an attempt that has had no effect, because its reply does not fit into memory now. */
    static final class NoRoom extends RuntimeException {
        private static final long serialVersionUID = 1L;

        NoRoom() {
            super("The port has no memory for the reply.", null, false, false);
        }
    }

    static final int MOST_REPLY_BYTES = 12 << 20;

    final Job job;
    final ClientState client;

    private final Budget.Account account;
    private Store store;
    private long reserved;
    private long needed;
    private boolean isFirst;
    private boolean isEnded;
    private Optional<Receipt> receipt = Optional.empty();
    private Optional<Spool> rest = Optional.empty();

    /** @param account grants what the reply needs beyond the reserved bytes */
    Call(Job job, ClientState client, long reserved, Budget.Account account, boolean isFirst) {
        this.job = job;
        this.client = client;
        this.reserved = reserved;
        this.account = account;
        this.isFirst = isFirst;
    }

    CompletionStage<Reply> start() {
        try {
            if (job.access().usesKeyspace()) {
                store = client.server.databases().open(client.keyspace());
            }
            return job.handler().apply(this);
        } catch (RuntimeException e) {
            return failedFuture(e);
        }
    }

    Store store() {
        return store;
    }

    /** Gets memory like the first command of a pipeline, because it could not start again. */
    synchronized void goFirst() {
        isFirst = true;
    }

    /** Stops the work of an attempt that has already failed, and of a read whose client is gone. */
    synchronized void checkWanted() {
        if (isEnded || client.isGone && !job.access().writes()) {
            throw Refusal.tryAgain("Nobody waits for the reply.");
        }
    }

    /** Accounts for more of the reply. A handler must call this before it has any effect. */
    synchronized void reserve(long bytes) {
        needed += bytes;
        if (needed > MOST_REPLY_BYTES) {
            throw Refusal.refused("The reply exceeds " + MOST_REPLY_BYTES + " bytes. Ask for fewer keys.");
        }
        if (isEnded || needed > reserved && !account.take(needed - reserved, isFirst)) {
            throw new NoRoom();
        }
        reserved = Math.max(reserved, needed);
    }

    /** Has these bytes follow the reply. Call it only when the command has succeeded. */
    synchronized void append(Spool items) {
        rest = Optional.of(items);
    }

    synchronized Optional<Spool> rest() {
        return rest;
    }

    synchronized long neededBytes() {
        return needed;
    }

    /** Takes no more memory, and returns what it has. */
    synchronized long end() {
        isEnded = true;
        return reserved;
    }

    /** Of several receipts, it keeps the weakest. */
    synchronized void note(Receipt next) {
        if (receipt.isEmpty() || next.guarantee().compareTo(receipt.get().guarantee()) <= 0) {
            receipt = Optional.of(next);
        }
    }

    synchronized Optional<Receipt> receipt() {
        return receipt;
    }
}
