package io.annulus.resp;

import static java.util.concurrent.CompletableFuture.failedFuture;

import io.annulus.api.Receipt;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.LongPredicate;

/** One attempt at a command, as its handler sees it. Started on the listener's thread, and continued on any. */
final class Call {
    /** Ends an attempt that has had no effect, because its reply does not fit into memory now. */
    static final class NoRoom extends RuntimeException {
        private static final long serialVersionUID = 1L;

        NoRoom() {
            super(null, null, false, false);
        }
    }

    static final int MOST_REPLY_BYTES = 12 << 20;

    private static final int VALUE_OVERHEAD = 3 * Output.PIECE_OVERHEAD + 16;

    final Command command;
    final List<byte[]> words;
    final ClientState client;

    private final LongPredicate memory;
    private Database database;
    private long reserved;
    private long needed;
    private boolean isEnded;
    private Optional<Receipt> receipt = Optional.empty();

    /** @param memory grants what the reply needs beyond the reserved bytes */
    Call(Command command, List<byte[]> words, ClientState client, long reserved, LongPredicate memory) {
        this.command = command;
        this.words = words;
        this.client = client;
        this.reserved = reserved;
        this.memory = memory;
    }

    CompletionStage<Reply> start() {
        try {
            if (command.usesKeyspace()) {
                database = client.server.databases().open(client.keyspace());
            }
            return command.handler().apply(this);
        } catch (RuntimeException e) {
            return failedFuture(e);
        }
    }

    byte[] word(int index) {
        if (index >= words.size()) {
            throw Refusal.syntax();
        }
        return words.get(index);
    }

    byte[] key() {
        return words.get(1);
    }

    Database database() {
        return database;
    }

    /** Accounts for one more value of the reply. A handler must call this before it has any effect. */
    byte[] keep(byte[] value) {
        reserve(value.length + VALUE_OVERHEAD);
        return value;
    }

    synchronized void reserve(long bytes) {
        needed += bytes;
        if (needed > MOST_REPLY_BYTES) {
            throw new Refusal("ERR The reply exceeds " + MOST_REPLY_BYTES + " bytes. Ask for fewer keys, or use SCAN.");
        }
        if (isEnded || needed > reserved && !memory.test(needed - reserved)) {
            throw new NoRoom();
        }
        reserved = Math.max(reserved, needed);
    }

    /** As {@link #keep}, for a value that replaces the earlier ones. */
    synchronized byte[] keepOnly(byte[] value) {
        needed = 0;
        return keep(value);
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
