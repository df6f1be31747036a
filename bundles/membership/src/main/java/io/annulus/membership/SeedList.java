package io.annulus.membership;

import io.annulus.api.cluster.Endpoint;
import io.annulus.spi.runtime.Completion;
import io.annulus.spi.runtime.NameResolver;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Where other members may be found: the seeds as they are written, and each address of those that are names. Names are looked up
 * again and again, since what they stand for changes. Owned by the event loop.
 */
final class SeedList {

    private static final Pattern ADDRESS = Pattern.compile("[0-9.]+|.*:.*");
    private static final Set<String> NOBODY = Set.of("0.0.0.0", "::", "0:0:0:0:0:0:0:0");
    /** Rounds between two lookups, when all names are known and when one is not. */
    private static final int LOOKUP_ROUNDS = 120;

    private static final int RETRY_ROUNDS = 20;

    private final Endpoint local;
    private final List<Endpoint> written;
    private final NameResolver names;
    /** The hosts that are names, that of this node among them. */
    private final List<String> hosts;

    /** Addresses of names; empty for one that is unknown. */
    private final Map<String, List<String>> addresses = new TreeMap<>();
    /** Why names are unknown. */
    private final Map<String, String> failures = new TreeMap<>();

    private final Set<String> asked = new HashSet<>();
    private Supplier<List<Endpoint>> unheard = List::of;
    private List<Endpoint> recalled = List.of();
    private List<Endpoint> endpoints;
    private Optional<String> problem;
    private boolean listsInstances;

    SeedList(Endpoint local, List<Endpoint> written, NameResolver names) {
        this.local = local;
        this.written = List.copyOf(written);
        this.names = names;
        hosts = Stream.concat(this.written.stream(), Stream.of(local))
                .map(Endpoint::host)
                .filter(SeedList::isName)
                .distinct()
                .toList();
        endpoints = this.written;
        problem = findProblem();
    }

    /** The seeds as they are written: the founders, when this node is among them. */
    List<Endpoint> written() {
        return written;
    }

    /** All endpoints known now. */
    List<Endpoint> endpoints() {
        return endpoints;
    }

    /** Adds the ring's members that are down or unknown to gossip. After all seeds have moved, only the ring tells them where the others are. */
    void alsoSeek(Supplier<List<Endpoint>> members) {
        unheard = members;
    }

    /** Looks up names where it is time to. */
    void round(long round) {
        if (round % RETRY_ROUNDS == 0) {
            recalled = unheard.get();
            collect();
        }
        if (!hosts.isEmpty() && round % (failures.isEmpty() ? LOOKUP_ROUNDS : RETRY_ROUNDS) == 1) {
            hosts.forEach(this::lookUp);
        }
    }

    /** See {@link io.annulus.spi.ring.RingFollower#listInstances}. */
    List<Endpoint> listInstances() {
        List<Endpoint> listed = listKnownInstances();
        return written.stream().anyMatch(seed -> instancesOf(seed).isEmpty()) ? List.of() : listed;
    }

    /** See {@link io.annulus.spi.ring.RingFollower#listKnownInstances}. */
    List<Endpoint> listKnownInstances() {
        listsInstances = true;
        hosts.forEach(this::lookUp);
        return written.stream()
                .flatMap(seed -> instancesOf(seed).stream().map(address -> new Endpoint(address, seed.port())))
                .toList();
    }

    private List<String> instancesOf(Endpoint seed) {
        return isName(seed.host()) ? ofOneFamily(addressesOf(seed.host())) : List.of(seed.host());
    }

    /** A dual-stack name has two addresses for each instance, and a node listens on one. */
    private List<String> ofOneFamily(List<String> found) {
        boolean isIpv6 = local.host().contains(":")
                || !addressesOf(local.host()).isEmpty()
                        && addressesOf(local.host()).stream().allMatch(own -> own.contains(":"));
        List<String> alike = found.stream()
                .filter(address -> address.contains(":") == isIpv6)
                .toList();
        return alike.isEmpty() ? found : alike;
    }

    private static boolean isName(String host) {
        return !ADDRESS.matcher(host).matches();
    }

    private void lookUp(String host) {
        if (asked.add(host)) {
            names.resolve(
                    host,
                    Completion.of(
                            found -> found(host, found, Optional.empty()),
                            failure -> found(host, List.of(), Optional.of(String.valueOf(failure.getMessage())))));
        }
    }

    private void found(String host, List<String> found, Optional<String> failure) {
        asked.remove(host);
        addresses.put(host, found.stream().sorted().toList());
        failure.ifPresentOrElse(text -> failures.put(host, text), () -> failures.remove(host));
        collect();
        problem = findProblem();
    }

    private void collect() {
        Set<Endpoint> all = new LinkedHashSet<>(written);
        written.forEach(seed ->
                addressesOf(seed.host()).forEach(address -> all.add(new Endpoint(address, seed.port()))));
        all.addAll(recalled);
        endpoints = List.copyOf(all);
    }

    private List<String> addressesOf(String host) {
        return addresses.getOrDefault(host, List.of());
    }

    /** What an operator must mend. */
    Optional<String> problem() {
        return problem;
    }

    private Optional<String> findProblem() {
        List<String> problems = new ArrayList<>();
        written.stream()
                .filter(seed -> failures.containsKey(seed.host()))
                .forEach(seed -> problems.add("seed " + seed + " cannot be resolved (" + failures.get(seed.host())
                        + "); correct the seed or its DNS entry; the lookup is retried every few seconds"));
        written.stream()
                .filter(seed -> NOBODY.contains(seed.host()))
                .forEach(seed -> problems.add(
                        "seed " + seed + " is a wildcard address; use the address at which that node can be reached"));
        if (!listsInstances
                && !written.equals(List.of(local))
                && written.stream().allMatch(this::isSelf)) {
            problems.add("the seeds " + written + " all refer to this node (" + local
                    + "), so it cannot discover other nodes; add another member, or leave seeds empty for a"
                    + " single-node cluster");
        }
        return problems.isEmpty() ? Optional.empty() : Optional.of(String.join("; ", problems));
    }

    private boolean isSelf(Endpoint seed) {
        if (seed.equals(local)) {
            return true;
        }
        Set<String> own = new HashSet<>(addressesOf(local.host()));
        own.add(local.host());
        List<String> theirs = isName(seed.host()) ? addressesOf(seed.host()) : List.of(seed.host());
        return seed.port() == local.port() && !theirs.isEmpty() && own.containsAll(theirs);
    }
}
