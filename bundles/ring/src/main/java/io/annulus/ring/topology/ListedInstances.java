package io.annulus.ring.topology;

import io.annulus.api.cluster.Endpoint;
import io.annulus.api.cluster.Member;
import io.annulus.ring.state.EvenRing;
import io.annulus.ring.state.RingPeers;
import io.annulus.spi.runtime.Completion;
import io.annulus.spi.text.EscapedLog;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Matches the addresses that the seeds list with nodes, whose hosts may be names or be spelled in another way. Owned by the event loop. */
final class ListedInstances {

    private static final Logger LOG = EscapedLog.of(Logger.class, LoggerFactory.getLogger(ListedInstances.class));

    private final RingPeers peers;

    /** The addresses of the hosts of the last call. */
    private final Map<String, List<String>> resolved = new HashMap<>();

    private List<Endpoint> listed = List.of();

    ListedInstances(RingPeers peers) {
        this.peers = peers;
    }

    /** Whether this node is listed, and every listed instance uses a ring. A call begins the lookups that the next one needs. */
    boolean allUse(EvenRing ring) {
        List<Endpoint> users = peers.running()
                .filter(node -> node.ringHash() == ring.hash())
                .map(Member::endpoint)
                .toList();
        lookUp(peers.listInstances(), users);
        return lists(peers.messenger().local()) && otherThan(users).isEmpty();
    }

    /** Takes the last answers for the known seeds and for the hosts of some nodes, and begins the lookups that the next call needs. */
    void lookUp(List<Endpoint> nodes) {
        lookUp(peers.listKnownInstances(), nodes);
    }

    private void lookUp(List<Endpoint> instances, List<Endpoint> nodes) {
        listed = instances;
        List<String> hosts = nodes.stream()
                .filter(node -> !listed.contains(node))
                .map(Endpoint::host)
                .toList();
        resolved.keySet().retainAll(hosts);
        hosts.forEach(this::resolve);
    }

    boolean lists(Endpoint node) {
        return addressesOf(node).anyMatch(listed::contains);
    }

    /** The listed addresses that belong to none of some nodes. */
    List<Endpoint> otherThan(List<Endpoint> nodes) {
        Set<Endpoint> addresses = nodes.stream().flatMap(this::addressesOf).collect(Collectors.toSet());
        return listed.stream().filter(address -> !addresses.contains(address)).toList();
    }

    /** The explanation of a node that the seeds do not list. */
    static String awaitingSelf(RingPeers peers) {
        return "Waiting for the seeds to list this node (" + peers.messenger().local()
                + "). They must list every running instance, also one that is not ready.";
    }

    private void resolve(String host) {
        peers.runtime()
                .names()
                .resolve(
                        host,
                        Completion.of(
                                found -> resolved.put(host, found),
                                failure -> LOG.debug(
                                        "The lookup of {} failed, and is repeated: {}", host, failure.getMessage())));
    }

    private Stream<Endpoint> addressesOf(Endpoint node) {
        return Stream.concat(
                Stream.of(node),
                resolved.getOrDefault(node.host(), List.of()).stream()
                        .map(address -> new Endpoint(address, node.port())));
    }
}
