package io.annulus.api.feed;

import io.annulus.spi.scan.SealedText;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/** A position in the change feed of a keyspace. It is valid on every node, and takes about 40 characters for each member. Immutable. */
public final class FeedCursor {
    private static final byte FORMAT = 2;
    private static final FeedCursor NOW = new FeedCursor(0, Map.of());

    /** For the store: how far the change log of one data directory has been read. */
    public record Position(long storeId, long offset) {}

    private final long ringEpoch;
    private final Map<String, Position> positions;

    /** For the store. */
    public FeedCursor(long ringEpoch, Map<String, Position> positions) {
        this.ringEpoch = ringEpoch;
        this.positions = Collections.unmodifiableMap(new TreeMap<>(positions));
    }

    /** Stands for the end of the feed at the time when it is first read successfully. */
    public static FeedCursor now() {
        return NOW;
    }

    /**
     * The cursor with the text of {@link #toString}.
     *
     * @throws IllegalArgumentException if the text is not that of a feed cursor
     */
    public static FeedCursor parse(String text) {
        ByteBuffer in =
                ByteBuffer.wrap(SealedText.open("Feed cursor", text, FORMAT)).position(1);
        long epoch = in.getLong();
        Map<String, Position> positions = new TreeMap<>();
        while (in.hasRemaining()) {
            byte[] name = new byte[in.get() & 0xff];
            in.get(name);
            positions.put(new String(name, StandardCharsets.UTF_8), new Position(in.getLong(), in.getLong()));
        }
        return new FeedCursor(epoch, positions);
    }

    /** For the store: the epoch of the ring in which it was made, or 0 for {@link #now}. */
    public long ringEpoch() {
        return ringEpoch;
    }

    /** For the store: the positions by node name. */
    public Map<String, Position> positions() {
        return positions;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof FeedCursor that && ringEpoch == that.ringEpoch && positions.equals(that.positions);
    }

    @Override
    public int hashCode() {
        return positions.hashCode();
    }

    /** URL-safe text with a checksum. */
    @Override
    public String toString() {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.writeBytes(ByteBuffer.allocate(1 + Long.BYTES)
                .put(FORMAT)
                .putLong(ringEpoch)
                .array());
        positions.forEach((node, position) -> {
            byte[] name = node.getBytes(StandardCharsets.UTF_8);
            out.writeBytes(ByteBuffer.allocate(1 + name.length + 2 * Long.BYTES)
                    .put((byte) name.length)
                    .put(name)
                    .putLong(position.storeId())
                    .putLong(position.offset())
                    .array());
        });
        return SealedText.of(out.toByteArray());
    }
}
