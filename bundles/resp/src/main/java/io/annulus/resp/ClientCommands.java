package io.annulus.resp;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.annulus.api.KeyspaceSettings;
import io.annulus.api.ReadOptions;
import io.annulus.api.WriteOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The commands that concern a connection and no key. They run on the listener's thread. */
final class ClientCommands {
    /** Clients choose their commands by this version. It is the first whose SET takes both NX and GET. */
    private static final String REDIS_VERSION = "7.0.0";

    private static final int MOST_FAILED_LOGINS = 3;
    private static final int MOST_NAME_BYTES = 256;

    private ClientCommands() {}

    static Reply ping(Call call) {
        if (call.words.size() > 2) {
            throw call.command.wrongArity();
        }
        return call.words.size() == 1 ? Reply.status("PONG") : Reply.of(call.word(1));
    }

    static Reply quit(Call call) {
        call.client.isEnding = true;
        return Reply.OK;
    }

    static Reply auth(Call call) {
        if (call.words.size() > 3) {
            throw Refusal.syntax();
        }
        logIn(
                call.client,
                call.words.size() == 2 ? "default".getBytes(UTF_8) : call.word(1),
                call.word(call.words.size() - 1));
        return Reply.OK;
    }

    private static void logIn(ClientState client, byte[] name, byte[] password) {
        Optional<Users.User> user = client.server
                .config()
                .users()
                .orElseThrow(() ->
                        new Refusal("ERR AUTH called without any password configured. Set users.file in annulus.resp."))
                .authenticate(name, password);
        if (user.isEmpty()) {
            client.server.statistics().failedLogins.incrementAndGet();
            client.isEnding |= ++client.failedLogins >= MOST_FAILED_LOGINS;
            throw new Refusal("WRONGPASS invalid username-password pair or user is disabled.");
        }
        client.user = user;
    }

    static Reply hello(Call call) {
        ClientState client = call.client;
        long protocol = call.words.size() == 1 ? client.protocol : Words.integer(call.word(1));
        if (protocol != 2 && protocol != 3) {
            throw new Refusal("NOPROTO unsupported protocol version");
        }
        Optional<byte[]> name = client.name;
        Runnable login = () -> {};
        for (int i = 2; i < call.words.size(); i++) {
            switch (Words.keyword(call.word(i))) {
                case "AUTH" -> {
                    byte[] user = call.word(++i);
                    byte[] password = call.word(++i);
                    login = () -> logIn(client, user, password);
                }
                case "SETNAME" -> name = nameOf(call.word(++i));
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

    static Reply select(Call call) {
        long index = Words.integer(call.word(1));
        if (index < 0 || index >= call.client.server.config().databases().size()) {
            throw new Refusal("ERR DB index is out of range");
        }
        // Each command checks the user's access. A refusal here would send the rest of a pipeline to the previous
        // database.
        call.client.database = (int) index;
        return Reply.OK;
    }

    static Reply client(Call call) {
        String subcommand = Words.keyword(call.word(1));
        return switch (subcommand) {
            case "ID" -> Reply.of(call.client.id);
            case "GETNAME" -> Reply.orNull(call.client.name);
            case "SETINFO" -> Reply.OK;
            case "SETNAME" -> {
                call.client.name = nameOf(call.word(2));
                yield Reply.OK;
            }
            default ->
                throw new Refusal(
                        "ERR unknown subcommand '" + subcommand + "'. CLIENT has ID, GETNAME, SETNAME and SETINFO.");
        };
    }

    private static Optional<byte[]> nameOf(byte[] name) {
        if (name.length > MOST_NAME_BYTES) {
            throw new Refusal("ERR The name has " + name.length + " bytes. Use at most " + MOST_NAME_BYTES + ".");
        }
        if (!Words.text(name).matches("[!-~]*")) {
            throw new Refusal("ERR Client names cannot contain spaces, newlines or special characters.");
        }
        return Optional.of(name).filter(bytes -> bytes.length > 0);
    }

    static Reply info(Call call) {
        Shared server = call.client.server;
        List<String> lines = new ArrayList<>(List.of(
                "# Server",
                "server_name:annulus",
                "redis_version:" + REDIS_VERSION,
                "redis_mode:standalone",
                "role:master",
                "loading:0",
                "cluster_enabled:0",
                "connected_clients:" + server.statistics().connections,
                "maxclients:" + server.config().maxConnections()));
        server.statistics()
                .with(server.budget())
                .forEach((name, value) -> lines.add(name.replace('.', '_') + ":" + value));
        return Reply.of(String.join("\r\n", lines) + "\r\n");
    }

    static Reply consistency(Call call) {
        ReadOptions read =
                switch (Words.keyword(call.word(1))) {
                    case "DEFAULT" -> ReadOptions.defaults();
                    case "QUORUM" -> ReadOptions.quorum();
                    case "ALL" -> ReadOptions.all();
                    case "ATOMIC" -> ReadOptions.atomic();
                    default -> ReadOptions.of(replicas(call.word(1)));
                };
        call.client.write = switch (Words.keyword(call.word(2))) {
            case "DEFAULT" -> WriteOptions.defaults();
            case "QUORUM" -> WriteOptions.quorum();
            case "ALL" -> WriteOptions.all();
            default -> WriteOptions.acks(replicas(call.word(2)));
        };
        call.client.read = read;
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

    static Reply receipt(Call call) {
        return call.client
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
