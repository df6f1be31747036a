package io.annulus.regions;

import io.annulus.api.ring.RangeCopy;
import io.annulus.api.ring.Ring;
import io.annulus.api.ring.Token;
import io.annulus.api.runtime.Completion;
import io.annulus.spi.region.LinkedKeyspace;
import io.annulus.spi.region.RegionReply;
import io.annulus.spi.region.RegionRequest;
import io.annulus.spi.region.RegionRequest.Kind;
import io.annulus.spi.repair.Page;
import io.annulus.spi.repair.Span;
import io.annulus.spi.storage.MerkleLeaves;
import io.annulus.spi.storage.TokenPrefix;
import io.annulus.support.scan.Pacer;
import io.annulus.support.scan.PageReader;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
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

    private final RegionsEnvironment environment;
    private final Channel channel;
    private final Credit credit;
    private final Pacer reads;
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
    FullSync(
            RegionsEnvironment environment,
            Channel channel,
            Credit credit,
            Pacer reads,
            List<LinkedKeyspace> due,
            BiConsumer<String, String> heldBack) {
        this.heldBack = heldBack;
        this.environment = environment;
        this.channel = channel;
        this.credit = credit;
        this.reads = reads;
        this.keyspaces =
                due.stream().map(keyspace -> keyspace.settings().name()).collect(Collectors.toCollection(TreeSet::new));
        Ring ring = environment.ring().orElseThrow();
        for (LinkedKeyspace keyspace : due) {
            for (RangeCopy arc : ring.sharesOf(environment.self(), keyspace.settings())) {
                Task task = new Compare(
                        keyspace.settings().name(),
                        new TokenPrefix(ring.finestArcBits(), arc.first().arc(ring.finestArcBits())));
                boolean isFirst = ring.replicas(arc.first(), keyspace.settings())
                        .read()
                        .list()
                        .owners()
                        .get(0)
                        .node()
                        .equals(environment.self());
                (isFirst ? tasks : later).add(task);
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
                && (problem.isEmpty() || environment.millisSince(failedNanos) >= RETRY_MILLIS)) {
            Task task = tasks.removeFirst();
            running++;
            reads.await(() -> credit.acquire(false, release -> run(task, release)));
        }
    }

    private boolean isIdle() {
        return running == 0 && tasks.isEmpty();
    }

    private void run(Task task, Runnable release) {
        Step step = new Step(task, release);
        Optional<LinkedKeyspace> keyspace = environment.host().keyspace(task.keyspace());
        if (!closed && !channel.link().sends(task.keyspace())) {
            missed(task.keyspace());
            step.end(Optional.empty());
        } else if (closed || !channel.isUp() || !environment.maySend()) {
            step.end(Optional.of(
                    channel.isUp()
                            ? environment.self() + " is not admitted, or does not reach most members of its ring"
                            : channel.problem()));
        } else if (keyspace.isEmpty() || channel.refusal(task.keyspace()).isPresent()) {

            missed(task.keyspace());
            step.end(Optional.empty());
        } else if (environment
                .replicas(keyspace.get(), task.first())
                .filter(replicas -> replicas.takesWrites(environment.self()))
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
                failedNanos = environment.nanos();
                tasks.addLast(task);
                problem = failure;
            } else if (environment.millisSince(failedNanos) >= RETRY_MILLIS) {
                problem = failure;
            }
            pump();
        }

        void copy(LinkedKeyspace keyspace, Copy copy) {
            Transfer transfer = new Transfer(
                    environment,
                    channel,
                    credit,
                    keyspace,
                    false,
                    why -> heldBack.accept(copy.keyspace(), why),
                    this::end);
            PageReader.read(
                    environment.loop(),
                    keyspace.table()::scan,
                    copy.span(),
                    credit.pageBytes(),
                    Completion.of(
                            page -> {
                                reads.charge(Page.bytesOf(page.entries()));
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
            if (!Sums.covers(environment, prefix)) {
                copyLater(prefix, prefix, true);
                end(Optional.empty());
                return;
            }
            Sums.read(
                    environment,
                    keyspace,
                    prefix,
                    reads,
                    Completion.of(
                            own -> {
                                if (own.stream().allMatch(sum -> sum == 0)) {
                                    end(Optional.empty());
                                } else {
                                    List<Long> numbers = List.of((long) prefix.bits(), prefix.index(), Sums.total(own));
                                    channel.ask(
                                            RegionRequest.of(Kind.SUMS, task.keyspace(), numbers, List.of()),
                                            reply -> onSums(prefix, own, reply));
                                }
                            },
                            failure -> end(Optional.of(
                                    "keyspace '" + task.keyspace() + "' cannot be read: " + failure.getMessage()))));
        }

        private void onSums(TokenPrefix prefix, List<Long> own, RegionReply reply) {
            if (reply.status() == RegionReply.Status.TOO_WIDE) {
                IntStream.range(0, 2)
                        .forEach(half -> tasks.addFirst(new Compare(task.keyspace(), prefix.part(1, half))));
            } else if (reply.status() == RegionReply.Status.TOO_NARROW) {
                copyLater(prefix, prefix, true);
            } else if (reply.numbers().size() == PARTS) {
                descend(prefix, own, reply.numbers());
            }
            end(Optional.of(reply.note()).filter(any -> reply.status() == RegionReply.Status.REFUSED));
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
                } else if (Sums.covers(environment, first)) {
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
