package io.annulus.rig.sim;

import io.annulus.api.ring.Ring;
import io.annulus.simulator.SimulatedNode;
import io.annulus.spi.metadata.Definitions;
import io.annulus.spi.ring.AgreedValues;
import io.annulus.spi.ring.FeatureLevel;
import io.annulus.spi.runtime.Completion;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32C;

/** Rewrites a node's stored ring as an earlier release would have left it. The package {@code io.annulus.ring} documents the bytes. */
public final class StoredRing {

    private static final String NAME = "ring";
    private static final int LEVEL_OFFSET = 17;
    private static final byte FORMAT_WITHOUT_LEVEL = 3;

    private StoredRing() {}

    static void stopAll(SimulatedRing nodes, int level) {
        int first = nodes.running().get(0);
        nodes.untilAll(
                "one ring",
                i -> !nodes.at(i).isCheckingDirectory()
                        && nodes.ring(i).hash() == nodes.ring(first).hash());
        for (int i : nodes.running()) {
            nodes.<String>call(i, written -> lower(nodes.node(i), nodes.ring(i), level, written));
        }
        nodes.running().forEach(nodes::stop);
    }

    /**
     * Gives the ring a level of 1 to 3, and drops the agreed values that this level lacks. Stop the node as soon as that is written.
     *
     * @param ring the ring that the node uses and has stored
     */
    public static void lower(SimulatedNode node, Ring ring, int level, Completion<String> written) {
        byte[] stored = node.storage().system().read(NAME).orElseThrow();
        if (ByteBuffer.wrap(stored).order(ByteOrder.LITTLE_ENDIAN).getLong(1) != ring.epoch()) {
            throw new IllegalStateException(node + " is storing another ring. Wait until the ring is steady.");
        }
        AgreedValues kept = AgreedValues.of(ring)
                .withoutAll("leases/")
                .withoutAll("leaver/")
                .without(Definitions.RAISED_FROM.name());
        ByteBuffer out = ByteBuffer.allocate(stored.length).order(ByteOrder.LITTLE_ENDIAN);
        int end = stored.length
                - Integer.BYTES
                - encode(AgreedValues.of(ring), stored.length).limit();
        out.put(stored, 0, LEVEL_OFFSET);
        if (level == FeatureLevel.FIRST) {
            out.put(0, FORMAT_WITHOUT_LEVEL);
            kept = AgreedValues.NONE;
        } else {
            out.put((byte) level);
            kept = level == FeatureLevel.SECOND ? kept.withoutAll("definition") : kept;
        }
        out.put(stored, LEVEL_OFFSET + 1, end - LEVEL_OFFSET - 1).put(encode(kept, stored.length));
        CRC32C crc = new CRC32C();
        crc.update(out.array(), 0, out.position());
        out.putInt((int) crc.getValue());
        node.storage().system().write(NAME, Arrays.copyOf(out.array(), out.position()), written);
    }

    private static ByteBuffer encode(AgreedValues values, int capacity) {
        ByteBuffer out = ByteBuffer.allocate(capacity).order(ByteOrder.LITTLE_ENDIAN);
        if (!values.all().isEmpty()) {
            out.putInt(values.all().size());
        }
        values.all().forEach((name, value) -> {
            for (String text : List.of(name, value)) {
                byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
                out.putShort((short) bytes.length).put(bytes);
            }
        });
        return out.flip();
    }
}
