package io.annulus.replication.consensus.cas;

import io.annulus.api.AnnulusException;
import io.annulus.api.OutcomeUnknownException;
import io.annulus.api.Receipt;
import io.annulus.api.UnavailableException;
import io.annulus.replication.consensus.lease.Claims;
import io.annulus.replication.node.context.Lifetime;
import io.annulus.replication.node.context.NodeContext;
import io.annulus.spi.consensus.KeyValue;
import io.annulus.spi.consensus.RecentWrites;
import io.annulus.spi.runtime.Cancellable;
import io.annulus.spi.runtime.Completion;
import java.util.Optional;
import java.util.OptionalLong;

/** A command that waits for a round. Owned by the event loop. */
abstract sealed class Pending permits PendingCommand, PendingFunction {
    final NodeContext node;
    final KeyCommand command;
    final Deadline deadline;

    /** Ends the command at its deadline. */
    Cancellable timer = () -> {};

    /** What the current proposal means for it; empty if that cannot be known. */
    Optional<KeyValue> seen = Optional.empty();

    OptionalLong applied = OptionalLong.empty();

    /** For a read that takes a round even if a majority shows one value: the number that its ballot must exceed. */
    OptionalLong ballotFloor = OptionalLong.empty();

    private final Completion<KeyOutcome> completion;
    private boolean isEnded;

    Pending(NodeContext node, KeyCommand command, Deadline deadline, Completion<KeyOutcome> completion) {
        this.node = node;
        this.command = command;
        this.deadline = deadline;
        this.completion = completion;
    }

    /** Whether it needs this entry of its own node to recognize its write. */
    abstract boolean is(RecentWrites.Write write);

    /** Whether a proposal with its write, or with an earlier one of the same id, may have reached an owner. */
    abstract boolean isProposed();

    final boolean needsRound() {
        return command.writes() || ballotFloor.isPresent();
    }

    boolean isEnded() {
        return isEnded;
    }

    /** When the value that it would write now expires. */
    Lifetime lifetime() {
        return command.lifetime();
    }

    /** The key with this command's value and expiry, but its old version. A value whose expiry has passed is a delete. */
    KeyValue changed(KeyValue before, Optional<byte[]> value) {
        long nowMillis = node.time().millis();
        OptionalLong current =
                before.value().isPresent() ? OptionalLong.of(before.expiryMillis()) : OptionalLong.empty();
        long expiryMillis = value.isEmpty() ? 0 : lifetime().expiryMillis(current, () -> nowMillis);
        return new KeyValue(value, before.version(), before.timestamp(), expiryMillis, before.recent()).at(nowMillis);
    }

    /** The key after this command has written a result of {@link #changed}. */
    KeyValue written(KeyValue before, KeyValue changed, RecentWrites.Write write, String keyspace) {
        KeyValue written = new KeyValue(
                changed.value(),
                write.version(),
                node.clock().next(),
                changed.expiryMillis(),
                before.recent().with(write));
        return Claims.isLeaseKey(command.key())
                ? Claims.stamped(written, before, node.ring().current().orElseThrow(), keyspace)
                : written;
    }

    /** The proposal that it last contributed to is decided. */
    void decided(KeyValue value, Receipt receipt) {
        if (seen.isEmpty()) {
            fail(new OutcomeUnknownException(
                    "The write may have been applied earlier, and " + RecentWrites.MOST
                            + " later writes to the key hide whether it was, or it is older than the keyspace's maxTtlMillis. This attempt changed nothing more."
                            + waited() + " Read the key.",
                    receipt.promisingNothing(),
                    command.writeId()));
        } else if (end()) {
            Optional<KeyValue> written = Optional.of(value).filter(any -> applied.orElse(0) == value.version());
            completion.onResult(new KeyOutcome(applied, seen.get(), written, receipt));
        }
    }

    /** @param isBusy whether the owners have recently decided other commands of this key */
    void timeOut(boolean isBusy, Receipt receipt) {
        giveUp(
                isBusy && !isProposed()
                        ? "Earlier operations on the key took the whole timeout."
                        : "No majority of the key's owners agreed within " + deadline.timeoutMillis() + " ms ("
                                + receipt.summary() + ").",
                receipt);
    }

    /** Fails as unknown or as not applied, whichever is true. */
    void giveUp(String why, Receipt receipt) {
        String retry = command.function().isPresent() ? "." : ", or retry with the same write id.";
        fail(
                isProposed()
                        ? new OutcomeUnknownException(
                                why + waited() + " The write may have been applied. Read the key" + retry,
                                receipt,
                                command.writeId())
                        : new UnavailableException(why + waited() + " The operation was not applied; retry.", receipt));
    }

    String waited() {
        return " This attempt waited " + deadline.waitedMillis(node.now()) + " ms.";
    }

    void fail(AnnulusException failure) {
        if (end()) {
            completion.onFailure(failure);
        }
    }

    private boolean end() {
        if (isEnded) {
            return false;
        }
        isEnded = true;
        timer.cancel();
        command.function().ifPresent(KeyFunction::release);
        return true;
    }
}
