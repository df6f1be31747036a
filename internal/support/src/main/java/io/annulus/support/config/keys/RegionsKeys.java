package io.annulus.support.config.keys;

import io.annulus.support.config.Schema;
import io.annulus.support.config.Setting;
import io.annulus.support.config.Types;
import io.annulus.support.config.Unit;
import java.nio.file.Path;
import java.util.Optional;

/** The keys of {@code annulus.regions.cfg}. */
public final class RegionsKeys {
    public static final Schema FILE = Schema.single(
            "annulus.regions",
            "annulus-regions",
            "Links to other regions (Karaf feature annulus-regions). kv:region adds the links themselves. Nodes may differ. A change reconnects this node's links.");

    public static final Setting<Integer> GATEWAY_PORT = FILE.declare(
            "gateway.port",
            Types.ints(Unit.COUNT, 0, 65_535),
            "0",
            "TCP port on which this node takes connections from other regions, such as 7900. Set it on at least two nodes of each region, or on all. 0 means that this node is no gateway.");

    public static final Setting<Optional<String>> GATEWAY_HOST = FILE.declare(
            "gateway.host",
            Types.optional(Types.HOST),
            "",
            "Local address on which a gateway listens, such as 0.0.0.0. If empty, the host of annulus.node.");

    public static final Setting<Optional<Path>> CREDENTIALS_DIRECTORY = FILE.declare(
            "credentials.directory",
            Types.optional(Types.PATH),
            "",
            "Directory with the files that kv:region credentials creates. If empty, Karaf's etc, or the working directory of an embedded node.");

    public static final Setting<Long> SYNC_SECONDS = FILE.declare(
            "sync.seconds",
            Types.zeroOr(Unit.SECONDS, 10, 31_536_000),
            "86400",
            "Time between two full syncs of a link. With 0, a full sync runs only when one is needed or requested.");

    public static final Setting<Integer> SYNC_BYTES_PER_SECOND = FILE.declare(
            "sync.bytes.per.second",
            Types.ints(Unit.BYTES_PER_SECOND, 64 << 10, Integer.MAX_VALUE),
            "33554432",
            "Rate limit for what this node reads for full syncs.");

    private RegionsKeys() {}
}
