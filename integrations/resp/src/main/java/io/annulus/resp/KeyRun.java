package io.annulus.resp;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import io.annulus.api.Keyspace;
import io.annulus.resp.Step.Use;
import io.annulus.spi.consensus.TimedMerge;
import io.annulus.spi.resp.Reply;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** Runs a plan's steps on one key as one read, plain write or linearizable update. Its stages follow each other on any thread. */
final class KeyRun {
    private final Call call;
    private final Optional<byte[]> key;
    private final List<Step> steps;
    private final Reply[] replies;
    private final List<Integer> own = new ArrayList<>(1);
    private final Set<Use> uses = EnumSet.noneOf(Use.class);
    private long knownMillis;
    private long reservedBytes;
    private Cell.Lookups lookups;

    /** @param replies gets the reply of each of its steps, at the step's index */
    KeyRun(Call call, Optional<byte[]> key, List<Step> steps, Reply[] replies) {
        this.call = call;
        this.key = key;
        this.steps = steps;
        this.replies = replies;
    }

    void add(int index) {
        own.add(index);
        uses.addAll(steps.get(index).uses());
    }

    boolean uses(Use use) {
        return uses.contains(use);
    }

    /** Refuses what the keyspace cannot do, before any key has started. */
    void check() {
        if (needsUpdate() && blind().isEmpty()) {
            call.store().requireAtomic(call);
        }
    }

    CompletableFuture<Void> start() {
        return blind().map(write -> write.apply(call).thenAccept(reply -> replies[own.get(0)] = reply))
                .orElseGet(() -> attempt()
                        .exceptionallyCompose(this::retryWithTime)
                        .thenRun(() -> call.client.server.statistics().count(lookups)));
    }

    private boolean needsUpdate() {
        return uses(Use.WRITE) || uses(Use.VERSION);
    }

    private Optional<Function<Call, CompletableFuture<Reply>>> blind() {
        boolean wouldLoseAtomicity =
                own.size() > 1 || uses(Use.PRESENCE) && call.store().settings().linearizable();
        return wouldLoseAtomicity ? Optional.empty() : steps.get(own.get(0)).blind();
    }

    private CompletableFuture<Void> attempt() {
        if (!needsUpdate()) {
            return key.map(bytes -> KeyReads.read(call, bytes, uses))
                    .orElseGet(() -> completedFuture(KeyReads.NO_KEY))
                    .thenCompose(this::evaluate)
                    .thenAccept(unchanged -> {});
        }
        TimedMerge function = this::evaluate;
        return call.store()
                .call(keys -> keys.update(key.orElseThrow(), function))
                .thenAccept(result -> call.note(result.receipt()));
    }

    private CompletableFuture<Void> retryWithTime(Throwable failure) {
        if (!(Refusal.causeOf(failure) instanceof Cell.NeedsTime)) {
            return failedFuture(failure);
        }
        return call.store().call(Keyspace::confirmedTime).thenCompose(now -> {
            knownMillis = now.toEpochMilli();
            return attempt();
        });
    }

    private CompletionStage<Optional<TimedMerge.Next>> evaluate(TimedMerge.Current current) {
        Cell cell = new Cell(current, knownMillis, call.store().settings().maxValueBytes());
        return uses(Use.SCRIPT) ? call.client.server.scripts().submit(() -> apply(cell)) : completedFuture(apply(cell));
    }

    /** The replies get their memory before anything is written. */
    private Optional<TimedMerge.Next> apply(Cell cell) {
        long bytes = 0;
        long limitNanos = TimeUnit.MILLISECONDS.toNanos(call.store().settings().timeoutMillis());
        long spentNanos = 0;
        for (int index : own) {
            call.checkWanted();
            if (spentNanos > limitNanos) {
                throw Refusal.refused(
                        "The commands of one key ran for longer than the keyspace's timeout. Split them.");
            }
            long startNanos = System.nanoTime();
            replies[index] = steps.get(index).apply(cell);
            // One long step may be a pause of the JVM, after which a retry would work.
            spentNanos += Math.min(System.nanoTime() - startNanos, limitNanos / 2);
            bytes += Replies.bytesOf(replies[index]);
            if (bytes > reservedBytes) {
                call.reserve(bytes - reservedBytes);
                reservedBytes = bytes;
            }
        }
        lookups = cell.lookups();
        return cell.change();
    }
}
