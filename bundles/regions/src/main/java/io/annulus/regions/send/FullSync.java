package io.annulus.regions.send;

import io.annulus.api.ring.RangeCopy;
import io.annulus.api.ring.ReplicaSet;
import io.annulus.api.ring.Ring;
import io.annulus.api.ring.Token;
import io.annulus.api.runtime.Completion;
import io.annulus.regions.local.LocalRing;
import io.annulus.regions.local.Sums;
import io.annulus.regions.message.Reply;
import io.annulus.regions.message.Request;
import io.annulus.regions.send.Outlet.Transfer;
import io.annulus.spi.region.LinkedKeyspace;
import io.annulus.spi.repair.Page;
import io.annulus.spi.repair.Span;
import io.annulus.spi.storage.MerkleLeaves;
import io.annulus.spi.storage.TokenPrefix;
import io.annulus.support.scan.PageReader;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Sends the other region whatever it lacks of the arcs that this node owns. The hash of a token prefix means the same in rings of any size, so it
 * descends the Merkle trees to the coarser leaves and offers the keys of those that differ. Arcs with another first owner come last, when that one has
 * usually sent them. Used once, on the event loop.
 */
final class FullSync {
    private static final int MOST_STEPS = 16;
    private static final int PARTS = 1 << MerkleLeaves.PART_BITS;
    private static final long RETRY_MILLIS = 1_000;

    /** Work within one arc. */
    private sealed interface Task {
        String keyspace();

        Token first();
    }

    private record Compare(String keyspace, TokenPrefix prefix) implements Task {
        @Override
        public Token first() {
            return prefix.first();
        }
    }

    /** @param offers false where the other region has nothing */
    private record Copy(String keyspace, Span span, boolean offers) implements Task {
        @Override
        public Token first() {
            return span.first();
        }
    }

    private final LocalRing local;
    private final Outlet outlet;
    private final Sums sums;
    private final BiConsumer<String, String> heldBack;
    private final Set<String> keyspaces;
    private final Deque<Task> tasks = new ArrayDeque<>();
    private final List<Task> later = new ArrayList<>();
    private Optional<String> problem = Optional.empty();
    private long failedNanos;
    private int running;
    private boolean isFirstPart = true;
    private boolean closed;

    /** @param heldBack gets a keyspace, and why the other region has refused some of its records */
    FullSync(LocalRing local, Outlet outlet, Sums sums, List<LinkedKeyspace> due, BiConsumer<String, String> heldBack) {
        this.heldBack = heldBack;
        this.local = local;
        this.outlet = outlet;
        this.sums = sums;
        this.keyspaces =
                due.stream().map(keyspace -> keyspace.settings().name()).collect(Collectors.toCollection(TreeSet::new));
        Ring ring = local.ring().orElseThrow();
        for (LinkedKeyspace keyspace : due) {
            for (RangeCopy arc : ring.sharesOf(local.self(), keyspace.settings())) {
                Task task = new Compare(
                        keyspace.settings().name(),
                        new TokenPrefix(ring.finestArcBits(), arc.first().arc(ring.finestArcBits())));
                ReplicaSet set = ring.replicas(arc.first(), keyspace.settings()).read();
                (local.isSelf(set.list().owners().get(0)) ? tasks : later).add(task);
            }
        }
    }

    /** The keyspaces that will be in sync at its end. */
    Set<String> synced() {
        return keyspaces;
    }

    /** Notes that a write of a keyspace was skipped, perhaps in an arc that is done. */
    void missed(String keyspace) {
        keyspaces.remove(keyspace);
    }

    Optional<String> problem() {
        return problem;
    }

    boolean isSyncingFirst() {
        return isFirstPart && !isIdle();
    }

    /** Whether it waits for the first owners of its other arcs. */
    boolean isWaiting() {
        return isFirstPart && isIdle();
    }

    boolean isDone() {
        return !isFirstPart && isIdle();
    }

    void beginOtherArcs() {
        isFirstPart = false;
        tasks.addAll(later);
        pump();
    }

    void close() {
        closed = true;
    }

    void pump() {
        while (!closed
                && running < MOST_STEPS
                && !tasks.isEmpty()
                && (problem.isEmpty() || local.millisSince(failedNanos) >= RETRY_MILLIS)) {
            Task task = tasks.removeFirst();
            running++;
            sums.reads().await(() -> outlet.credit().acquire(false, release -> run(task, release)));
        }
    }

    private boolean isIdle() {
        return running == 0 && tasks.isEmpty();
    }

