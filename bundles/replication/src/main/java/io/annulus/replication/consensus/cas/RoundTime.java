package io.annulus.replication.consensus.cas;

import io.annulus.api.Receipt;
import io.annulus.replication.consensus.lease.Claims;
import io.annulus.replication.node.context.KeyspaceState;
import io.annulus.replication.node.context.MaxTtl;
import io.annulus.replication.node.context.NodeContext;
import io.annulus.replication.node.context.TimeWait;
import io.annulus.spi.consensus.AcceptorState;
import io.annulus.spi.consensus.KeyBallot;
import io.annulus.spi.consensus.KeyValue;
import io.annulus.spi.consensus.RecentWrites;
import java.util.Collection;
import java.util.List;

/** What expiry asks of the rounds of one key. Commands that need a confirmed time wait a moment for one, and are then refused. Event loop only. */
record RoundTime(NodeContext node, KeyspaceState keyspace, byte[] key) {

    /** The clocks that confirm a time may be so far apart. */
    private static final int SPREAD_TOLERANCES = 10;

    /** Without a confirmed time, no round may set or judge an expiry. */
    boolean mayJudge(List<AcceptorState> states, Collection<Pending> waiting) {
        if (node.time().isConfirmed()) {
            return true;
        }
        boolean expires = states.stream().anyMatch(each -> each.value().at(Long.MAX_VALUE) != each.value());
        List<Pending> blocked = waiting.stream()
                .filter(pending -> expires || pending.lifetime().setsExpiry())
                .toList();
        refuseOverdue(blocked);
        return blocked.isEmpty();
    }

    /**
     * A lease's token comes from the time of its round, and under a greatest TTL a record goes by that time, so it must be right. Refuses the values that
     * would live too long.
     */
    boolean mayPrepare(Collection<Pending> waiting) {
        if (Claims.isLeaseKey(key) && !isClockConfirmed()) {
            refuseOverdue(List.copyOf(waiting));
            return false;
        }
        MaxTtl maxTtl = maxTtl();
        if (!maxTtl.isSet()) {
            return true;
        }
        long nowMillis = node.time().estimateMillis();
        if (mayBeDropped()
                && !(node.time().isConfirmed() && maxTtl.isRecent(node.clock().next(), nowMillis))) {
            refuseOverdue(List.copyOf(waiting));
            return false;
        }
        for (Pending pending : List.copyOf(waiting)) {
            KeyCommand command = pending.command;
            if (!command.isOfLease()
                    && !pending.isProposed()
                    && (command.value().isPresent() || command.function().isPresent())) {
                maxTtl.refusal(keyspace.name(), pending.lifetime(), nowMillis).ifPresent(pending::fail);
            }
        }
        return !waiting.stream().allMatch(Pending::isEnded);
    }

    /** The value that a round builds on. Under a greatest TTL an absence gets the round's time, and old writes may have gone with their record. */
    KeyValue valueOf(AcceptorState latest) {
        long nowMillis = node.time().millis();
        KeyValue value = latest.accepted().equals(KeyBallot.NONE)
                ? KeyValue.absent(node.clock().next())
                : latest.value().at(nowMillis);
        if (!mayBeDropped()) {
            return value;
        }
        long outlived = maxTtl().outlivedTimestamp(nowMillis);
        // The record of a rival that overruled an old write may be gone, so its entry proves nothing.
        RecentWrites recent = value.recent().without(write -> write.timestamp() <= outlived);
        return new KeyValue(
                value.value(),
                value.version(),
                value.value().isEmpty()
                        ? Math.max(value.timestamp(), node.clock().next())
                        : value.timestamp(),
                value.expiryMillis(),
                new RecentWrites(
                        recent.entries(),
                        Math.max(recent.forgotten(), outlived),
                        Math.max(recent.forgottenNamed(), outlived)));
    }

    /** The proposer of a busy key outlasts a raise. */
    private MaxTtl maxTtl() {
        MaxTtl first = keyspace.rules().maxTtl();
        return first.isSet()
                ? node.keyspaces()
                        .findOnWire(keyspace.wireName())
                        .orElse(keyspace)
                        .rules()
                        .maxTtl()
                : first;
    }

    private boolean isClockConfirmed() {
        return node.time().isConfirmed()
                && Math.abs(node.clock().millis() - node.time().millis())
                        <= SPREAD_TOLERANCES * node.time().toleranceMillis();
    }

    /** Whether the key's record goes by the time of its last round, which an open promise would hide. */
    boolean mayBeDropped() {
        return keyspace.rules().maxTtl().isSet() && !Claims.isLeaseKey(key);
    }

    private void refuseOverdue(List<Pending> blocked) {
        blocked.stream()
                .filter(pending -> pending.deadline.waitedMillis(node.now())
                        >= Math.min(TimeWait.MOST_MILLIS, pending.deadline.timeoutMillis() / 2))
                .forEach(pending -> pending.giveUp(TimeWait.REASON, Receipt.none(0)));
    }
}
