package io.annulus.resp;

import io.annulus.api.AnnulusException;
import io.annulus.api.Receipt;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The unanswered commands of one connection. They run concurrently, except that each waits for the earlier ones that share a key with it,
 * and they are answered in order. Owned by the listener's thread.
 *
 * <p>The size of a value is unknown until it is read. A command reserves an estimate, and if its value then does not fit, the value is
 * dropped and the command starts again when there is room. It keeps its place in the order of its keys meanwhile.
 */
final class Pipeline {
    private static final Logger LOG = LoggerFactory.getLogger(Pipeline.class);
    private static final int MOST_COMMANDS = 128;

    /** Covers the objects of a running command, and a reply without values. */
    private static final int LEAST_BYTES = 2 << 10;

    private final Deque<Slot> slots = new ArrayDeque<>(1);
    private final ClientState client;
    private final Budget.Account account;
    private final Output output;
    private final Executor listener;
    private final Runnable resume = this::resume;
    private Map<String, Slot> lastOfKey = new HashMap<>();
    private long estimatedBytes = 256 << 10;
    private int running;

    private enum State {
        WAITING,
        RUNNING,
        DONE
    }

    private static final class Slot {
        final Parser.Request request;
        final Command command;
        final List<String> keys = new ArrayList<>(1);
        final List<Slot> followers = new ArrayList<>();
        State state = State.WAITING;
        int blockers;
        long windowBytes;
        long replyBytes = LEAST_BYTES;
        Reply reply;
        Optional<Receipt> receipt;

        Slot(Parser.Request request, Command command) {
            this.request = request;
            this.command = command;
        }
    }

    /** @param listener runs a task on the listener's thread, and then has {@link #advance} called */
    Pipeline(ClientState client, Budget.Account account, Output output, Executor listener) {
        this.client = client;
        this.account = account;
        this.output = output;
        this.listener = listener;
    }

    boolean isEmpty() {
        return slots.isEmpty();
    }

    /** Whether it waits for the store. */
    boolean isRunning() {
        return running > 0 || client.server.window().isWaiting(resume);
    }

    /** Nothing is parsed behind a command that may change the user, the database or the protocol. */
    boolean takesMore() {
        return isEmpty()
                || slots.size() < MOST_COMMANDS && slots.getLast().command.scope() != Command.Scope.EVERYTHING;
    }

    void add(Parser.Request request, Command command) {
        Slot slot = new Slot(request, command);
        for (byte[] bytes : command.keys(request.words())) {
            String key = Words.text(bytes);
            slot.keys.add(key);
            Slot before = lastOfKey.put(key, slot);
            if (before != null && before != slot) {
                before.followers.add(slot);
                slot.blockers++;
            }
        }
        slots.add(slot);
    }

    /** Moves finished replies to the output. */
    void answer() {
        while (!isEmpty() && slots.getFirst().state == State.DONE) {
            Slot slot = slots.removeFirst();
            slot.reply.writeTo(output::add, client.protocol);
            account.adjust(-slot.request.bytes() - slot.replyBytes);
            if (slot.command.usesKeyspace()) {
                client.lastReceipt = slot.receipt;
            }
            if (isEmpty()) {
                // A map keeps its largest table.
                lastOfKey = new HashMap<>();
            }
        }
    }

    /** Starts the commands whose turn has come, as far as there is memory. Returns false if only other connections can free it. */
    boolean advance() {
        for (Slot slot : slots) {
            boolean isHead = slot == slots.getFirst();
            if (slot.state == State.WAITING
                    && slot.blockers == 0
                    && (isHead || slot.command.scope() != Command.Scope.EVERYTHING)) {
                boolean isFirst = isHead && output.isEmpty();
                long bytes = isFirst ? slot.replyBytes : Math.max(slot.replyBytes, estimatedBytes);
                if (!account.take(bytes, isFirst)) {
                    return !isFirst;
                }
                slot.windowBytes = windowBytes(slot);
                if (!client.server.window().enter(resume, slot.windowBytes)) {
                    account.adjust(-bytes);
                    return true;
                }
                start(
                        slot,
                        new Call(
                                slot.command,
                                slot.request.words(),
                                client,
                                bytes,
                                more -> account.take(more, isFirst)));
            }
        }
        return true;
    }

    private long windowBytes(Slot slot) {
        int keys = Math.max(1, Math.min(slot.keys.size(), EachKey.AT_ONCE));
        return slot.command.usesKeyspace() ? keys * client.server.databases().mostBytesOfKey(client.keyspace()) : 0;
    }

    private void resume() {
        if (!advance()) {
            // The connection's next turn reports that it waits for memory.
            listener.execute(() -> {});
        }
    }

    /** Gives up its place in the queue of the window. */
    void abandon() {
        client.server.window().forget(resume);
    }

    private void start(Slot slot, Call call) {
        slot.state = State.RUNNING;
        running++;
        call.start()
                .whenComplete(
                        (reply, failure) -> listener.execute(() -> ended(slot, call, reply, Refusal.causeOf(failure))));
    }

    private void ended(Slot slot, Call call, Reply reply, Throwable failure) {
        running--;
        client.server.window().leave(slot.windowBytes);
        long reserved = call.end();
        long needed = Math.min(Math.max(LEAST_BYTES, call.neededBytes()), Call.MOST_REPLY_BYTES);
        estimatedBytes = Math.max(needed, estimatedBytes / 2);
        if (failure instanceof Call.NoRoom) {
            account.adjust(-reserved);
            slot.replyBytes = needed;
            slot.state = State.WAITING;
            return;
        }
        slot.replyBytes = Math.min(reserved, needed);
        account.adjust(slot.replyBytes - reserved);
        slot.reply = failure == null ? reply : Reply.error(describe(failure));
        slot.receipt = failure instanceof AnnulusException known ? Optional.of(known.receipt()) : call.receipt();
        slot.state = State.DONE;
        slot.keys.forEach(key -> lastOfKey.remove(key, slot));
        slot.followers.forEach(follower -> follower.blockers--);
        client.server.statistics().commands.incrementAndGet();
    }

    private String describe(Throwable failure) {
        client.server.statistics().errors.incrementAndGet();
        if (failure instanceof Refusal) {
            return failure.getMessage();
        }
        if (failure instanceof AnnulusException known) {
            return (known.effect() == AnnulusException.Effect.NOT_APPLIED ? "NOTAPPLIED " : "UNKNOWN ")
                    + known.getMessage();
        }
        LOG.error("A Redis command failed unexpectedly.", failure);
        return "UNKNOWN The command failed unexpectedly and may have been applied. See the node's log.";
    }
}
