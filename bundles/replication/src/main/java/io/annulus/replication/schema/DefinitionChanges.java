package io.annulus.replication.schema;

import io.annulus.api.OutcomeUnknownException;
import io.annulus.api.Receipt;
import io.annulus.api.cluster.NodeId;
import io.annulus.api.ring.Ring;
import io.annulus.api.ring.RingMember;
import io.annulus.replication.node.context.Failures;
import io.annulus.replication.node.context.NodeContext;
import io.annulus.replication.schema.Definition.Pause;
import io.annulus.spi.metadata.Generation;
import io.annulus.spi.metadata.Links;
import io.annulus.spi.ring.AgreedValues;
import io.annulus.spi.ring.Amendment;
import io.annulus.spi.ring.Movement;
import io.annulus.spi.runtime.Completion;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Replaces the definition of a keyspace in two votes. The first pauses the keyspace. Once every node has confirmed that, nobody uses the
 * old definition and the tables stay as they are, so the second vote can safely put the new one in force. If a node does not confirm, the
 * second vote restores the old one. Any node can end a pause. The keyspace is served throughout if only its greatest TTL rises.
 * Event loop only.
 */
record DefinitionChanges(NodeContext node) {

    /** The change refuses with an {@link IllegalStateException} or {@link IllegalArgumentException}. */
    void vote(Function<Ring, Amendment> change, Consumer<Ring> next, Completion<?> completion) {
        if (node.isClosed()) {
            completion.onFailure(Failures.stopping());
        } else {
            node.ring().rings().amend(change, Completion.of(next, completion::onFailure));
        }
    }

    /** @param completion gets the members that have not confirmed the new definition */
    void replace(String keyspace, Definition now, Definition next, Completion<Set<NodeId>> completion) {
        // A change that cannot succeed does not pause the keyspace.
        Poll.start(
                node,
                keyspace,
                any -> true,
                answers -> vote(
                        ring -> {
                            Optional<String> objection = now.pause().isEmpty()
                                            && Definition.of(AgreedValues.of(ring), keyspace)
                                                    .equals(Optional.of(now))
                                    ? objection(ring, keyspace, now, next, answers)
                                    : Optional.of("another change of it came first. Retry");
                            objection.ifPresent(why -> {
                                throw refusal(keyspace, why);
                            });
                            boolean staysServed = next.terms().raisesMaxTtlOf(now.terms())
                                    && next.terms()
                                            .withoutMaxTtl()
                                            .equals(now.terms().withoutMaxTtl())
                                    && isInUse(ring, keyspace, now, answers);
                            Definition announced =
                                    staysServed ? next.withRaise(TtlRaise.of(node, ring, keyspace, now)) : next;
                            return Amendment.of(now.withPause(Optional.of(new Pause(ring.epoch() + 1, announced)))
                                    .addTo(AgreedValues.of(ring), keyspace));
                        },
                        ring -> finish(
                                keyspace,
                                Definition.of(AgreedValues.of(ring), keyspace).orElseThrow(),
                                completion),
                        completion));
    }

    /** Ends the pause of a keyspace. */
    void finish(String keyspace, Definition paused, Completion<Set<NodeId>> completion) {
        Pause pause = paused.pause().orElseThrow();
        Completion<Ring> unknown = Completion.of(
                ring -> {},
                failure -> completion.onFailure(new OutcomeUnknownException(
                        "The change of keyspace '" + keyspace
                                + "' has begun, and the cluster ends or undoes it by itself."
                                + " Check the result with kv:keyspaces. Cause: " + failure.getMessage(),
                        Receipt.none(0))));
        Poll.start(node, keyspace, reply -> reply.ringEpoch() >= pause.epoch(), answers -> {
            StringBuilder objection = new StringBuilder();
            vote(
                    ring -> {
                        if (!Definition.of(AgreedValues.of(ring), keyspace).equals(Optional.of(paused))) {
                            throw new IllegalStateException("Another node has ended the pause.");
                        }
                        objection.setLength(0);
                        objection(ring, keyspace, paused, pause.next(), answers).ifPresent(objection::append);
                        return Amendment.of(
                                objection.isEmpty()
                                        ? switched(ring, keyspace, paused, answers)
                                        : paused.withPause(Optional.empty()).addTo(AgreedValues.of(ring), keyspace));
                    },
                    ring -> {
                        if (objection.isEmpty()) {
                            confirm(ring, keyspace, completion);
                        } else {
                            completion.onFailure(refusal(keyspace, objection.toString()));
                        }
                    },
                    unknown);
        });
    }

