package io.annulus.testkit;

import io.annulus.api.AnnulusException;
import io.annulus.api.OutcomeUnknownException;
import io.annulus.api.Receipt;
import io.annulus.api.StoreClosedException;
import io.annulus.api.WriteId;
import io.annulus.simulator.SimulatedWorld;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * One operation of a consumer on one node, from its call to its end. Under the lock of the world.
 *
 * @param <T> what it yields
 */
final class Operation<T> {

    /**
     * What is asked for.
     *
     * @param node number of the node that is asked
     * @param isWrite whether it may change something
     * @param writeId its name, where it is a write that has one
     * @param timeout its deadline
     * @param serves whether the node serves now
     * @param call what asks the node, while it serves
     */
    record Request<T>(
            int node,
            boolean isWrite,
            Optional<WriteId> writeId,
            Duration timeout,
            BooleanSupplier serves,
            Supplier<CompletionStage<T>> call) {}

    private final DrivenWorld driven;
    private final Request<T> request;
    private final Optional<Fault> fault;
    private final DrivenStage<T> stage;
    private boolean ended;

    Operation(DrivenWorld driven, Request<T> request, Optional<Fault> fault) {
        this.driven = driven;
        this.request = request;
        this.fault = fault;
        this.stage = new DrivenStage<>(driven);
    }

    void start(SimulatedWorld world, boolean testHasEnded) {
        if (testHasEnded || isOrphaned()) {
            String why = testHasEnded
                    ? "The test has ended."
                    : "Node " + request.node() + " is down or starting. Call restart or awaitAllUp first.";
            fail(new StoreClosedException(why, Receipt.none(0)));
        } else if (fault.isPresent() && !fault.get().isApplied()) {
            failByFault(world, request.timeout());
        } else {
            long start = world.nanos();
            request.call().get().whenComplete((result, failure) -> {
                Duration left = request.timeout().minusNanos(world.nanos() - start);
                if (failure != null) {
                    fail(failure);
                } else if (fault.isPresent()) {
                    failByFault(world, left.isNegative() ? Duration.ZERO : left);
                } else {
                    end(() -> stage.complete(result));
                }
            });
        }
    }

    private void failByFault(SimulatedWorld world, Duration left) {
        Fault asked = fault.orElseThrow();
        AnnulusException exception = asked.exception(request.writeId());
        if (asked.isTimeout()) {
            world.after(left, () -> fail(exception));
        } else {
            fail(exception);
        }
    }

    /** Ends it as a caller finds it that outlives the store which it asked. */
    void cutShort(String why) {
        fail(
                request.isWrite()
                        ? new OutcomeUnknownException(
                                "The write was in flight when " + why + ". It may have been applied.",
                                Receipt.none(0),
                                request.writeId())
                        : new StoreClosedException("The read was in flight when " + why + ".", Receipt.none(0)));
    }

    void fail(Throwable failure) {
        end(() -> stage.completeExceptionally(failure));
    }

    private void end(Runnable completion) {
        if (!ended) {
            ended = true;
            driven.end(this, completion);
        }
    }

    boolean isEnded() {
        return ended;
    }

    /** Whether its node has stopped serving. */
    boolean isOrphaned() {
        return !request.serves().getAsBoolean();
    }

    int node() {
        return request.node();
    }

    DrivenStage<T> stage() {
        return stage;
    }
}
