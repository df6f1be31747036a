package io.annulus.transport.seal;

import io.annulus.api.ring.Token;
import java.nio.charset.StandardCharsets;

/** Places and constants of the byte tables in this package's description. */
final class SealFormat {

    static final int SEALED = magic("ANS1");
    static final int CALL = magic("ANC1");
    static final int ANSWER = magic("ANA1");
    static final int SEGMENT = magic("ANG1");

    /** Key of a call, session of what is sealed. */
    static final int ID = 4;
    /** Attempt of a call and its answer, number of what is sealed. */
    static final int NUMBER = 8;

    static final int HEADER = 16;

    /** Longest datagram of UDP over IPv4. */
    static final int LONGEST = 65_507;

    private SealFormat() {}

    static byte[] prologue() {
        return "annulus 1".getBytes(StandardCharsets.US_ASCII);
    }

    static long clusterHash(String clusterName) {
        return Token.of(clusterName.getBytes(StandardCharsets.UTF_8)).high();
    }

    private static int magic(String text) {
        int magic = 0;
        for (byte letter : text.getBytes(StandardCharsets.US_ASCII)) {
            magic = magic << 8 | letter;
        }
        return magic;
    }
}
