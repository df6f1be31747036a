package io.annulus.benchmarks.transport;

import io.annulus.api.cluster.NodeId;
import io.annulus.benchmarks.harness.Station;
import io.annulus.runtime.system.SystemTime;
import io.annulus.transport.NodeIdentity;
import io.annulus.transport.TransportStats;
import io.annulus.transport.frame.DroppedFrameException;
import io.annulus.transport.seal.IncomingSeal;
import io.annulus.transport.seal.OutgoingSeal;
import io.annulus.transport.seal.Sealing;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;

/** One without the cluster key who has recorded a session, and sends what resembles it. */
final class Forger {

    private static final int ROOM = 65_504;
    private static final InetSocketAddress FROM = new InetSocketAddress(InetAddress.getLoopbackAddress(), 9);
    private static final long STEP_NANOS = 10_000;

    private final SplittableRandom random;
    private final IncomingSeal target;
    private final ByteBuffer buffer = ByteBuffer.allocateDirect(ROOM);
    private final List<byte[]> recorded = new ArrayList<>();
    private long now;

    Forger(long seed) throws DroppedFrameException {
        random = new SplittableRandom(seed);
        Sealing there = sealing(1);
        target = new IncomingSeal(there, new TransportStats(), now);
        OutgoingSeal caller = new OutgoingSeal(sealing(2), now);
        byte[] call = record(caller.call(now).orElseThrow());
        put(call);
        target.open(buffer, 0, call.length, FROM, now);
        ByteBuffer answer = target.answer(call.length, FROM, now);
        int length = answer.remaining();
        buffer.clear().put(answer);
        caller.open(buffer, length, now);
        for (int size : new int[] {1, 32, 100, 1_408}) {
            byte[] sealed = record(caller.seal(ByteBuffer.allocate(size), size + Sealing.overhead(), now)
                    .orElseThrow());
            put(sealed);
            target.open(buffer, 0, sealed.length, FROM, now);
        }
    }

    private static Sealing sealing(int port) {
        return new Sealing(
                Station.keyring(),
                "cluster",
                new NodeIdentity(new NodeId("n" + port), port, Station.endpoint(port)),
                new SystemTime());
    }

    private byte[] record(ByteBuffer datagram) {
        byte[] bytes = new byte[datagram.remaining()];
        datagram.get(bytes);
        recorded.add(bytes);
        return bytes;
    }

    private void put(byte[] bytes) {
        buffer.clear().put(bytes);
    }

    /** Sends so many datagrams; returns how many were taken for a member's. */
    long send(long count) {
        long accepted = 0;
        for (long i = 0; i < count; i++) {
            now += STEP_NANOS;
            byte[] forged = forged();
            if (recorded.stream().anyMatch(datagram -> Arrays.equals(datagram, forged))) {
                continue;
            }
            put(forged);
            try {
                if (target.open(buffer, 0, forged.length, FROM, now) == IncomingSeal.CALL) {
                    target.answer(forged.length, FROM, now);
                }
                accepted++;
            } catch (DroppedFrameException e) {
                // As it should be.
                continue;
            }
        }
        return accepted;
    }

    private byte[] forged() {
        byte[] bytes = recorded.get(random.nextInt(recorded.size())).clone();
        switch (random.nextInt(5)) {
            case 0 -> bytes = Arrays.copyOf(bytes, random.nextInt(bytes.length));
            case 1 -> bytes = Arrays.copyOf(bytes, bytes.length + 1 + random.nextInt(64));
            case 2 -> random.nextBytes(bytes);
            case 3 -> {
                byte[] other = recorded.get(random.nextInt(recorded.size()));
                int from = 1 + random.nextInt(Math.min(bytes.length, other.length) - 1);
                System.arraycopy(other, 0, bytes, 0, from);
                bytes[random.nextInt(bytes.length)] ^= (byte) (1 << random.nextInt(8));
            }
            default -> {
                int first = random.nextInt(bytes.length - 3);
                for (int at = first + random.nextInt(4); at >= first; at--) {
                    bytes[at] ^= (byte) (1 << random.nextInt(8));
                }
            }
        }
        return bytes;
    }
}
