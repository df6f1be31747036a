package io.annulus.resp;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * Moves the bytes of one client, and stops reading while its pipeline or its share of memory is full. A client that takes no replies may be waiting
 * to finish its own write, so its input is read into a backlog. Owned by the listener's thread.
 */
final class Connection {
    /** What a connection needs next from the listener. */
    enum Need {
        /** An event of its socket, or the end of a command. */
        EVENT,
        /** Another turn, because it has buffered input or more of a reply. */
        TURN,
        /** Memory that other connections hold. */
        MEMORY,
        /** To be closed. */
        CLOSE
    }

    private static final int READ_BYTES = 32 << 10;
    private static final int SCARCE_READ_BYTES = 256;

    final ClientState client;
    final long openedNanos = System.nanoTime();

    private final SelectionKey key;
    private final Wire wire;
    private final Budget.Account account;
    private final Output output;
    private final Pipeline pipeline;
    private final Parser parser;
    private final Input unparsed;
    private long progressNanos = openedNanos;
    private boolean isReadable;
    private boolean isInputOver;
    private boolean isLingering;

    /** @param listener runs a task on the listener's thread, and then gives the connection a turn */
    Connection(SelectionKey key, Wire wire, ClientState client, BiConsumer<Connection, Runnable> listener) {
        this.key = key;
        this.wire = wire;
        this.client = client;
        account = client.server.budget().new Account();
        unparsed = new Input(client.server.budget());
        output = new Output(account);
        pipeline = new Pipeline(client, account, output, task -> listener.accept(this, task));
        parser = new Parser(bytes -> account.take(bytes, isAnswered()));
    }

    void selected() {
        isReadable |= key.isReadable();
    }

    /** Does what is possible without waiting, with at most one read, so that no client holds up the others. */
    Need turn(ByteBuffer scratch) throws IOException {
        if (client.isGone) {
            return Need.CLOSE;
        }
        if (isLingering) {
            return ((SocketChannel) key.channel()).read(scratch.clear()) < 0 ? Need.CLOSE : Need.EVENT;
        }
        boolean owedNothing = !holdsMemory();
        pipeline.answer(isReadable || hasUnqueuedInput());
        if (pipeline.isSkipping()) {
            skip(scratch);
        }
        if (output.writeTo(wire, scratch) || owedNothing) {
            progressNanos = System.nanoTime();
        }
        receive(scratch);
        boolean isStarved = !pipeline.advance() || !unparsed.isEmpty() && isAnswered();
        if (isAnswered() && !client.isEnding) {
            Replies.write(client.subscriptions.takeMessages(), client.protocol, output::add);
        }
        boolean isFlushed = wire.flush();
        if (client.isEnding && isAnswered() && isFlushed) {
            linger();
            return Need.EVENT;
        }
        boolean reads = wantsInput() && isFlushed || wantsBacklog();
        key.interestOps(
                (reads ? SelectionKey.OP_READ : 0) | (output.isEmpty() && isFlushed ? 0 : SelectionKey.OP_WRITE));
        if (reads && wire.hasInput() || pipeline.hasAnswer() && output.isEmpty() && isFlushed) {
            return Need.TURN;
        }
        return isStarved ? Need.MEMORY : Need.EVENT;
    }

    private void receive(ByteBuffer scratch) throws IOException {
        unparsed.feed(this::parse);
        if (!isInputOver && (wantsInput() || wantsBacklog()) && (isReadable || wire.hasInput())) {
            read(scratch);
        }
        client.isEnding |= isInputOver && unparsed.isEmpty();
        if (client.isEnding) {
            unparsed.clear();
        }
    }

    /** It looks for more of a failed pipeline before the last error leaves, because what follows that may be the client's retry. */
    private void skip(ByteBuffer scratch) throws IOException {
        isReadable = true;
        receive(scratch);
        if (pipeline.isEmpty() && !hasUnqueuedInput()) {
            pipeline.caughtUp();
        }
    }

    /** Whether it has read commands, or a part of one, that are not in the pipeline yet. */
    private boolean hasUnqueuedInput() {
        return !unparsed.isEmpty() || !parser.isBetweenCommands() || client.transaction.bytes() > 0;
    }

    private void read(ByteBuffer scratch) throws IOException {
        isReadable = false;
        int ahead = client.user.isPresent() && client.server.budget().isAmple() ? READ_BYTES : SCARCE_READ_BYTES;
        scratch.clear().limit(Math.min(scratch.capacity(), parser.expectedBytes() + ahead));
        isInputOver = wire.read(scratch) < 0;
        scratch.flip();
        pipeline.arrived(scratch.remaining());
        if (unparsed.isEmpty()) {
            parse(scratch);
        }
        unparsed.add(scratch);
    }

    private void parse(ByteBuffer in) {
        try {
            while (!client.isEnding && pipeline.takesMore()) {
                Optional<Parser.Request> next = parser.next(in, limits());
                if (next.isEmpty()) {
                    return;
                }
                if (next.get().words().isEmpty()) {
                    account.adjust(-next.get().bytes());
                } else {
                    client.transaction.onRequest(isAnswered() && !in.hasRemaining());
                    add(next.get());
                }
            }
        } catch (Refusal malformed) {
            pipeline.add(Job.refusing("", malformed), 0, false);
            client.isEnding = true;
        }
    }

    /** The memory of a queued command is returned with the command that ends its transaction. */
    private void add(Parser.Request request) {
        long queuedBytes = client.transaction.bytes();
        Job job = Commands.resolve(request, client);
        pipeline.add(job, request.bytes() + queuedBytes - client.transaction.bytes(), request.isPart());
    }

    private Parser.Limits limits() {
        if (client.user.isEmpty()) {
            return Parser.Limits.ANONYMOUS;
        }
        return client.transaction.queues("DEL") ? Parser.Limits.QUEUED : Parser.Limits.AUTHENTICATED;
    }

    private boolean wantsBacklog() {
        return !output.isEmpty()
                && !client.isEnding
                && !isInputOver
                && client.user.isPresent()
                && unparsed.hasRoom()
                && !wire.mustFlush();
    }

    boolean hasBacklog() {
        return !unparsed.isEmpty() && !output.isEmpty();
    }

    private boolean holdsMemory() {
        return account.held() > 0 || !unparsed.isEmpty();
    }

    private boolean wantsInput() {
        return !client.isEnding
                && unparsed.isEmpty()
                && pipeline.takesMore()
                && (client.user.isPresent() || output.isEmpty());
    }

    private boolean isAnswered() {
        return pipeline.isEmpty() && output.isEmpty();
    }

    /** Closing a socket with unread input resets it, and the client could lose its last replies. */
    private void linger() throws IOException {
        isLingering = true;
        progressNanos = System.nanoTime();
        wire.endOutput();
        key.interestOps(SelectionKey.OP_READ);
    }

    boolean isLingering() {
        return isLingering;
    }

    /** For how long it has held memory or lingered without delivering anything, unless it waits for the store. */
    long stalledNanos(long nowNanos) {
        if (pipeline.isRunning() && output.isEmpty()) {
            progressNanos = nowNanos;
        }
        return client.isEnding || holdsMemory() ? nowNanos - progressNanos : 0;
    }

    /** Commands that have not started never do. The memory is returned by the call that follows the last running one. */
    void close() throws IOException {
        client.isGone = true;
        unparsed.clear();
        pipeline.abandon();
        if (!pipeline.isRunning()) {
            account.close();
        }
        key.channel().close();
    }
}
