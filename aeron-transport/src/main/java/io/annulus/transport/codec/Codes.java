package io.annulus.transport.codec;

import io.annulus.api.Guarantee;
import io.annulus.api.ReplicaAnswer;
import io.annulus.api.admin.Problem;
import io.annulus.api.cluster.MemberStatus;
import io.annulus.api.ring.RingState.Standing;
import io.annulus.api.storage.Durability;
import io.annulus.spi.message.Gossip;
import io.annulus.spi.message.ReplicaStatus;
import io.annulus.spi.message.WriteOutcome;
import io.annulus.transport.sbe.AnswerCode;
import io.annulus.transport.sbe.BeliefCode;
import io.annulus.transport.sbe.DurabilityCode;
import io.annulus.transport.sbe.GossipCode;
import io.annulus.transport.sbe.GuaranteeCode;
import io.annulus.transport.sbe.ImpactCode;
import io.annulus.transport.sbe.OutcomeCode;
import io.annulus.transport.sbe.RoleCode;
import io.annulus.transport.sbe.StandingCode;
import io.annulus.transport.sbe.StatusCode;

/** The enums that messages contain, each paired with its SBE enum. */
final class Codes {

    static final EnumCodec<Gossip.Kind, GossipCode> KIND = new EnumCodec<>("kind", Gossip.Kind.class, GossipCode.class);
    static final EnumCodec<MemberStatus, BeliefCode> BELIEF =
            new EnumCodec<>("member status", MemberStatus.class, BeliefCode.class);
    static final EnumCodec<ReplicaStatus, StatusCode> STATUS =
            new EnumCodec<>("status", ReplicaStatus.class, StatusCode.class);
    static final EnumCodec<Durability, DurabilityCode> DURABILITY =
            new EnumCodec<>("durability", Durability.class, DurabilityCode.class);
    static final EnumCodec<WriteOutcome, OutcomeCode> OUTCOME =
            new EnumCodec<>("outcome", WriteOutcome.class, OutcomeCode.class);
    static final EnumCodec<Guarantee, GuaranteeCode> GUARANTEE =
            new EnumCodec<>("guarantee", Guarantee.class, GuaranteeCode.class);
    static final EnumCodec<ReplicaAnswer.Role, RoleCode> ROLE =
            new EnumCodec<>("role", ReplicaAnswer.Role.class, RoleCode.class);
    static final EnumCodec<ReplicaAnswer.Outcome, AnswerCode> ANSWER =
            new EnumCodec<>("answer", ReplicaAnswer.Outcome.class, AnswerCode.class);
    static final EnumCodec<Standing, StandingCode> STANDING =
            new EnumCodec<>("ring state", Standing.class, StandingCode.class);
    static final EnumCodec<Problem.Impact, ImpactCode> IMPACT =
            new EnumCodec<>("impact", Problem.Impact.class, ImpactCode.class);

    private Codes() {}
}
