package io.annulus.internal;

import io.annulus.api.Context;
import io.annulus.api.Guarantee;
import io.annulus.api.ReadResult;
import io.annulus.api.Receipt;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;

/** The context of an overwrite whose caller has just read the key, so that its coordinator need not ask the owners again. */
public final class PriorRead {
    /** Precedes the context of the read. */
    public static final byte MARK = 7;

    private PriorRead() {}

    /**
     * Returns {@link Context#CURRENT} if the read cannot take the place of the coordinator's questions.
     *
     * @param read a default read that began within the call that overwrites
     */
    public static Context contextAfter(ReadResult read) {
        Receipt receipt = read.receipt();
        if (receipt.guarantee().compareTo(Guarantee.OVERLAP) < 0
                || 2 * receipt.admittedOwners() <= receipt.copies()
                || !read.passedOver().isEmpty()) {
            return Context.CURRENT;
        }
        byte[] seen = read.context().toBytes();
        return Context.of(
                ByteBuffer.allocate(1 + seen.length).put(MARK).put(seen).array());
    }

    /** The context of the read, if there was one. */
    public static Optional<byte[]> seenIn(Context context) {
        byte[] bytes = context.toBytes();
        return bytes.length > 0 && bytes[0] == MARK
                ? Optional.of(Arrays.copyOfRange(bytes, 1, bytes.length))
                : Optional.empty();
    }
}
