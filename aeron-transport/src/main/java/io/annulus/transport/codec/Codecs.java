package io.annulus.transport.codec;

import io.annulus.spi.message.Verb;

/** Maps each verb to its codec. The switch has no default, so a verb without a codec does not compile. */
final class Codecs {

    private Codecs() {}

    /** Creates a codec for every verb, indexed by {@link Verb#ordinal()}. */
    static Codec<?, ?, ?>[] createAll() {
        Verb[] verbs = Verb.values();
        Codec<?, ?, ?>[] codecs = new Codec<?, ?, ?>[verbs.length];
        for (Verb verb : verbs) {
            codecs[verb.ordinal()] = create(verb);
        }
        return codecs;
    }

    static Codec<?, ?, ?> create(Verb verb) {
        return switch (verb) {
            case GOSSIP -> new GossipCodec();
            case RING_REQUEST -> ClusterCodec.ringRequest();
            case RING_REPLY -> ClusterCodec.ringReply();
            case READ_REQUEST -> new ReplicaCodec.OfReadRequest();
            case READ_REPLY -> new ReplicaCodec.OfReadReply();
            case RING_VOTE_REQUEST -> MovementCodec.ringVoteRequest();
            case RING_VOTE_REPLY -> MovementCodec.ringVoteReply();
            case MOVE_REQUEST -> MovementCodec.moveRequest();
            case MOVE_REPLY -> new MovementCodec.OfMoveReply();
            case COPY_REQUEST -> new MovementCodec.OfCopyRequest();
            case COPY_REPLY -> new MovementCodec.OfCopyReply();
            case VIEW_REQUEST -> ViewCodec.viewRequest();
            case VIEW_REPLY -> new ViewCodec.OfViewReply();
            case VIEW_DIFF_REQUEST -> ViewCodec.viewDiffRequest();
            case VIEW_DIFF_REPLY -> new ViewCodec.OfViewDiffReply();
            case HINT_OFFER -> HintCodec.hintOffer();
            case HINT_GRANT -> HintCodec.hintGrant();
            case CLOCK_REQUEST -> ClockCodec.clockRequest();
            case CLOCK_REPLY -> ClockCodec.clockReply();
            case CONFIRMED_CLOCK_REPLY -> ClockCodec.confirmedClockReply();
            case FENCE_REQUEST -> FenceCodec.fenceRequest();
            case FENCE_REPLY -> FenceCodec.fenceReply();
            case SUMS_REQUEST -> SumsCodec.sumsRequest();
            case SUMS_REPLY -> SumsCodec.sumsReply();
            case FORGET_REQUEST -> new ForgetCodec.OfForgetRequest();
            case FORGET_REPLY -> ForgetCodec.forgetReply();
            case REPORT_REQUEST -> ReportCodec.reportRequest();
            case REPORT_REPLY -> new ReportCodec.OfReportReply();
            case ECHO_REQUEST -> ReportCodec.echoRequest();
            case ECHO_REPLY -> ReportCodec.echoReply();
            case WITNESS_REQUEST -> WitnessCodec.witnessRequest();
            case WITNESS_REPLY -> WitnessCodec.witnessReply();
            case SLOW_DISK -> ViewCodec.slowDisk();
            case HEALTH_GOSSIP -> new HealthCodec();
            case DOUBT_REQUEST -> RangeCodec.doubtRequest();
            case DOUBT_REPLY -> RangeCodec.doubtReply();
            case UNREADABLE_REQUEST -> RangeCodec.unreadableRequest();
            case HANDOVER_REQUEST -> RangeCodec.handoverRequest();
            case HANDOVER_REPLY -> RangeCodec.handoverReply();
            case JOURNAL_OFFER -> new JournalCodec.OfJournalOffer();
            case JOURNAL_REPLY -> new JournalCodec.OfJournalReply();
            case HINT_CHECK_REQUEST -> HintCodec.hintCheckRequest();
            case HINT_CHECK_REPLY -> HintCodec.hintCheckReply();
            case DEFINITIONS_REQUEST -> DefinitionsCodec.request();
            case DEFINITIONS_REPLY -> new DefinitionsCodec.OfReply();
            case BACKUP_ORDERS -> new BackupCodec.OfOrders();
            case BACKUP_REPORT -> new BackupCodec.OfReport();
            case HASH_REQUEST -> BackupCodec.hashRequest();
            case HASH_REPLY -> BackupCodec.hashReply();
            case OUTLINE_REQUEST -> new ScanCodec.OfOutlineRequest();
            case SCAN_REQUEST -> new ScanCodec.OfScanRequest();
            case CLIENT_SCAN_REQUEST -> new ScanCodec.OfClientScanRequest();
            case FEED_SLICE_REQUEST -> new ScanCodec.OfFeedSliceRequest();
            case FEED_POSITION_REPLY -> ScanCodec.feedPositionReply();
            case PAGE_REPLY -> new ScanCodec.OfPageReply();
            case REGION_REQUEST -> new RegionCodec.OfRegionRequest();
            case REGION_REPLY -> new RegionCodec.OfRegionReply();
            case PURGED_REQUEST -> PurgedCodec.purgedRequest();
            case PURGED_REPLY -> PurgedCodec.purgedReply();
            case WRITE_REQUEST, WRITE_REPLY, COORDINATE_REQUEST, COORDINATE_REPLY -> ofWrites(verb);
            case WRITE_BATCH, WRITE_REPLIES, WRITES_CONFIRMED -> ofWrites(verb);
            case OUTLINE_QUESTIONS, OUTLINE_ANSWERS, HINTED_REQUEST, HINTED_REPLY -> ofWrites(verb);
            case BALLOT_REQUEST, BRIEF_BALLOT_REQUEST, BALLOT_REPLY -> ofWrites(verb);
            case RESERVE_WRITE, RESERVE_BALLOT, RESERVE_REFUSAL -> ofWrites(verb);
            case JOIN_REQUEST, JOIN_REPLY, PLAN_REQUEST, PLAN_REPLY, FOUNDING_REQUEST, FOUNDING_REPLY -> ofJoins(verb);
        };
    }

