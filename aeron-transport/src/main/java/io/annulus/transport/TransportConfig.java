package io.annulus.transport;

import io.annulus.api.cluster.Endpoint;
import io.annulus.spi.memory.MemoryLimit;
import io.annulus.support.config.Addresses;
import io.annulus.support.config.Values;
import io.annulus.support.config.keys.TransportKeys;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;

/**
 * What the transport of one node may use.
 *
 * @param clusterName frames of a cluster of another name are dropped; 1 to 63 characters
 * @param directory where Aeron's own directory of shared memory is made, and removed again
 * @param lengths of what is sent
 * @param peerQueueMessages most messages that wait for one peer, and most that wait for the node itself
 * @param peerQueueBytes most bytes of one class that wait for one peer, or of all that wait for the node itself
 * @param totalBytes most bytes of one class that wait for all peers together; control messages and reassembly get fractions of
 *     it ({@link TrafficClass})
 * @param queueMillis a message that could not be sent for so long is dropped
 * @param idleMillis a peer that nothing was sent to for so long loses its publication until the next message
 * @param allowUnsealed whether an address other than a loopback one may be bound although nothing is sealed
 * @param expectedPeers for how many peers Aeron has counters
 */
public record TransportConfig(
        String clusterName,
        Path directory,
        Lengths lengths,
        int peerQueueMessages,
        int peerQueueBytes,
        int totalBytes,
        int queueMillis,
        int idleMillis,
        boolean allowUnsealed,
        int expectedPeers) {

    /** The default length of a datagram, which fits an MTU of 1,500 bytes. */
    public static final int USUAL_DATAGRAM = TransportKeys.DATAGRAM_BYTES.defaultValue();

    /**
     * Lengths in bytes.
     *
     * @param termBytes of an Aeron term, a power of two of 64 KiB to 128 MiB; three are kept a peer and direction
     * @param datagramBytes of the longest datagram, without seal and headers, which are 60 more
     * @param messageBytes of the longest message that is sent or taken
     */
    public record Lengths(int termBytes, int datagramBytes, int messageBytes) {

        public Lengths {
            TransportKeys.TERM_LENGTH_BYTES.check(termBytes);
            TransportKeys.DATAGRAM_BYTES.check(datagramBytes);
            TransportKeys.MAX_MESSAGE_BYTES.check(messageBytes);
        }
    }

    public TransportConfig {
        Objects.requireNonNull(directory, "directory");
        Values.defaults(TransportKeys.FILE)
                .with(TransportKeys.CLUSTER_NAME, clusterName)
                .with(TransportKeys.MAX_MESSAGE_BYTES, Integer.toString(lengths.messageBytes()))
                .with(TransportKeys.PEER_QUEUE_MESSAGES, Integer.toString(peerQueueMessages))
                .with(TransportKeys.PEER_QUEUE_BYTES, Integer.toString(peerQueueBytes))
                .with(TransportKeys.TOTAL_BYTES, Integer.toString(totalBytes))
                .with(TransportKeys.QUEUE_MILLIS, Integer.toString(queueMillis))
                .with(TransportKeys.IDLE_MILLIS, Integer.toString(idleMillis))
                .with(TransportKeys.EXPECTED_PEERS, Integer.toString(expectedPeers))
                .validated();
    }

    /** The defaults for this JVM's heap, with Aeron's directory inside of {@code directory}. */
    public static TransportConfig in(Path directory) {
        return of(Values.defaults(TransportKeys.FILE).with(TransportKeys.DIRECTORY, directory.toString()));
    }

    /** Reads {@code annulus.transport}. */
    public static TransportConfig of(Values values) {
        int messageBytes = values.get(TransportKeys.MAX_MESSAGE_BYTES);
        Optional<Long> peerBytes = values.get(TransportKeys.PEER_QUEUE_BYTES);
        long usualTotal =
                MemoryLimit.TRANSPORT.defaultBytes(Runtime.getRuntime().maxMemory());
        int totalBytes = values.get(TransportKeys.TOTAL_BYTES)
                .orElse(Math.max(usualTotal, peerBytes.orElse((long) messageBytes)))
                .intValue();
        return new TransportConfig(
                values.get(TransportKeys.CLUSTER_NAME),
                values.get(TransportKeys.DIRECTORY).orElseGet(() -> Path.of(System.getProperty("java.io.tmpdir"))),
                new Lengths(
                        values.get(TransportKeys.TERM_LENGTH_BYTES),
                        values.get(TransportKeys.DATAGRAM_BYTES),
                        messageBytes),
                values.get(TransportKeys.PEER_QUEUE_MESSAGES),
                // Small enough that a dead peer leaves room for the others.
                peerBytes.map(Long::intValue).orElse(Math.max(messageBytes, totalBytes / 8 * 3)),
                totalBytes,
                values.get(TransportKeys.QUEUE_MILLIS),
                values.get(TransportKeys.IDLE_MILLIS),
                values.get(TransportKeys.INSECURE_BIND_ANYWHERE),
                values.get(TransportKeys.EXPECTED_PEERS));
    }

    /** The local address to listen on. */
    public static Endpoint bindAddress(Values values, Endpoint advertised) {
        return values.get(TransportKeys.BIND_ADDRESS)
                .map(text -> Addresses.endpoint(text, advertised.port()))
                .orElse(advertised);
    }
}
