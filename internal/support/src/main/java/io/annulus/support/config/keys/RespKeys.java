package io.annulus.support.config.keys;

import io.annulus.support.config.Schema;
import io.annulus.support.config.Setting;
import io.annulus.support.config.Types;
import io.annulus.support.config.Unit;
import java.nio.file.Path;
import java.util.Optional;

/** The keys of {@code annulus.resp.cfg}. */
public final class RespKeys {
    public static final Schema FILE = Schema.single(
            "annulus.resp",
            "annulus-resp",
            "The port for Redis clients (Karaf feature annulus-resp). Nodes may differ. A change closes this node's Redis connections.");

    public static final Setting<Integer> PORT = FILE.declare(
            "port",
            Types.ints(Unit.COUNT, 0, 65_535),
            "0",
            "TCP port for Redis clients, such as 6379. With 0, the node takes none.");

    public static final Setting<String> HOST = FILE.declare(
            "host",
            Types.HOST,
            "127.0.0.1",
            "Local address to listen on. Any but a loopback address needs users.file, and tls.keystore or allow.unencrypted.passwords.");

    public static final Setting<String> DATABASES = FILE.declare(
            "databases",
            Types.matching(
                    "[A-Za-z][\\w-]{0,62}([,; ]+[A-Za-z][\\w-]{0,62}){0,63}",
                    "1 to 64 keyspace names, separated by commas"),
            "redis",
            "The keyspaces of database 0, 1 and so on. Conditions, increments, transactions and scripts need a linearizable keyspace.");

    public static final Setting<String> SIBLINGS = FILE.declare(
            "siblings",
            Types.choice(new String[] {"error", "newest"}, name -> name),
            "error",
            "What a read returns for a key whose values are in conflict, which SET never causes: an error, or the newest value by the writers' clocks.");

    public static final Setting<Boolean> ALLOW_NON_ATOMIC = FILE.declare(
            "allow.non.atomic.multi.key",
            Types.BOOLEAN,
            "false",
            "Whether MSET and MULTI may have several keys. They are then atomic only for each key: others can see a part of them, and a failure can leave a part applied.");

    public static final Setting<Boolean> ORDERED_PIPELINES = FILE.declare(
            "ordered.pipelines",
            Types.BOOLEAN,
            "true",
            "Whether the writes of a pipeline apply one after another, as in Redis. Set false for bulk loads: writes of different keys then run concurrently, and become visible in any order.");

    public static final Setting<Integer> SCRIPT_TIMEOUT_MILLIS = FILE.declare(
            "script.timeout.millis",
            Types.ints(Unit.MILLIS, 10, 5_000),
            "1000",
            "Time after which a script is stopped and its writes are discarded. Scripts need annulus-lua.");

    public static final Setting<Optional<Long>> SCRIPT_MAX_BYTES = FILE.declare(
            "script.max.bytes",
            Types.autoOr(Types.longs(Unit.BYTES, 1L << 20, 1L << 30)),
            Types.AUTO,
            "Memory that one run of a script may allocate, garbage included. Two scripts run at a time. auto is 1/32 of the heap, and at most 64 MiB.");

    public static final Setting<String> SENTINEL_NAME = FILE.declare(
            "sentinel.name",
            Types.matching("[\\w.-]{1,64}", "1 to 64 letters, digits, dots, dashes or underscores"),
            "mymaster",
            "The master name that SENTINEL MASTERS lists. Configure Sentinel clients with it.");

    public static final Setting<Optional<String>> SENTINEL_ADDRESS = FILE.declare(
            "sentinel.address",
            Types.optional(Types.HOST_AND_OPTIONAL_PORT),
            "",
            "The address of this node that Sentinel clients are given, for NAT or a certificate's host name. If empty, the address on which their connection arrived.");

    public static final Setting<Optional<Path>> USERS_FILE = FILE.declare(
            "users.file",
            Types.optional(Types.PATH),
            "",
            "File with a line for each user: name, role (read-only, read-write or read-write-flush), keyspaces, password. If empty, only processes of the node's user and of root may connect, and they may read, write and flush all databases.");

    public static final Setting<Optional<Path>> TLS_KEYSTORE = FILE.declare(
            "tls.keystore",
            Types.optional(Types.PATH),
            "",
            "PKCS 12 file with the private key and certificate of this node. If set, clients must use TLS 1.3.");

    public static final Setting<Optional<Path>> TLS_PASSWORD_FILE = FILE.declare(
            "tls.password.file",
            Types.optional(Types.PATH),
            "",
            "File whose first line is the password of tls.keystore. If empty, the password is empty.");

    public static final Setting<Boolean> ALLOW_UNENCRYPTED = FILE.declare(
            "allow.unencrypted.passwords",
            Types.BOOLEAN,
            "false",
            "Whether host may be another address than loopback without TLS. Anyone on the network path can then read the passwords, and read and change the data.");

    public static final Setting<Integer> MAX_CONNECTIONS = FILE.declare(
            "max.connections",
            Types.ints(Unit.COUNT, 1, 1_000_000),
            "10240",
            "Maximum number of connections. Further ones are refused. The limit of open files and, with TLS, max.buffer.bytes can lower it.");

    public static final Setting<Optional<Long>> MAX_BUFFER_BYTES = FILE.declare(
            "max.buffer.bytes",
            Types.autoOr(Types.longs(Unit.BYTES, 16L << 20, 64L << 30)),
            Types.AUTO,
            "Maximum size of the commands and replies of all connections. At the limit, clients wait and stalled ones are disconnected. It also limits the running commands, each counted with its keyspace's maxValueBytes. auto is an eighth of the heap.");

    private RespKeys() {}
}
