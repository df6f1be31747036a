package io.annulus.support.config.keys;

import io.annulus.api.cluster.Endpoint;
import io.annulus.support.config.Schema;
import io.annulus.support.config.Setting;
import io.annulus.support.config.Types;
import io.annulus.support.config.Unit;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The keys of {@code annulus.node.cfg}. */
public final class NodeKeys {

    public static final Schema FILE = Schema.single(
            "annulus.node",
            "annulus-runtime",
            "Identity, address and limits of this node. Each node has its own file. A change restarts the" + " node.");

    public static final Setting<Optional<String>> NAME = FILE.declare(
            "name",
            Types.optional(Types.matching("[A-Za-z0-9._-]{1,63}", "1 to 63 letters, digits, '.', '_' or '-'")),
            "",
            "Name of the node, unique in the cluster. If empty, it is derived from the first host and "
                    + "port, as in n-127-0-0-1-7800. It cannot change once the node has data.");

    public static final Setting<String> HOST =
            FILE.declare("host", Types.HOST, "127.0.0.1", "Address at which other nodes reach this one.");

    public static final Setting<Integer> PORT =
            FILE.declare("port", Types.ints(Unit.COUNT, 1, 65_535), "7800", "UDP port for messages between nodes.");

    public static final Setting<String> RACK = FILE.declare(
            "rack",
            Types.text(63),
            "rack1",
            "Failure domain. Replicas are placed in different racks where there are enough. Write "
                    + "zone/rack, as in eu-1/rack7, to spread them over zones first.");

    public static final Setting<Integer> WEIGHT = FILE.declare(
            "weight",
            Types.ints(Unit.COUNT, 0, 1000),
            "1",
            "Share of the data relative to other nodes. A node of weight 0 coordinates requests but owns "
                    + "no data.");

    public static final Setting<List<Endpoint>> SEEDS = FILE.declare(
            "seeds",
            Types.ENDPOINTS,
            "",
            "For a new cluster, its initial members, listed identically on each of them. For a node that "
                    + "joins later, any members or a host name that resolves to several; if it lists itself, it joins automatically. "
                    + "If empty, the node forms a cluster of one.");

    public static final Setting<Optional<Path>> DATA_DIRECTORY = FILE.declare(
            "data.directory",
            Types.optional(Types.PATH),
            "",
            "Absolute path of the node's data. If empty, the folder annulus in Karaf's installation. It "
                    + "must not be inside Karaf's data folder, which a clean start deletes.");

    public static final Setting<Boolean> IN_MEMORY = FILE.declare(
            "in.memory",
            Types.BOOLEAN,
            "false",
            "Runs a single node without files, sockets or native code, for development and tests on any "
                    + "operating system. All data is lost when the node stops or restarts.");

    public static final Setting<Integer> LOOP_QUEUE_CAPACITY = FILE.declare(
            "loop.queue.capacity",
            Types.ints(Unit.COUNT, 2, 1 << 20),
            "8192",
            "Maximum number of commands and lease requests that wait for the event loop. Further ones are rejected.");

    public static final Setting<Integer> CALLBACK_THREADS = FILE.declare(
            "callback.threads",
            Types.ints(Unit.COUNT, 1, 64),
            "2",
            "Initial number of callback threads for each consumer. More are added while callbacks block.");

    public static final Setting<Optional<Boolean>> NETWORK_THREAD = FILE.declare(
            "network.thread",
            Types.autoOr(Types.BOOLEAN),
            "auto",
            "Whether messages are encoded, encrypted, sent and received on a thread of their own instead of "
                    + "the event loop. auto is true from 4 cores.");

    public static final Setting<Long> CLOCK_DRIFT_LIMIT_MILLIS = FILE.declare(
            "clock.drift.limit.millis",
            Types.longs(Unit.MILLIS, 0, 86_400_000),
            "500",
            "Maximum tolerated difference between clocks. Timestamps further ahead are ignored. A node "
                    + "whose clock differs by more from the majority's assigns no timestamps in last-write-wins "
                    + "keyspaces. A larger jump of its own clock is not followed until other nodes confirm it.");

    static {
        FILE.require(InMemoryRules::checkNode);
    }

    private NodeKeys() {}
}
