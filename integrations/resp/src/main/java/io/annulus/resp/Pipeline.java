package io.annulus.resp;

import static java.util.concurrent.CompletableFuture.failedFuture;

import io.annulus.api.AnnulusException;
import io.annulus.api.Receipt;
import io.annulus.spi.resp.Reply;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/**
 * The unanswered commands of one connection, which are answered in order. A write waits for all earlier commands and a read for the earlier writes,
 * unless {@code ordered.pipelines} is off. Each always waits for the earlier ones that share a key with it. Owned by the listener's thread.
 *
 * <p>The size of a value is unknown until it is read. A command reserves an estimate, and if its value then does not fit, the value is
 * dropped and the command starts again when there is room. It keeps its place in the order of its keys meanwhile.
 */
final class Pipeline {
    private static final int MOST_COMMANDS = 128;

    /** Covers the objects of a running command, and a reply without values. */
    private static final int LEAST_BYTES = 2 << 10;

    /** No path cuts less than this into TCP segments. */
    private static final int LEAST_SEGMENT_BYTES = 512;

    private final Deque<Slot> slots = new ArrayDeque<>(1);
    private final ClientState client;
    private final Budget.Account account;
    private final Output output;
    private final Executor listener;
    private final PartReplies parts = new PartReplies();
    private final Runnable resume = this::resume;
    private Map<String, Slot> lastOfKey = new HashMap<>();
    private long estimatedBytes = 256 << 10;
    private int running;

    /** The bytes that have arrived since the last reply. */
    private long unansweredBytes;

    /** Whether a write of an ordered pipeline has failed, so that those behind it must not become visible. */
    private boolean isSkipping;

    private enum State {
        WAITING,
        RUNNING,
        DONE
    }

    /** The unfinished commands before a slot. Those of one kind may run together. */
    private enum Behind {
        NOTHING,
        READS,
        PARTS,
        OTHERS;

        static Behind only(Slot slot) {
            return slot.isPart ? PARTS : slot.job.access().writes() ? OTHERS : READS;
        }

        boolean admits(Slot slot) {
            return this == NOTHING || this != OTHERS && this == only(slot);
        }

        Behind and(Slot slot) {
            return admits(slot) ? only(slot) : OTHERS;
        }
    }

    private static final class Slot {
        final Job job;
        final boolean isPart;
        final long requestBytes;
        final List<String> keys = new ArrayList<>(1);
        final List<Slot> followers = new ArrayList<>();
        State state = State.WAITING;
        int blockers;

        /** Whether it has failed, and the commands behind it run nevertheless. */
        boolean hasFailedAlone;

        long windowBytes;
        long replyBytes = LEAST_BYTES;
        Reply reply;
        Optional<Receipt> receipt;
        Optional<Spool> rest = Optional.empty();

        Slot(Job job, long requestBytes, boolean isPart) {
            this.job = job;
            this.isPart = isPart;
            this.requestBytes = requestBytes;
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
        return running > 0
                || client.server.window().isWaiting(resume)
                || client.server.scriptWindow().isWaiting(resume);
    }

    /** Nothing is parsed behind a command that may change the user, the database or the protocol. */
    boolean takesMore() {
        return isEmpty() || slots.size() < MOST_COMMANDS && slots.getLast().job.kind() != Job.Kind.EXCLUSIVE;
    }

    boolean isSkipping() {
        return isSkipping;
    }

    /** Everything that the client has sent is answered. */
    void caughtUp() {
        isSkipping = false;
    }

    /**
     * @param requestBytes the memory to return when it is answered
     * @param isPart whether the next job continues the same command, and replies for both
     */
    void add(Job job, long requestBytes, boolean isPart) {
        Slot slot = new Slot(job, requestBytes, isPart);
        for (byte[] bytes : job.keys()) {
            String key = Words.text(bytes);
            Slot before = lastOfKey.put(key, slot);
            if (before != slot) {
                slot.keys.add(key);
            }
            if (before != null && before != slot) {
                before.followers.add(slot);
                slot.blockers++;
            }
        }
        slots.add(slot);
    }

    void arrived(int bytes) {
        unansweredBytes += bytes;
    }

    /** Whether {@link #answer} has more for the output. */
    boolean hasAnswer() {
        return !isEmpty() && slots.getFirst().state == State.DONE;
    }

    /**
     * Moves finished replies to the output.
     *
     * @param hasMoreInput whether the client has sent commands that are not here yet
     */
    void answer(boolean hasMoreInput) throws IOException {
        while (hasAnswer()) {
            Slot slot = slots.getFirst();
            if (!write(slot, hasMoreInput)) {
                return;
            }
            slots.removeFirst();
            account.adjust(-slot.requestBytes - slot.replyBytes);
            if (slot.job.access().usesKeyspace()) {
                client.lastReceipt = slot.receipt;
            }
            if (isEmpty()) {
                // A map keeps its largest table.
                lastOfKey = new HashMap<>();
            }
        }
    }

