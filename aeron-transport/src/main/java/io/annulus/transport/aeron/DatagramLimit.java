package io.annulus.transport.aeron;

import io.aeron.driver.NetworkPublication;
import io.annulus.transport.TrafficClass;
import java.util.ArrayList;
import java.util.List;
import org.agrona.UnsafeApi;

/**
 * Sets how many bytes of frames Aeron's sender puts into one datagram, on the request and bulk streams to one peer. Loop only.
 *
 * <p>Aeron has one fixed MTU for both frames and datagrams. This class overwrites the sender's copy. The client keeps writing short
 * frames, so the content of a long datagram can be retransmitted in short ones.
 */
final class DatagramLimit {

    private static final long MTU_OFFSET = mtuOffset();

    private final List<NetworkPublication> publications = new ArrayList<>();
    private int bytes;

    DatagramLimit(int bytes) {
        this.bytes = bytes;
    }

    void add(NetworkPublication publication) {
        if (publication.streamId() != TrafficClass.CONTROL.streamId()) {
            publications.add(publication);
            apply(publication);
        }
    }

    void remove(NetworkPublication publication) {
        publications.remove(publication);
    }

    /** Returns whether the limit has changed. */
    boolean set(int limitBytes) {
        if (limitBytes == bytes) {
            return false;
        }
        bytes = limitBytes;
        publications.forEach(this::apply);
        return true;
    }

    private void apply(NetworkPublication publication) {
        UnsafeApi.putInt(publication, MTU_OFFSET, bytes);
    }

    private static long mtuOffset() {
        try {
            return UnsafeApi.objectFieldOffset(NetworkPublication.class.getDeclaredField("mtuLength"));
        } catch (NoSuchFieldException e) {
            throw new IllegalStateException("the embedded Aeron has no field NetworkPublication.mtuLength", e);
        }
    }
}
