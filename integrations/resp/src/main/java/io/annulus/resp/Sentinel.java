package io.annulus.resp;

import io.annulus.api.cluster.Endpoint;
import io.annulus.spi.resp.Reply;
import io.annulus.support.config.Addresses;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;

/** Answers as a Sentinel whose master is this node, so a client that lists several nodes uses the first that serves. Owned by the listener's thread. */
final class Sentinel {
    static final Reply ROLE = Reply.array(List.of(Reply.of("master"), Reply.of(0), Reply.array(List.of())));

    private final Databases databases;
    private final RespConfig config;

    /** Whether any client has asked for the master. */
    private boolean hasClients;

    Sentinel(Databases databases, RespConfig config) {
        this.databases = databases;
        this.config = config;
    }

    Reply answer(Arguments args) {
        InetSocketAddress local = args.client().local;
        Endpoint self = config.commands()
                .sentinelAddress()
                .map(text -> Addresses.endpoint(text, local.getPort()))
                .orElseGet(() -> new Endpoint(local.getAddress().getHostAddress(), local.getPort()));
        return switch (args.keyword(1)) {
            case "GET-MASTER-ADDR-BY-NAME" -> {
                offerNode();
                yield Reply.array(List.of(Reply.of(self.host()), Reply.of(Integer.toString(self.port()))));
            }
            case "MASTER" -> {
                offerNode();
                yield master(Words.shown(args.word(2)), self);
            }
            case "MASTERS" ->
                Reply.array(offersNode() ? List.of(master(config.commands().sentinelName(), self)) : List.of());
            case "SENTINELS", "REPLICAS", "SLAVES" -> Reply.array(List.of());
            default ->
                throw Unsupported.subcommand(args, "GET-MASTER-ADDR-BY-NAME, MASTER, MASTERS, SENTINELS and REPLICAS");
        };
    }

    /**
     * Whether the port must have no connections now. A client looks for another master only when it has lost its connection, and Lettuce asks the
     * next Sentinel only if it cannot connect.
     */
    boolean turnsClientsAway() {
        return hasClients && databases.isCutOff(config.databases().get(0)).orElse(false);
    }

    private void offerNode() {
        if (!offersNode()) {
            throw Refusal.tryAgain("This node cannot reach the keys of database 0. Ask another node.");
        }
    }

    private boolean offersNode() {
        hasClients = true;
        return !databases.isCutOff(config.databases().get(0)).orElse(true);
    }

    private static Reply master(String name, Endpoint self) {
        return Reply.map(List.of(
                Map.entry("name", Reply.of(name)),
                Map.entry("ip", Reply.of(self.host())),
                Map.entry("port", Reply.of(Integer.toString(self.port()))),
                Map.entry("flags", Reply.of("master")),
                Map.entry("role-reported", Reply.of("master")),
                Map.entry("config-epoch", Reply.of("0")),
                Map.entry("num-slaves", Reply.of("0")),
                Map.entry("num-other-sentinels", Reply.of("0")),
                Map.entry("quorum", Reply.of("1"))));
    }
}
