package io.annulus.replication.consensus.lease;

import io.annulus.api.Candidacy;
import io.annulus.api.Lease;
import io.annulus.api.LeaseHolder;
import io.annulus.api.Leases;
import io.annulus.api.Singleton;
import io.annulus.internal.LeaseKeys;
import io.annulus.replication.node.client.Access;
import io.annulus.replication.node.client.StoreStage;
import io.annulus.replication.node.context.Failures;
import io.annulus.replication.node.context.NodeContext;
import io.annulus.spi.consensus.KeyValue;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;

/** The leases of one consumer's handle of a linearizable keyspace. Any thread. */
public record KeyspaceLeases(
        NodeContext node,
        String keyspace,
        Access access,
        NodeLeases leases,
        KeyRegisters registers,
        Supplier<CompletionStage<List<LeaseHolder>>> listing,
        Function<String, CompletionStage<Optional<LeaseHolder>>> lookup)
        implements Leases {

    public static final int MOST_CHARACTERS = 200;
    private static final Duration LEAST_DURATION = Duration.ofMillis(100);
    static final Duration MOST_DURATION = Duration.ofHours(12);
    private static final Duration MOST_WAIT = Duration.ofDays(1);

    private static final Duration PAUSE = Duration.ofSeconds(1);

    /** Short enough for a singleton to move within a second of its release. */
    private static final Duration SINGLETON_PAUSE = Duration.ofMillis(250);

    @Override
    public CompletionStage<Optional<Lease>> acquire(String name, String holder, Duration duration, Duration wait) {
        check(name, holder, duration);
        check("wait", wait, Duration.ZERO, MOST_WAIT);
        LeaseKey key = keyOf(name);
        long deadlineNanos = node.now() + wait.toNanos();
        StoreStage<Optional<Lease>> stage = key.newStage();
        LocalDelay delay = new LocalDelay(node);
        stage.heldUpIf(delay::dominates);
        Runnable start = () ->
                new Acquisition(key, newClaim(holder, duration), deadlineNanos, PAUSE.toNanos(), delay, stage).start();
        if (!node.loop().tryExecute(start)) {
            stage.completeExceptionally(Failures.notQueued(node.loop(), 0));
        }
        return stage;
    }

    @Override
    public Candidacy run(String name, String holder, Duration duration, Singleton singleton) {
        check(name, holder, duration);
        LeaseKey key = keyOf(name);
        SingletonRunner runner = new SingletonRunner(
                key,
                Objects.requireNonNull(singleton, "singleton"),
                stage -> new Acquisition(
                                key,
                                newClaim(holder, duration),
                                node.now() + MOST_WAIT.toNanos(),
                                SINGLETON_PAUSE.toNanos(),
                                new LocalDelay(node),
                                stage)
                        .start());
        node.loop().execute(() -> {
            leases.singletons().add(key, runner);
            runner.compete();
        });
        return runner;
    }

    @Override
    public CompletionStage<List<LeaseHolder>> list() {
        return listing.get();
    }

    @Override
    public CompletionStage<Optional<LeaseHolder>> holder(String name) {
        check(name, "", LEAST_DURATION);
        return lookup.apply(name);
    }

    /** The holder that a shared or reserved key shows, if any. */
    public static Optional<LeaseHolder> holderOf(byte[] key, KeyValue stored) {
        return Claims.claimOf(stored)
                .map(claim -> new LeaseHolder(
                        LeaseKeys.nameOf(key),
                        claim.holder(),
                        claim.storedAs(stored.version()).token(),
                        Duration.ofMillis(claim.durationMillis()),
                        stored.version()));
    }

    private LeaseKey keyOf(String name) {
        return new LeaseKey(node, access, leases, keyspace, name, registers);
    }

    /** Event loop only. */
    private Claim newClaim(String holder, Duration duration) {
        return new Claim(Claim.NEW, duration.toMillis(), node.runtime().random().nextLong(), holder);
    }

    private static void check(String name, String holder, Duration duration) {
        if (name.isEmpty() || name.length() > MOST_CHARACTERS || holder.length() > MOST_CHARACTERS) {
            throw new IllegalArgumentException(
                    "The lease's name has " + name.length() + " characters and its holder " + holder.length()
                            + ". Use 1 to " + MOST_CHARACTERS + " for the name, and at most as many for the holder.");
        }
        check("duration", duration, LEAST_DURATION, MOST_DURATION);
    }

    private static void check(String what, Duration time, Duration least, Duration most) {
        if (time.compareTo(least) < 0 || time.compareTo(most) > 0) {
            throw new IllegalArgumentException("The lease's " + what + " of " + time + " is out of range. Use "
                    + least.toMillis() + " ms to " + most.toHours() + " hours.");
        }
    }
}
