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
            "Local address to listen on. Any but a loopback address needs tls.keystore and users.file.");

    public static final Setting<String> DATABASES = FILE.declare(
            "databases",
            Types.matching(
                    "[A-Za-z][\\w-]{0,62}([,; ]+[A-Za-z][\\w-]{0,62}){0,63}",
                    "1 to 64 keyspace names, separated by commas"),
            "redis",
            "The keyspaces of database 0, 1 and so on. Conditions and increments need a linearizable keyspace.");

    public static final Setting<String> SIBLINGS = FILE.declare(
            "siblings",
            Types.choice(new String[] {"error", "newest"}, name -> name),
            "error",
            "What a read returns for a key with concurrent values: an error, or the newest value by the writers' clocks.");

    public static final Setting<Optional<Path>> USERS_FILE = FILE.declare(
            "users.file",
            Types.optional(Types.PATH),
            "",
            "File with a line for each user: name, read-only or read-write, keyspaces, password. If empty, every local process may read and write all databases.");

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