    private static Codec<?, ?, ?> ofWrites(Verb verb) {
        return switch (verb) {
            case WRITE_REQUEST -> new ReplicaCodec.OfWriteRequest();
            case WRITE_REPLY -> new ReplicaCodec.OfWriteReply();
            case COORDINATE_REQUEST -> new CoordinateCodec.OfCoordinateRequest();
            case COORDINATE_REPLY -> new CoordinateCodec.OfCoordinateReply();
            case WRITE_BATCH -> new WriteBatchCodec.OfWriteBatch();
            case WRITE_REPLIES -> new WriteBatchCodec.OfWriteReplies();
            case WRITES_CONFIRMED -> new WriteBatchCodec.OfWritesConfirmed();
            case OUTLINE_QUESTIONS -> new OutlinesCodec.OfQuestions();
            case OUTLINE_ANSWERS -> new OutlinesCodec.OfAnswers();
            case HINTED_REQUEST -> new HintedCodec.OfRequest();
            case HINTED_REPLY -> new HintedCodec.OfReply();
            case BALLOT_REQUEST -> new BallotCodec.OfBallotRequest();
            case BRIEF_BALLOT_REQUEST -> new BallotCodec.OfBriefBallotRequest();
            case BALLOT_REPLY -> new BallotCodec.OfBallotReply();
            case RESERVE_WRITE -> new ReserveCodec.OfWrite();
            case RESERVE_BALLOT -> new ReserveCodec.OfBallot();
            case RESERVE_REFUSAL -> ReserveCodec.refusal();
            default -> throw new IllegalArgumentException(verb + " is not a message about writes.");
        };
    }

    private static Codec<?, ?, ?> ofJoins(Verb verb) {
        return switch (verb) {
            case JOIN_REQUEST -> JoinCodec.request();
            case JOIN_REPLY -> JoinCodec.reply();
            case PLAN_REQUEST -> JoinCodec.planRequest();
            case PLAN_REPLY -> JoinCodec.planReply();
            case FOUNDING_REQUEST -> FoundingCodec.request();
            case FOUNDING_REPLY -> FoundingCodec.reply();
            default -> throw new IllegalArgumentException(verb + " is not a message of a join");
        };
    }
}
