package io.annulus.regions.message;

import io.annulus.api.ring.Token;
import java.nio.charset.StandardCharsets;

/** Text in messages, stored values and hashes. Pure. */
public final class Utf8 {
    private Utf8() {}

    public static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    public static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8);
    }

    /** Regions store such hashes, so they must stay the same. */
    public static long hash(String text) {
        return Token.of(bytes(text)).high();
    }
}
