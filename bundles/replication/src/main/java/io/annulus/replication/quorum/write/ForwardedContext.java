package io.annulus.replication.quorum.write;

import io.annulus.spi.message.Change;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;

/**
 * What a forwarded causal write carries in the place of its context. From feature level 5 on that is u8 6, u8 the ordinal of the intent,
 * i64 timestamp and i32 turn, big endian, u8 1 if an overwrite has read, and then the context.
 *
 * @param timestamp of the sender's hybrid clock, so that its writes of a key stay in order under different coordinators; 0 if it has none
 *
 */
record ForwardedContext(Replacement replacement, long timestamp) {

    private static final byte MARK = 6;
    private static final int HEADER_BYTES = 3 + Long.BYTES + Integer.BYTES;
    private static final List<WriteIntent> INTENTS = List.of(WriteIntent.values());

    /** An invalid header stays in the context, which is then refused as malformed. */
    static ForwardedContext of(Change change) {
        byte[] bytes = change.context();
        if (bytes.length < HEADER_BYTES || bytes[0] != MARK || bytes[1] < 0 || bytes[1] >= INTENTS.size()) {
            WriteIntent intent = WriteIntent.of(bytes, change.value());
            return new ForwardedContext(new Replacement(intent, intent.seenIn(bytes)), 0);
        }
        ByteBuffer in = ByteBuffer.wrap(bytes, 2, HEADER_BYTES - 2);
        long timestamp = in.getLong();
        byte[] seen = Arrays.copyOfRange(bytes, HEADER_BYTES, bytes.length);
        return new ForwardedContext(
                new Replacement(INTENTS.get(bytes[1]), seen, in.getInt(), in.get() == 1), timestamp);
    }

    byte[] encode() {
        return ByteBuffer.allocate(HEADER_BYTES + replacement.seen().length)
                .put(MARK)
                .put((byte) replacement.intent().ordinal())
                .putLong(timestamp)
                .putInt(replacement.turnMillis())
                .put((byte) (replacement.hasRead() ? 1 : 0))
                .put(replacement.seen())
                .array();
    }
}
