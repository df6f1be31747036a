package io.annulus.transport.codec;

import io.annulus.api.HintStatus;
import io.annulus.api.NodeOpinion;
import io.annulus.api.cluster.MemberStatus;
import io.annulus.api.cluster.NodeId;
import io.annulus.api.message.ViewReply;
import io.annulus.api.message.ViewRequest;
import io.annulus.transport.sbe.ViewReplyDecoder;
import io.annulus.transport.sbe.ViewReplyEncoder;
import io.annulus.transport.sbe.ViewRequestDecoder;
import io.annulus.transport.sbe.ViewRequestEncoder;
import java.util.Map;
import java.util.TreeMap;
import org.agrona.MutableDirectBuffer;

/** What nodes say of themselves and of each other. */
final class ViewCodec {

    private ViewCodec() {}

    static final class OfViewRequest extends Codec<ViewRequest> {

        private final ViewRequestEncoder encoder = new ViewRequestEncoder();
        private final ViewRequestDecoder decoder = new ViewRequestDecoder();

        OfViewRequest() {
            super(ViewRequest.class, ViewRequestDecoder.TEMPLATE_ID, ViewRequestDecoder.BLOCK_LENGTH);
        }

        @Override
        long variableBytes(ViewRequest request) {
            return 0;
        }

        @Override
        int encode(ViewRequest request, MutableDirectBuffer buffer, int offset) {
            encoder.wrapAndApplyHeader(buffer, offset, header).requestId(request.requestId());
            return HEADER + encoder.encodedLength();
        }

        @Override
        ViewRequest decode(Payload payload) throws MalformedMessageException {
            ViewRequestDecoder request = decoder.wrap(payload.view(), HEADER, ViewRequestDecoder.BLOCK_LENGTH, VERSION);
            payload.end(request.limit());
            return new ViewRequest(request.requestId());
        }
    }

    static final class OfViewReply extends Codec<ViewReply> {

        private final ViewReplyEncoder encoder = new ViewReplyEncoder();
        private final ViewReplyDecoder decoder = new ViewReplyDecoder();

        OfViewReply() {
            super(ViewReply.class, ViewReplyDecoder.TEMPLATE_ID, ViewReplyDecoder.BLOCK_LENGTH);
        }

        @Override
        long variableBytes(ViewReply reply) {
            return (long) reply.opinion().beliefs().size() * NAME_BYTES;
        }

        @Override
        int encode(ViewReply reply, MutableDirectBuffer buffer, int offset) {
            NodeOpinion opinion = reply.opinion();
            encoder.wrapAndApplyHeader(buffer, offset, header)
                    .requestId(reply.requestId())
                    .ringEpoch(opinion.ringEpoch())
                    .ringHash(opinion.ringHash())
                    .hints(opinion.hints().records())
                    .hintBytes(opinion.hints().bytes())
                    .oldestHintMillis(opinion.hints().oldestMillis())
                    .standing(Codes.code(opinion.standing()))
                    .serving(Texts.flag(opinion.serving()));
            ViewReplyEncoder.BeliefsEncoder entry = encoder.beliefsCount(
                    Texts.count("member statuses", opinion.beliefs().size()));
            opinion.beliefs().forEach((node, status) -> {
                byte[] name = Texts.utf8("node", node.name());
                entry.next().status(Codes.code(status)).putNode(name, 0, name.length);
            });
            return HEADER + encoder.encodedLength();
        }

        @Override
        ViewReply decode(Payload payload) throws MalformedMessageException {
            ViewReplyDecoder reply = decoder.wrap(payload.view(), HEADER, ViewReplyDecoder.BLOCK_LENGTH, VERSION);
            ViewReplyDecoder.BeliefsDecoder entry = reply.beliefs();
            payload.group(
                    "member statuses",
                    entry.actingBlockLength(),
                    ViewReplyDecoder.BeliefsDecoder.sbeBlockLength(),
                    entry.count());
            Map<NodeId, MemberStatus> beliefs = new TreeMap<>();
            while (entry.hasNext()) {
                MemberStatus status = Codes.belief(entry.next().status(), payload);
                entry.wrapNode(payload.part());
                beliefs.put(new NodeId(payload.text()), status);
            }
            payload.end(reply.limit());
            return new ViewReply(
                    reply.requestId(),
                    new NodeOpinion(
                            reply.ringEpoch(),
                            reply.ringHash(),
                            Codes.standing(reply.standing(), payload),
                            payload.isSet(reply.serving()),
                            new HintStatus(reply.hints(), reply.hintBytes(), reply.oldestHintMillis()),
                            beliefs));
        }
    }
}
