package io.annulus.transport.seal;

import java.security.GeneralSecurityException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Gets the JDK's AES-GCM compiled early on a busy node. Owned by the loop.
 *
 * <p>HotSpot uses the processor's AES and GHASH instructions only from methods that C2 has compiled, and is about 40 times slower until
 * then. It compiles after a number of calls, however many bytes they process. This class adds calls of one block each, in proportion to the
 * real traffic, so a node with little traffic pays nothing.
 */
final class CipherWarmUp {

    /** Far above C2's threshold of 5,000, which rises while its queue is long. */
    static final int CALLS = 100_000;

    /** The traffic before the first call. */
    static final int FREE_BYTES = 512 << 10;

    /** Shorter datagrams make enough calls themselves. */
    private static final int MIN_DATAGRAM_BYTES = 1 << 10;

    private static final int BYTES_PER_CALL = 32;

    private final byte[] block = new byte[16];
    private Cipher cipher;
    private int seenBytes;
    private int callsLeft = CALLS;

    /** Records an authentic datagram, and returns the number of calls added for it. */
    int onDatagram(int bytes) {
        if (callsLeft == 0 || bytes < MIN_DATAGRAM_BYTES) {
            return 0;
        }
        seenBytes += bytes;
        return seenBytes > FREE_BYTES ? call(Math.min(callsLeft, bytes / BYTES_PER_CALL)) : 0;
    }

    private int call(int calls) {
        if (cipher == null) {
            cipher = newCipher();
        }
        for (int i = 0; i < calls; i++) {
            cipher.update(block);
        }
        callsLeft -= calls;
        return calls;
    }

    /** Its key is no secret, because it encrypts only zeros and the output is discarded. */
    private static Cipher newCipher() {
        try {
            Cipher cipher = Cipher.getInstance(Aead.TRANSFORMATION);
            cipher.init(
                    Cipher.ENCRYPT_MODE,
                    new SecretKeySpec(new byte[Aead.KEY_BYTES], "AES"),
                    new GCMParameterSpec(Byte.SIZE * Aead.TAG_BYTES, new byte[Aead.NONCE_BYTES]));
            return cipher;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JVM does not support AES/GCM", e);
        }
    }
}
