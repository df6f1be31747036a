package io.annulus.support.config.keys;

import io.annulus.support.config.Schema;
import io.annulus.support.config.Setting;
import io.annulus.support.config.Types;
import io.annulus.support.config.Unit;
import io.annulus.support.config.Values;
import java.nio.file.Path;
import java.util.Optional;

/** The keys of {@code annulus.transport.cfg}. */
public final class TransportKeys {

    /** The most peers that a node sends to at a time, so that made-up addresses cannot fill its memory. */
    public static final int MAX_PEERS = 2048;

    public static final Schema FILE = Schema.single(
            "annulus.transport",
            "annulus-aeron-transport",
            "Messages between nodes, over Aeron UDP. Nodes may differ unless a key says otherwise. A "
                    + "change restarts the transport.");

    public static final Setting<String> CLUSTER_NAME = FILE.declare(
            "cluster.name",
            Types.text(63),
            "annulus",
            "Name of the cluster. It must be the same on all nodes: messages from other clusters are " + "dropped.");

    public static final Setting<Optional<Path>> DIRECTORY = FILE.declare(
            "directory",
            Types.optional(Types.PATH),
            "",
            "Where Aeron keeps its shared memory while the node runs. If empty, java.io.tmpdir.");

    public static final Setting<Integer> TERM_LENGTH_BYTES = FILE.declare(
            "term.length.bytes",
            Types.where(
                    Types.ints(Unit.BYTES, 64 << 10, 128 << 20), "a power of two", bytes -> Long.bitCount(bytes) == 1),
            "524288",
            "Length of an Aeron term buffer. A busy peer takes three in each direction. A busy bulk stream "
                    + "to a distant peer uses terms of at least 4 MiB.");

    public static final Setting<Integer> DATAGRAM_BYTES = FILE.declare(
            "datagram.bytes",
            Types.where(Types.ints(Unit.BYTES, 512, 8928), "a multiple of 32", bytes -> bytes % 32 == 0),
            "1408",
            "Maximum payload of a datagram. Probing lowers it for each peer to fit path MTUs from 1280 on. "
                    + "Raise it for jumbo frames. On a narrower path, keep it at least 80 bytes below the MTU.");

    public static final Setting<Integer> MAX_MESSAGE_BYTES = FILE.declare(
            "max.message.bytes",
            Types.ints(Unit.BYTES, 1 << 10, 1 << 28),
            "20971520",
            "Maximum size of a message. It must be the same on all nodes.");

    public static final Setting<Integer> PEER_QUEUE_MESSAGES = FILE.declare(
            "peer.queue.messages",
            Types.ints(Unit.COUNT, 1, 1 << 20),
            "8192",
            "Maximum number of messages that wait for one peer.");

    public static final Setting<Optional<Long>> PEER_QUEUE_BYTES = FILE.declare(
            "peer.queue.bytes",
            Types.autoOr(Types.longs(Unit.BYTES, 1 << 10, 1 << 30)),
            "auto",
            "Maximum size of the messages that wait for one peer, at least max.message.bytes. auto is "
                    + "three eighths of total.bytes.");

    public static final Setting<Optional<Long>> TOTAL_BYTES = FILE.declare(
            "total.bytes",
            Types.autoOr(Types.longs(Unit.BYTES, 1 << 10, 1 << 30)),
            "auto",
            "Maximum size of the messages that wait for all peers together, at least peer.queue.bytes. "
                    + "Incomplete incoming messages may take half as much. auto derives it from the heap size.");

    public static final Setting<Integer> QUEUE_MILLIS = FILE.declare(
            "queue.millis",
            Types.ints(Unit.MILLIS, 100, 600_000),
            "5000",
            "Time after which a message that could not be sent is dropped.");

    public static final Setting<Integer> IDLE_MILLIS = FILE.declare(
            "idle.millis",
            Types.ints(Unit.MILLIS, 1_000, 86_400_000),
            "60000",
            "Time without outgoing messages after which the connection to a peer is closed. The next "
                    + "message reopens it.");

    public static final Setting<Integer> EXPECTED_PEERS = FILE.declare(
            "expected.peers",
            Types.ints(Unit.COUNT, 1024, MAX_PEERS),
            "1024",
            "Number of peers for which Aeron reserves counters, at 20 KiB of shared memory each. The node "
                    + "reports a problem if its ring is larger.");

    public static final Setting<Optional<Path>> KEY_FILE = FILE.declare(
            "key.file",
            Types.optional(Types.PATH),
            "",
            "File with the cluster key, which kv:cluster-key creates. All nodes need the same key. If "
                    + "empty, annulus.key in Karaf's etc. Without that file, the node binds only to loopback "
                    + "addresses, and uses a key that the nodes of its user share.");

    public static final Setting<Boolean> INSECURE_BIND_ANYWHERE = FILE.declare(
            "insecure.bind.anywhere",
            Types.BOOLEAN,
            "false",
            "Lets a node without a cluster key run unencrypted, on any address. Anyone who reaches the "
                    + "port can then read and forge messages.");

    public static final Setting<Optional<String>> BIND_ADDRESS = FILE.declare(
            "bind.address",
            Types.optional(Types.HOST_AND_OPTIONAL_PORT),
            "",
            "Local address to listen on, such as 0.0.0.0. Set it when other nodes reach this one through "
                    + "NAT or a published port. If empty, host and port of annulus.node.");

    static {
        FILE.require(TransportKeys::checkTogether);
    }

    private TransportKeys() {}

    private static void checkTogether(Values values) {
        long message = values.get(MAX_MESSAGE_BYTES);
        long peer = values.get(PEER_QUEUE_BYTES).orElse(message);
        if (peer < message) {
            throw values.invalid(PEER_QUEUE_BYTES, "is below max.message.bytes. Allowed: " + message + " or more.");
        }
        if (values.get(TOTAL_BYTES).orElse(peer) < peer) {
            throw values.invalid(TOTAL_BYTES, "is below what one peer's queue needs. Allowed: " + peer + " or more.");
        }
    }
}
