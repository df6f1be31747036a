package io.annulus.transport.codec;

import io.annulus.api.ring.Token;
import io.annulus.spi.message.ClientScanRequest;
import io.annulus.spi.message.FeedPositionReply;
import io.annulus.spi.message.FeedSliceRequest;
import io.annulus.spi.message.OutlineRequest;
import io.annulus.spi.message.PageReply;
import io.annulus.spi.message.ScanRequest;
import io.annulus.spi.message.TimeLeft;
import io.annulus.spi.storage.Entry;
import io.annulus.transport.sbe.ClientScanRequestEncoder;
import io.annulus.transport.sbe.FeedPositionReplyDecoder;
import io.annulus.transport.sbe.FeedPositionReplyEncoder;
import io.annulus.transport.sbe.FeedSliceRequestDecoder;
import io.annulus.transport.sbe.FeedSliceRequestEncoder;
import io.annulus.transport.sbe.OutlineRequestDecoder;
import io.annulus.transport.sbe.OutlineRequestEncoder;
import io.annulus.transport.sbe.PageReplyDecoder;
import io.annulus.transport.sbe.PageReplyEncoder;
import io.annulus.transport.sbe.ScanRequestDecoder;
import io.annulus.transport.sbe.ScanRequestEncoder;
import java.util.ArrayList;
import java.util.List;

/** Outlines, iteration and change logs. */
final class ScanCodec {
    private ScanCodec() {}

    static final class OfOutlineRequest extends Codec<OutlineRequest, OutlineRequestEncoder, OutlineRequestDecoder> {

        private final RepeatedText keyspaces = new RepeatedText("keyspace");

        OfOutlineRequest() {
            super(OutlineRequest.class, new OutlineRequestEncoder(), new OutlineRequestDecoder());
        }

        @Override
        long variableBytes(OutlineRequest message) {
            return message.key().length;
        }

        @Override
        void encode(OutlineRequest message, OutlineRequestEncoder encoder) {
            byte[] keyspace = keyspaces.utf8(message.keyspace());
            encoder.requestId(message.requestId())
                    .ringEpoch(message.ringEpoch())
                    .sentNanos(message.left().sentNanos())
                    .knownDigest(message.knownDigest())
                    .leftMillis(message.left().millis())
                    .waitMillis(message.waitMillis())
                    .putKeyspace(keyspace, 0, keyspace.length)
                    .putKey(message.key(), 0, message.key().length);
        }

        @Override
        OutlineRequest decode(OutlineRequestDecoder decoder, Payload payload) throws MalformedMessageException {
            decoder.wrapKeyspace(payload.part());
            String keyspace = keyspaces.read(payload);
            decoder.wrapKey(payload.part());
            byte[] key = payload.bytes();
            return new OutlineRequest(
                    decoder.requestId(),
                    decoder.ringEpoch(),
                    new TimeLeft(decoder.leftMillis(), decoder.sentNanos()),
                    keyspace,
                    key,
                    decoder.knownDigest(),
                    decoder.waitMillis());
        }
    }

    static final class OfScanRequest extends Codec<ScanRequest, ScanRequestEncoder, ScanRequestDecoder> {

        private final RepeatedText keyspaces = new RepeatedText("keyspace");

        OfScanRequest() {
            super(ScanRequest.class, new ScanRequestEncoder(), new ScanRequestDecoder());
        }

        @Override
        long variableBytes(ScanRequest message) {
            return message.afterKey().length;
        }

        @Override
        void encode(ScanRequest message, ScanRequestEncoder encoder) {
            byte[] keyspace = keyspaces.utf8(message.keyspace());
            encoder.requestId(message.requestId())
                    .ringEpoch(message.ringEpoch())
                    .firstHigh(message.first().high())
                    .firstLow(message.first().low())
                    .lastHigh(message.last().high())
                    .lastLow(message.last().low())
                    .outlines(Texts.flag(message.outlines()))
                    .putKeyspace(keyspace, 0, keyspace.length)
                    .putAfterKey(message.afterKey(), 0, message.afterKey().length);
        }

        @Override
        ScanRequest decode(ScanRequestDecoder decoder, Payload payload) throws MalformedMessageException {
            decoder.wrapKeyspace(payload.part());
            String keyspace = keyspaces.read(payload);
            decoder.wrapAfterKey(payload.part());
            byte[] afterKey = payload.bytes();
            return new ScanRequest(
                    decoder.requestId(),
                    decoder.ringEpoch(),
                    keyspace,
                    new Token(decoder.firstHigh(), decoder.firstLow()),
                    afterKey,
                    new Token(decoder.lastHigh(), decoder.lastLow()),
                    payload.isSet(decoder.outlines()));
        }
    }

    static final class OfClientScanRequest extends Codec<ClientScanRequest, ScanRequestEncoder, ScanRequestDecoder> {

