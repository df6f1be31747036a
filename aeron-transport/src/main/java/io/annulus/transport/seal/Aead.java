package io.annulus.transport.seal;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/** AES-256-GCM under one key, with nonces that are numbers; no number may seal twice. Owned by one thread. */
final class Aead {

    static final int KEY_BYTES = 32;
    static final int TAG_BYTES = 16;
    static final int NONCE_BYTES = 12;
    static final String TRANSFORMATION = "AES/GCM/NoPadding";

    private static final int NUMBER_AT = 4;

    private final SecretKeySpec key;
    private final Cipher cipher;
    private final ByteBuffer nonce = ByteBuffer.allocate(NONCE_BYTES);

    /** @param key {@value #KEY_BYTES} bytes */
    Aead(byte[] key) {
        this.key = new SecretKeySpec(key, "AES");
        try {
            cipher = Cipher.getInstance(TRANSFORMATION);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JVM does not support AES/GCM", e);
        }
    }

    /**
     * Seals bytes in place and puts the tag behind them, where there must be room for it.
     *
     * @param from where the hidden bytes begin; those before it are vouched for, and stay as they are
     * @param end where they end
     * @return where the tag ends
     */
    int seal(long number, byte[] bytes, int from, int end) {
        try {
            init(Cipher.ENCRYPT_MODE, number);
            cipher.updateAAD(bytes, 0, from);
            return from + cipher.doFinal(bytes, from, end - from, bytes, from);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("cannot encrypt " + (end - from) + " bytes with nonce " + number, e);
        }
    }

    /**
     * Opens bytes in place.
     *
     * @param end where the tag ends
     * @return where the bytes without the tag end, -1 when they are not what was sealed
     */
    int open(long number, byte[] bytes, int from, int end) {
        if (end - from < TAG_BYTES) {
            return -1;
        }
        try {
            init(Cipher.DECRYPT_MODE, number);
            cipher.updateAAD(bytes, 0, from);
            return from + cipher.doFinal(bytes, from, end - from, bytes, from);
        } catch (AEADBadTagException e) {
            return -1;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("cannot decrypt " + (end - from) + " bytes with nonce " + number, e);
        }
    }

    private void init(int mode, long number) throws GeneralSecurityException {
        nonce.putLong(NUMBER_AT, number);
        cipher.init(mode, key, new GCMParameterSpec(Byte.SIZE * TAG_BYTES, nonce.array()));
    }
}
