package io.annulus.api.lock;

import io.annulus.api.Candidacy;
import io.annulus.api.Singleton;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;

/**
 * This node's part in the election for one role, from {@link Locks#elect}. A paused leader learns late that it was replaced, so pass the
 * {@linkplain #token token} to whatever the leader changes. Thread-safe.
 */
public final class Leadership implements AutoCloseable {
    private final String role;
    private final int timeoutMillis;
    private final CompletableFuture<Candidacy> candidacy = new CompletableFuture<>();
    private final AtomicBoolean isClosed = new AtomicBoolean();

    /** Written by the singleton's calls, read by any thread. */
    private volatile OptionalLong token = OptionalLong.empty();

    Leadership(String role, int timeoutMillis) {
        this.role = role;
        this.timeoutMillis = timeoutMillis;
    }

    void compete(Function<Singleton, Candidacy> run, Runnable onChange) {
        candidacy.complete(run.apply(new Singleton() {
            @Override
            public void start(long granted) {
                token = OptionalLong.of(granted);
                try {
                    onChange.run();
                } catch (RuntimeException | Error e) {
                    // The lease now expires without a call of stop.
                    stop();
                    throw e;
                }
            }

            @Override
            public void stop() {
                token = OptionalLong.empty();
                onChange.run();
            }
        }));
    }

    /** Whether this node has the role. */
    public boolean isLeader() {
        return token.isPresent();
    }

    /** The fencing token, while this node has the role. It is greater than that of every earlier leader. */
    public OptionalLong token() {
        return token;
    }

    /**
     * Leaves the election, and waits until another node can take the role.
     *
     * @throws io.annulus.api.AnnulusException if no majority confirmed the release; the lease then expires
     */
    @Override
    public void close() {
        if (!isClosed.getAndSet(true)) {
            Answers.ofRelease(role, candidacy.join().withdraw(), timeoutMillis);
        }
    }
}