    private void run(Task task, Runnable release) {
        Step step = new Step(task, release);
        Optional<LinkedKeyspace> keyspace = outlet.host().keyspace(task.keyspace());
        Optional<String> obstacle = closed ? Optional.of(outlet.channel().problem()) : outlet.obstacle();
        if (!closed && !outlet.channel().link().sends(task.keyspace())) {
            missed(task.keyspace());
            step.end(Optional.empty());
        } else if (obstacle.isPresent()) {
            step.end(obstacle);
        } else if (keyspace.isEmpty()
                || outlet.channel().refusal(task.keyspace()).isPresent()) {
            missed(task.keyspace());
            step.end(Optional.empty());
        } else if (local.replicas(keyspace.get(), task.first())
                .filter(replicas -> replicas.takesWrites(local.self()))
                .isEmpty()) {
            step.end(Optional.empty());
        } else if (task instanceof Copy copy) {
            step.copy(keyspace.get(), copy);
        } else {
            step.compare(keyspace.get(), ((Compare) task).prefix());
        }
    }

    /** One request's worth of a task. */
    private final class Step {
        private final Runnable release;

        /** What is repeated after a failure. */
        private Task task;

        Step(Task task, Runnable release) {
            this.task = task;
            this.release = release;
        }

        void end(Optional<String> failure) {
            release.run();
            running--;
            if (failure.isPresent()) {
                failedNanos = local.now();
                tasks.addLast(task);
                problem = failure;
            } else if (local.millisSince(failedNanos) >= RETRY_MILLIS) {
                problem = failure;
            }
            pump();
        }

        void copy(LinkedKeyspace keyspace, Copy copy) {
            Transfer transfer =
                    outlet.new Transfer(keyspace, false, why -> heldBack.accept(copy.keyspace(), why), this::end);
            PageReader.read(
                    local.loop(),
                    keyspace.table()::scan,
                    copy.span(),
                    outlet.credit().pageBytes(),
                    Completion.of(
                            page -> {
                                sums.reads().charge(Page.bytesOf(page.entries()));
                                task = new Copy(copy.keyspace(), page.covered(), true);
                                if (!page.isWhole()) {
                                    tasks.addFirst(new Copy(
                                            copy.keyspace(), copy.span().after(page.last()), copy.offers()));
                                    pump();
                                }
                                transfer.startFromTable(page.entries(), copy.offers());
                            },
                            transfer::fail));
        }

        void compare(LinkedKeyspace keyspace, TokenPrefix prefix) {
            if (!sums.covers(prefix)) {
                copyLater(prefix, prefix, true);
                end(Optional.empty());
                return;
            }
            Consumer<List<Long>> ask = own -> {
                if (own.stream().allMatch(sum -> sum == 0)) {
                    end(Optional.empty());
                } else {
                    Request request = new Request.CompareSum(task.keyspace(), "", Optional.of(prefix), Sums.total(own));
                    outlet.channel().ask(request, reply -> onSums(prefix, own, reply));
                }
            };
            sums.read(keyspace, prefix, ask, failure -> end(Optional.of(Outlet.unreadable(keyspace, failure))));
        }

        private void onSums(TokenPrefix prefix, List<Long> own, Reply reply) {
            if (reply instanceof Reply.TooWide) {
                IntStream.range(0, 2)
                        .forEach(half -> tasks.addFirst(new Compare(task.keyspace(), prefix.part(1, half))));
            } else if (reply instanceof Reply.TooNarrow) {
                copyLater(prefix, prefix, true);
            } else if (reply instanceof Reply.Parts theirs && theirs.sums().size() == PARTS) {
                descend(prefix, own, theirs.sums());
            }
            end(Optional.of(reply.why()).filter(any -> reply instanceof Reply.Refused));
        }

        /** Neighbouring parts of which the other region has nothing are copied together, in full pages. So are neighbouring leaves that differ. */
        private void descend(TokenPrefix prefix, List<Long> own, List<Long> theirs) {
            int next = 0;
            while (next < PARTS) {
                int part = next++;
                TokenPrefix first = prefix.part(MerkleLeaves.PART_BITS, part);
                if (own.get(part) == 0 || own.get(part).equals(theirs.get(part))) {
                    continue;
                }
                if (theirs.get(part) == 0) {
                    while (next < PARTS && theirs.get(next) == 0) {
                        next++;
                    }
                    copyLater(first, prefix.part(MerkleLeaves.PART_BITS, next - 1L), false);
                } else if (sums.covers(first)) {
                    tasks.addFirst(new Compare(task.keyspace(), first));
                } else {
                    while (next < PARTS && !own.get(next).equals(theirs.get(next))) {
                        next++;
                    }
                    copyLater(first, prefix.part(MerkleLeaves.PART_BITS, next - 1L), true);
                }
            }
        }

        private void copyLater(TokenPrefix first, TokenPrefix last, boolean offers) {
            tasks.addFirst(new Copy(task.keyspace(), Span.of(first.first(), last.last()), offers));
        }
    }
}
