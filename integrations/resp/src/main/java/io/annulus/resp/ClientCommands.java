package io.annulus.resp;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.annulus.api.KeyspaceSettings;
import io.annulus.api.ReadOptions;
import io.annulus.api.WriteOptions;
import io.annulus.spi.resp.Reply;
import io.annulus.support.limit.FailedLogins;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The commands that concern a connection and no key. They run on the listener's thread. */
final class ClientCommands {
    /** Clients choose their commands by this version. It is the first whose SET takes both NX and GET. */
    static final String REDIS_VERSION = "7.0.0";

    private static final int MOST_FAILED_LOGINS = 3;
    private static final int DATABASES_OF_REDIS = 16;
    private static final int MOST_NAME_BYTES = 256;

    private ClientCommands() {}

    static Reply ping(Arguments args) {
        if (args.size() > 2) {
            throw args.wrongArity();
        }
        if (args.client().protocol == 2 && args.client().subscriptions.count() > 0) {
            return Reply.array(List.of(Reply.of("pong"), Reply.of(args.size() == 1 ? new byte[0] : args.word(1))));
        }
        return args.size() == 1 ? Reply.status("PONG") : Reply.of(args.word(1));
    }

    static Reply quit(Arguments args) {
        args.client().isEnding = true;
        return Reply.OK;
    }

    static Reply auth(Arguments args) {
        if (args.size() > 3) {
            throw Refusal.syntax();
        }
        logIn(args.client(), args.size() == 2 ? "default".getBytes(UTF_8) : args.word(1), args.word(args.size() - 1));
        return Reply.OK;
    }

    private static void logIn(ClientState client, byte[] name, byte[] password) {
        String address = client.remote.getHostAddress();
        FailedLogins failures = client.server.statistics().failedAddresses;
        String credentials =
                HexFormat.of().formatHex(name) + " " + HexFormat.of().formatHex(password);
        if (!failures.allows(address, credentials)) {
            client.isEnding = true;
            throw new Refusal("NOAUTH " + FailedLogins.refusal(address));
        }
        Optional<Users.User> user = client.server
                .config()
                .users()
                .orElseThrow(() ->
                        new Refusal("ERR AUTH called without any password configured. Set users.file in annulus.resp."))
                .authenticate(name, password);
        if (user.isEmpty()) {
            client.server.statistics().failedLogins.incrementAndGet();
            failures.failed(address, credentials);
            client.isEnding |= ++client.failedLogins >= MOST_FAILED_LOGINS;
            throw new Refusal("WRONGPASS invalid username-password pair or user is disabled.");
        }
        failures.succeeded(address, credentials);
        client.user = user;
    }

    static Reply hello(Arguments args) {
        ClientState client = args.client();
        long protocol = args.size() == 1 ? client.protocol : Words.integer(args.word(1));
        if (protocol != 2 && protocol != 3) {
            throw new Refusal("NOPROTO unsupported protocol version");
        }
        Optional<byte[]> name = client.name;
        Runnable login = () -> {};
        for (int i = 2; i < args.size(); i++) {
            switch (args.keyword(i)) {
                case "AUTH" -> {
                    byte[] user = args.word(++i);
                    byte[] password = args.word(++i);
                    login = () -> logIn(client, user, password);
                }
                case "SETNAME" -> name = nameOf(args.word(++i));
                default -> throw Refusal.syntax();
            }
        }
        login.run();
        if (client.user.isEmpty()) {
            throw new Refusal("NOAUTH Authentication required. Send HELLO with AUTH, or AUTH first.");
        }
        client.name = name;
        client.protocol = (int) protocol;
        return Reply.map(List.of(
                Map.entry("server", Reply.of("annulus")),
                Map.entry("version", Reply.of(REDIS_VERSION)),
                Map.entry("proto", Reply.of(protocol)),
                Map.entry("id", Reply.of(client.id)),
                Map.entry("mode", Reply.of("standalone")),
                Map.entry("role", Reply.of("master")),
                Map.entry("modules", Reply.array(List.of()))));
    }

    static Reply select(Arguments args) {
        long index = Words.integer(args.word(1));
        if (index < 0 || index >= args.client().server.config().databases().size()) {
            throw index >= 0 && index < DATABASES_OF_REDIS
                    ? Refusal.refused("DB index is out of range. List a keyspace for database " + index
                            + " in databases of annulus.resp.")
                    : new Refusal("ERR DB index is out of range");
        }
        // Each command checks the user's access. A refusal here would send the rest of a pipeline to the previous
        // database.
        args.client().database = (int) index;
        return Reply.OK;
    }

    static Reply client(Arguments args) {
        return switch (args.keyword(1)) {
            case "ID" -> Reply.of(args.client().id);
            case "GETNAME" -> Reply.orNull(args.client().name);
            case "SETINFO" -> Reply.OK;
            case "SETNAME" -> {
                args.client().name = nameOf(args.word(2));
                yield Reply.OK;
            }
            default -> throw Unsupported.subcommand(args, "ID, GETNAME, SETNAME and SETINFO");
        };
    }

    private static Optional<byte[]> nameOf(byte[] name) {
        if (name.length > MOST_NAME_BYTES) {
            throw Refusal.refused("The name has " + name.length + " bytes. Use at most " + MOST_NAME_BYTES + ".");
        }
        if (!Words.text(name).matches("[!-~]*")) {
            throw new Refusal("ERR Client names cannot contain spaces, newlines or special characters.");
        }
        return Optional.of(name).filter(bytes -> bytes.length > 0);
    }

    static Reply consistency(Arguments args) {
        ReadOptions read = switch (args.keyword(1)) {
            case "DEFAULT" -> ReadOptions.defaults();
            case "QUORUM" -> ReadOptions.quorum();
            case "ALL" -> ReadOptions.all();
            case "ATOMIC" -> ReadOptions.atomic();
            default -> ReadOptions.of(replicas(args.word(1)));
        };
        args.client().write = switch (args.keyword(2)) {
            case "DEFAULT" -> WriteOptions.defaults();
            case "QUORUM" -> WriteOptions.quorum();
            case "ALL" -> WriteOptions.all();
            default -> WriteOptions.acks(replicas(args.word(2)));
        };
        args.client().read = read;
        return Reply.OK;
    }

    private static int replicas(byte[] word) {
        String text = Words.shown(word);
        if (!text.matches("[1-9]\\d?") || Integer.parseInt(text) > KeyspaceSettings.MAX_COPIES) {
            throw new Refusal("ERR '" + text + "' is not a consistency level. Use 1 to " + KeyspaceSettings.MAX_COPIES
                    + ", QUORUM, ALL, DEFAULT or, for R, ATOMIC.");
        }
        return Integer.parseInt(text);
    }

    static Reply receipt(Arguments args) {
        return args.client()
                .lastReceipt
                .map(receipt -> Reply.map(List.of(
                        Map.entry("guarantee", Reply.of(receipt.guarantee().name())),
                        Map.entry("copies", Reply.of(receipt.copies())),
                        Map.entry("required", Reply.of(receipt.required())),
                        Map.entry("received", Reply.of(receipt.received())),
                        Map.entry("fallbacks", Reply.of(receipt.fallbacks())),
                        Map.entry("epoch", Reply.of(receipt.ringEpoch())),
                        Map.entry("replicas", Reply.of(receipt.summary())))))
                .orElse(Reply.NULL);
    }
}
