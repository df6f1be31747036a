package io.annulus.resp;

import io.annulus.api.Annulus;
import io.annulus.api.cluster.Endpoint;
import io.annulus.api.cluster.Member;
import io.annulus.spi.resp.Reply;
import io.annulus.spi.text.EscapedLog;
import io.annulus.support.config.Addresses;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Answers as a Sentinel whose master is this node, so a client that lists several nodes uses the first that serves. Owned by the listener's thread. */
final class Sentinel {
    static final Reply ROLE = Reply.array(List.of(Reply.of("master"), Reply.of(0), Reply.array(List.of())));

    private static final Logger LOG = EscapedLog.of(Logger.class, LoggerFactory.getLogger(Sentinel.class));

    private final Annulus annulus;
    private final Databases databases;
    private final RespConfig config;

    /** Whether any client has asked for the master. */
    private boolean hasClients;

    /** Present while any client is subscribed to failovers. */
    private Optional<Failover> failover = Optional.empty();

    Sentinel(Annulus annulus, Databases databases, RespConfig config) {
        this.annulus = annulus;
        this.databases = databases;
        this.config = config;
    }

    Reply answer(Arguments args) {
        Endpoint self = addressFor(args.client());
        return switch (args.keyword(1)) {
            case "GET-MASTER-ADDR-BY-NAME" -> {
                args.client().masterName = Optional.of(Words.shown(args.word(2)));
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

    private Endpoint addressFor(ClientState client) {
        InetSocketAddress local = client.local;
        return config.commands()
                .sentinelAddress()
                .map(text -> Addresses.endpoint(text, local.getPort()))
                .orElseGet(() -> new Endpoint(local.getAddress().getHostAddress(), local.getPort()));
    }

    /**
     * Names this node as the new master if another one is lost, because Jedis asks only when it connects to a Sentinel. No node knows which
     * master a client uses, so all subscribers get the event.
     *
     * @return whether they have a message now
     */
    boolean publishSwitch(List<ClientState> subscribers, long nowNanos) {
        failover = subscribers.isEmpty()
                ? Optional.empty()
                : failover.or(() ->
                        Optional.of(new Failover(annulus, config.databases().get(0), nowNanos)));
        Optional<Member> lost = failover.flatMap(watching -> watching.check(nowNanos));
        lost.ifPresent(member -> {
            LOG.info(
                    "Node {} no longer serves Redis clients. Publishing +switch-master to {} Sentinel connections.",
                    member.node().name(),
                    subscribers.size());
            subscribers.forEach(client -> client.subscriptions.publishSwitch(switchText(client, member)));
        });
        return lost.isPresent();
    }

    /** The lost node's Redis address is unknown. Clients read only the name and the new address. */
    private String switchText(ClientState client, Member lost) {
        Endpoint self = addressFor(client);
        String port = Integer.toString(self.port());
        String name = client.masterName.orElse(config.commands().sentinelName());
        return String.join(" ", name, lost.endpoint().host(), port, self.host(), port);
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