        private final OfScanRequest fields = new OfScanRequest();

        OfClientScanRequest() {
            super(
                    ClientScanRequest.class,
                    ClientScanRequestEncoder.TEMPLATE_ID,
                    new ScanRequestEncoder(),
                    new ScanRequestDecoder());
        }

        @Override
        long variableBytes(ClientScanRequest message) {
            return fields.variableBytes(message.request());
        }

        @Override
        void encode(ClientScanRequest message, ScanRequestEncoder encoder) {
            fields.encode(message.request(), encoder);
        }

        @Override
        ClientScanRequest decode(ScanRequestDecoder decoder, Payload payload) throws MalformedMessageException {
            return new ClientScanRequest(fields.decode(decoder, payload));
        }
    }

    static final class OfPageReply extends Codec<PageReply, PageReplyEncoder, PageReplyDecoder> {

        OfPageReply() {
            super(PageReply.class, new PageReplyEncoder(), new PageReplyDecoder());
        }

        @Override
        long variableBytes(PageReply message) {
            return message.entries().stream()
                    .mapToLong(entry -> ENTRY_BYTES + entry.key().length + entry.record().length)
                    .sum();
        }

        @Override
        void encode(PageReply message, PageReplyEncoder encoder) {
            encoder.requestId(message.requestId())
                    .storeId(message.storeId())
                    .nextPosition(message.next())
                    .status(Codes.STATUS.encode(message.status()))
                    .more(Texts.flag(message.more()))
                    .gap(Texts.flag(message.gap()));
            PageReplyEncoder.EntriesEncoder group =
                    encoder.entriesCount(message.entries().size());
            message.entries()
                    .forEach(entry -> group.next()
                            .tokenHigh(entry.token().high())
                            .tokenLow(entry.token().low())
                            .putKey(entry.key(), 0, entry.key().length)
                            .putRecord(entry.record(), 0, entry.record().length));
        }

        @Override
        PageReply decode(PageReplyDecoder decoder, Payload payload) throws MalformedMessageException {
            PageReplyDecoder.EntriesDecoder group = decoder.entries();
            payload.group(
                    "entries",
                    group.actingBlockLength(),
                    PageReplyDecoder.EntriesDecoder.sbeBlockLength(),
                    group.count());
            List<Entry> entries = new ArrayList<>(group.count());
            while (group.hasNext()) {
                Token token = new Token(group.next().tokenHigh(), group.tokenLow());
                group.wrapKey(payload.part());
                byte[] key = payload.bytes();
                group.wrapRecord(payload.part());
                entries.add(new Entry(token, key, payload.bytes()));
            }
            return new PageReply(
                    decoder.requestId(),
                    Codes.STATUS.decode(decoder.status(), payload),
                    decoder.storeId(),
                    decoder.nextPosition(),
                    payload.isSet(decoder.more()),
                    payload.isSet(decoder.gap()),
                    entries);
        }
    }

    static final class OfFeedSliceRequest
            extends Codec<FeedSliceRequest, FeedSliceRequestEncoder, FeedSliceRequestDecoder> {

        private final RepeatedText keyspaces = new RepeatedText("keyspace");

        OfFeedSliceRequest() {
            super(FeedSliceRequest.class, new FeedSliceRequestEncoder(), new FeedSliceRequestDecoder());
        }

        @Override
        void encode(FeedSliceRequest message, FeedSliceRequestEncoder encoder) {
            byte[] keyspace = keyspaces.utf8(message.keyspace());
            encoder.requestId(message.requestId())
                    .from(message.from())
                    .firstHigh(message.firstHigh())
                    .lastHigh(message.lastHigh())
                    .mostKeys(message.mostKeys())
                    .waitMillis(message.waitMillis())
                    .putKeyspace(keyspace, 0, keyspace.length);
        }

        @Override
        FeedSliceRequest decode(FeedSliceRequestDecoder decoder, Payload payload) throws MalformedMessageException {
            decoder.wrapKeyspace(payload.part());
            String keyspace = keyspaces.read(payload);
            return new FeedSliceRequest(
                    decoder.requestId(),
                    keyspace,
                    decoder.from(),
                    decoder.firstHigh(),
                    decoder.lastHigh(),
                    decoder.mostKeys(),
                    decoder.waitMillis());
        }
    }

    static Codec<?, ?, ?> feedPositionReply() {
        return Codec.of(
                FeedPositionReply.class,
                new FeedPositionReplyEncoder(),
                new FeedPositionReplyDecoder(),
                (message, encoder) -> encoder.requestId(message.requestId())
                        .storeId(message.storeId())
                        .nextPosition(message.next())
                        .more(Texts.flag(message.more())),
                (decoder, payload) -> new FeedPositionReply(
                        decoder.requestId(), decoder.storeId(), decoder.nextPosition(), payload.isSet(decoder.more())));
    }
}