    /** Waits until the nodes serve a keyspace as a ring defines it, and reports the members that do not. */
    void confirm(Ring ring, String keyspace, Completion<Set<NodeId>> completion) {
        Poll.start(
                node,
                keyspace,
                reply -> reply.ringEpoch() >= ring.epoch() && !reply.isOpening(),
                answers -> completion.onResult(silentMembers(ring, answers)));
    }

    private static Set<NodeId> silentMembers(Ring ring, Poll.Answers answers) {
        Set<NodeId> silent = new TreeSet<>();
        ring.members().stream().map(RingMember::node).forEach(silent::add);
        silent.removeAll(answers.byNode().keySet());
        return silent;
    }

    private Optional<String> objection(
            Ring ring, String keyspace, Definition now, Definition next, Poll.Answers answers) {
        Set<NodeId> silent = silentMembers(ring, answers);
        silent.addAll(answers.missing());
        if (!silent.isEmpty()) {
            return Optional.of(
                    silent + " did not answer. Start those nodes, or use kv:remove or kv:replace if they are dead");
        }
        if (next.terms().takesRecordsOf(now.terms()) || !isInUse(ring, keyspace, now, answers)) {
            return Optional.empty();
        }
        if (next.terms().raisesMaxTtlOf(now.terms())) {
            return TtlRaise.objection(node, ring, keyspace, answers);
        }
        return Optional.of(
                "another mode, or a first or lower maxTtlMillis or none, needs an empty keyspace without hints, links or a running job. Use a new keyspace, or export the data, run kv:truncate, and import it after the change");
    }

    private static boolean isInUse(Ring ring, String keyspace, Definition now, Poll.Answers answers) {
        return answers.mayHoldRecords()
                || now.isRaising()
                || Movement.of(ring).isPresent()
                || !new Links(AgreedValues.of(ring)).of(keyspace).isEmpty();
    }

    /** Another mode or greatest TTL of an empty keyspace begins a generation, so that no earlier write is accepted any more. */
    private AgreedValues switched(Ring ring, String keyspace, Definition paused, Poll.Answers answers) {
        Definition next = paused.pause().orElseThrow().next().tunedFrom(paused);
        int before = paused.terms().maxVersionsBehind();
        int after = next.terms().maxVersionsBehind();
        if (after == 0 || !answers.mayHoldRecords()) {
            next = next.withBoundedSince(0);
        } else if (before == 0 || after < before) {
            next = next.withBoundedSince(answers.timestamp());
        }
        if (next.terms().raisesMaxTtlOf(paused.terms()) && isInUse(ring, keyspace, paused, answers)) {
            return next.withRaise(TtlRaise.of(node, ring, keyspace, paused)).addTo(AgreedValues.of(ring), keyspace);
        }
        AgreedValues values = next.addTo(AgreedValues.of(ring), keyspace);
        return next.terms().takesRecordsOf(paused.terms()) ? values : reused(ring, values, keyspace);
    }

    /** Begins an empty generation of a keyspace with the ring that follows. */
    AgreedValues reused(Ring ring, AgreedValues values, String keyspace) {
        return new Generation(ring.epoch() + 1, node.time().estimateMillis(), Generation.Cause.REUSED)
                .addTo(values, keyspace);
    }

    static IllegalStateException refusal(String keyspace, String why) {
        return new IllegalStateException("Keyspace '" + keyspace + "' was not changed: " + why + ".");
    }
}
