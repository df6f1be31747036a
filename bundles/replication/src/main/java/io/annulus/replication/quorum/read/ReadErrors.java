package io.annulus.replication.quorum.read;

import io.annulus.api.AnnulusException;
import io.annulus.api.AnnulusException.Effect;
import io.annulus.api.CorruptRangeException;
import io.annulus.api.GuaranteeNotMetException;
import io.annulus.api.Receipt;
import io.annulus.api.ReplicaAnswer;
import io.annulus.api.UnavailableException;
import io.annulus.api.cluster.NodeId;
import io.annulus.api.ring.RingMember;
import io.annulus.replication.node.context.Failures;
import io.annulus.spi.membership.Membership;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** The errors of a {@link ReadAttempt}. */
final class ReadErrors {

    private ReadErrors() {}

    static AnnulusException inDoubt(Receipt receipt) {
        return new GuaranteeNotMetException(
                "The key is in a range in doubt, where acknowledged writes may be missing, so its latest value is unknown."
                        + " Read what is left with ReadOptions.quorum(), or accept the possible loss with kv:repair --accept-loss.",
                Effect.NOT_APPLIED,
                receipt);
    }

    static AnnulusException notWrittenBack(Receipt receipt, Set<NodeId> holders, List<RingMember> owners) {
        List<NodeId> others = owners.stream()
                .map(RingMember::node)
                .filter(owner -> !holders.contains(owner))
                .toList();
        return new GuaranteeNotMetException(
                "The read requires a majority of the owners to hold the value, so that no later read returns an older one, but only "
                        + holders + " confirmed it. Check " + others + " with kv:status. Retry, or use a quorum read.",
                Effect.NOT_APPLIED,
                receipt);
    }

    static AnnulusException behindSession(Receipt receipt) {
        String others = receipt.replicas().stream()
                .filter(answer -> !answer.isDone())
                .map(ReplicaAnswer::node)
                .collect(Collectors.joining(", "));
        return new GuaranteeNotMetException(
                "The session has seen a newer version of the key than the owners that replied; "
                        + (others.isEmpty() ? "a stand-in or another region" : others)
                        + " may have it, unless the key was purged or truncated. Retry later, or start a new session.",
                Effect.NOT_APPLIED,
                receipt);
    }

    static AnnulusException corrupt(Receipt receipt) {
        return new CorruptRangeException(
                "A replica has corrupt data that may include the key, and R = " + receipt.required() + " requires "
                        + (receipt.required() - receipt.received()) + " more replies. Lower R, or restore the replica.",
                receipt);
    }

    static AnnulusException tooFew(Receipt receipt, Membership membership) {
        return new UnavailableException(
                "The read requires R = " + receipt.required() + " but " + receipt.received() + " of " + receipt.copies()
                        + " owners answered: " + receipt.summary() + ". " + Failures.advice(receipt, membership)
                        + "Alternatively, retry or lower R.",
                receipt);
    }
}
