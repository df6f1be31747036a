package io.annulus.storage.testkit;

import java.nio.charset.StandardCharsets;

/** Numbered keys. */
public final class TestKeys {

    private TestKeys() {}

    public static byte[] key(int number) {
        return ("key-" + number).getBytes(StandardCharsets.UTF_8);
    }
}
