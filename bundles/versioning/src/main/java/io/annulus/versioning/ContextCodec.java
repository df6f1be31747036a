package io.annulus.versioning;

import java.util.function.Function;

/** Contexts as clients carry them. */
final class ContextCodec {

    private static final byte FORMAT = 1;

    /** Formats 2 to 4 are skipped, because those first bytes are marks in messages and options. */
    private static final byte RANKED = 5;

    private static final int HEADER_BYTES = 9;

    private ContextCodec() {}

    /** The bytes of a context; none when it is empty. */
    static byte[] encode(Seen seen) {
        CausalContext context = seen.dots();
        boolean isRanked = !seen.top().isNone();
        if (!isRanked && context.size() == 0) {
            return new byte[0];
        }
        byte[] bytes = new byte[HEADER_BYTES + DotTable.sizeOf(context) + rankBytes(isRanked) + Bytes.CRC_BYTES];
        bytes[0] = isRanked ? RANKED : FORMAT;
        Bytes.putInt(bytes, 1, context.vector().size());
        Bytes.putInt(bytes, 5, context.cloud().size());
        int end = DotTable.write(bytes, HEADER_BYTES, context);
        if (isRanked) {
            seen.top().writeTo(bytes, seen.overwrite().writeTo(bytes, end));
        }
        return Bytes.seal(bytes);
    }

    /**
     * The context of bytes that a client handed in.
     *
     * @throws IllegalArgumentException naming what is wrong with them
     */
    static Seen decode(byte[] bytes) {
        if (bytes.length == 0) {
            return Seen.NOTHING;
        }
        Function<String, RuntimeException> error = what -> new IllegalArgumentException("The context of " + bytes.length
                + " bytes is malformed: " + what + ". Pass the context of a read or write result unchanged.");
        boolean isRanked = bytes[0] == RANKED;
        if (bytes[0] != FORMAT && !isRanked) {
            throw error.apply(
                    "it has format " + bytes[0] + ", but this release supports formats " + FORMAT + " and " + RANKED);
        }
        if (bytes.length < HEADER_BYTES + Bytes.CRC_BYTES) {
            throw error.apply("it is too short");
        }
        if (!Bytes.isSealed(bytes)) {
            throw error.apply("its checksum does not match");
        }
        int vectorSize = Bytes.getInt(bytes, 1);
        int cloudSize = Bytes.getInt(bytes, 5);
        DotTable.checkCount("version vector entries", vectorSize, error);
        DotTable.checkCount("dots outside the version vector", cloudSize, error);
        int end = HEADER_BYTES + DotTable.PAIR_BYTES * (vectorSize + cloudSize);
        if (bytes.length != end + rankBytes(isRanked) + Bytes.CRC_BYTES) {
            throw error.apply(
                    "its length does not match " + vectorSize + " version vector entries and " + cloudSize + " dots");
        }
        DotTable.checkPairs(bytes, HEADER_BYTES, vectorSize, true, error);
        DotTable.checkPairs(bytes, HEADER_BYTES + DotTable.PAIR_BYTES * vectorSize, cloudSize, false, error);
        CausalContext context = DotTable.read(bytes, HEADER_BYTES, vectorSize, cloudSize);
        DotTable.checkNormal(context, cloudSize, error);
        return isRanked
                ? new Seen(context, Rank.readFrom(bytes, end), Rank.readFrom(bytes, end + Rank.BYTES))
                : Seen.NOTHING.with(context);
    }

    private static int rankBytes(boolean isRanked) {
        return isRanked ? 2 * Rank.BYTES : 0;
    }
}