    /** Returns false while a spooled reply has more, which follows piece by piece as the client takes it. */
    private boolean write(Slot slot, boolean hasMoreInput) throws IOException {
        if (slot.isPart) {
            parts.add(slot.reply);
            return true;
        }
        Reply reply = parts.finish(slot.reply);
        if (slot.hasFailedAlone && (hasMoreInput || mayWriteBehindFirst()) || mayBeCutShort()) {
            // If go-redis retries the first reply of a pipeline, it sends all of its commands again.
            reply = Refusal.withoutRetry(reply);
        }
        Replies.write(reply, client.protocol, output::add);
        unansweredBytes = 0;
        slot.reply = Replies.NOTHING;
        return slot.rest.isEmpty() || output.isEmpty() && !slot.rest.get().readTo(output::add);
    }

    /** A long pipeline may pause between two commands, and its rest then runs as a new one. */
    private boolean mayBeCutShort() {
        return unansweredBytes >= LEAST_SEGMENT_BYTES
                && slots.stream().filter(slot -> !slot.isPart).count() > 1;
    }

    /** A full pipeline leaves further commands unread. */
    private boolean mayWriteBehindFirst() {
        return slots.size() >= MOST_COMMANDS
                || slots.stream().skip(1).anyMatch(slot -> slot.job.access().writes());
    }

    /** Starts the commands whose turn has come, as far as there is memory. Returns false if only other connections can free it. */
    boolean advance() {
        Behind behind = Behind.NOTHING;
        for (Slot slot : slots) {
            boolean isHead = slot == slots.getFirst();
            boolean mayStart = isHead || !waits(slot, behind);
            if (slot.state == State.WAITING && slot.blockers == 0 && mayStart) {
                boolean isFirst = isHead && output.isEmpty();
                long bytes = isFirst ? slot.replyBytes : Math.max(slot.replyBytes, estimatedBytes);
                if (!account.take(bytes, isFirst)) {
                    return !isFirst;
                }
                slot.windowBytes = windowBytes(slot);
                if (!windowOf(slot).enter(resume, slot.windowBytes)) {
                    account.adjust(-bytes);
                    return true;
                }
                start(slot, new Call(slot.job, client, bytes, account, isFirst));
            }
            behind = slot.state == State.DONE ? behind : behind.and(slot);
        }
        return true;
    }

    private boolean waits(Slot slot, Behind behind) {
        return slot.job.kind() == Job.Kind.EXCLUSIVE
                || isOrdered() && slot.job.access().usesKeyspace() && !behind.admits(slot);
    }

    private boolean isOrdered() {
        return client.server.config().commands().isOrdered();
    }

    private Window windowOf(Slot slot) {
        return slot.job.kind() == Job.Kind.SCRIPT ? client.server.scriptWindow() : client.server.window();
    }

    private long windowBytes(Slot slot) {
        int keys = Math.max(1, Math.min(slot.keys.size(), EachKey.AT_ONCE));
        return slot.job.access().usesKeyspace()
                ? keys * client.server.databases().mostBytesOfKey(client.keyspace())
                : 0;
    }

    private void resume() {
        if (!advance()) {
            // The connection's next turn reports that it waits for memory.
            listener.execute(() -> {});
        }
    }

    /** Gives up its place in the queue of the window, and its spooled reply. */
    void abandon() {
        slots.forEach(slot -> slot.rest.ifPresent(Spool::close));
        client.server.window().forget(resume);
        client.server.scriptWindow().forget(resume);
    }

    private void start(Slot slot, Call call) {
        slot.state = State.RUNNING;
        running++;
        CompletionStage<Reply> result = isSkipping && slot.job.access().usesKeyspace()
                ? failedFuture(Refusal.tryAgain("An earlier write of this ordered pipeline failed. Retry from there."))
                : call.start();
        result.whenComplete(
                (reply, failure) -> listener.execute(() -> ended(slot, call, reply, Refusal.causeOf(failure))));
    }

    private void ended(Slot slot, Call call, Reply reply, Throwable failure) {
        running--;
        windowOf(slot).leave(slot.windowBytes);
        long reserved = call.end();
        long needed = Math.min(Math.max(LEAST_BYTES, call.neededBytes()), Call.MOST_REPLY_BYTES);
        estimatedBytes = Math.max(needed, estimatedBytes / 2);
        if (failure instanceof Call.NoRoom) {
            account.adjust(-reserved);
            slot.replyBytes = needed;
            slot.state = State.WAITING;
            return;
        }
        slot.rest = call.rest();
        slot.replyBytes = Math.min(reserved, needed);
        account.adjust(slot.replyBytes - reserved);
        slot.reply = failure == null ? reply : failed(slot, Refusal.of(failure));
        if (Replies.isError(slot.reply) && !slot.isPart) {
            client.server.statistics().errors.incrementAndGet();
        }
        slot.receipt = failure instanceof AnnulusException known ? Optional.of(known.receipt()) : call.receipt();
        slot.state = State.DONE;
        slot.keys.forEach(key -> lastOfKey.remove(key, slot));
        slot.followers.forEach(follower -> follower.blockers--);
        client.server.statistics().commands.addAndGet(slot.isPart ? 0 : 1);
    }

    private Reply failed(Slot slot, Refusal refusal) {
        Job job = slot.job;
        refusal.listedAs(job.name()).ifPresent(client.server.statistics()::countRefused);
        isSkipping |= isOrdered() && job.access().writes() && refusal.isFault();
        slot.hasFailedAlone = !isSkipping;
        return Reply.error(refusal.getMessage());
    }
}
