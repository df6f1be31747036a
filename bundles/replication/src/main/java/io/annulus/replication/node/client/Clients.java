package io.annulus.replication.node.client;

import io.annulus.api.Client;
import io.annulus.api.ClientFigures;
import io.annulus.api.ClientLimits;
import io.annulus.replication.node.load.Admission;
import io.annulus.spi.health.Callbacks;
import io.annulus.spi.metadata.RestoreMark;
import io.annulus.spi.runtime.Cancellable;
import io.annulus.spi.runtime.NodeRuntime;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** The clients of a node, and what each may ask for. Any thread, but for {@link #measure}. */
public final class Clients {

    /** Stands for each client that has no limits of its own. */
    public static final String EACH = "*";

    /** The consumer that takes keyspaces from the node itself and gives no name. */
    public static final String APPLICATION = "the application";

    /** Who is refused, since the node is about to be stopped. */
    public enum Refused {
        /** Nobody. */
        NONE,
        /** Clients, while what they have begun ends. */
        CLIENTS,
        /** Commands and typed keys too. */
        ALL,
    }

    private static final Client NODE = new Client("io.annulus", "", 0);

    private final NodeRuntime runtime;
    private final Admission admission;
    private final LostUpdates lostUpdates;
    private final Set<Access> accesses = ConcurrentHashMap.newKeySet();
    private final Map<Client, Allowance> allowances = new ConcurrentHashMap<>();

    /** By name, the last ones hold; it is empty on most nodes. */
    private final Map<String, List<Bound>> limits = new ConcurrentHashMap<>();

    /** What somebody has said of a name; another one may say the same. */
    private static final class Bound {

        private final ClientLimits limits;

        Bound(ClientLimits limits) {
            this.limits = limits;
        }
    }

    /** Written by the event loop, read by any thread. */
    private volatile Refused refused = Refused.NONE;

    /** Set once by whoever stops the node, read by any thread. */
    private volatile boolean stopping;

    public Clients(NodeRuntime runtime, Admission admission) {
        this.runtime = runtime;
        this.admission = admission;
        this.lostUpdates = new LostUpdates(runtime.time());
    }

    public LostUpdates lostUpdates() {
        return lostUpdates;
    }

    /** Lets a client use a keyspace, until the access is closed. */
    public Access open(Client client, String keyspace) {
        Admission.Share share = admission.newShare();
        Allowance allowance =
                allowances.compute(client, (same, known) -> (known == null ? newAllowance() : known).with(share));
        Access access =
                new Access(this, client, keyspace, share, allowance, runtime.callbacksOf("bundle " + client), false);
        accesses.add(access);
        return access;
    }

    /**
     * Access for commands, typed keys and the program that embeds the node: it is not listed, and has no limits.
     *
     * @param consumer on whose threads its stages complete
     */
    public Access own(String keyspace, String consumer) {
        return own(keyspace, runtime.callbacksOf(consumer), consumer.equals(RestoreMark.CONSUMER));
    }

    Access own(String keyspace, Callbacks callbacks, boolean isOfRestore) {
        return new Access(this, NODE, keyspace, admission.newShare(), newAllowance(), callbacks, isOfRestore);
    }

    /** Whether the calls of all bundles, or of the application where there are none, are refused because of their callbacks. */
    public boolean areAllBlocked() {
        return accesses.isEmpty()
                ? runtime.callbacksOf(APPLICATION).refusal().isPresent()
                : accesses.stream()
                        .allMatch(access -> access.callbacks().refusal().isPresent());
    }

    /** From now on refusals are because the node stops, which no operator can undo. */
    public void markStopping() {
        stopping = true;
    }

    /** Whether {@link #markStopping} was called. */
    public boolean isStopping() {
        return stopping;
    }

    String whyRefused() {
        return stopping
                ? "The node is stopping, or restarting with a new configuration."
                        + " The operation was not applied. Look up the service again, or use another node."
                : "The node is drained for shutdown and accepts no operations." + " The operation was not applied."
                        + " Use another node, or resume service with kv:drain --undo.";
    }

    /**
     * Bounds what clients of a name may ask for.
     *
     * @param name symbolic name of bundles, or {@link #EACH}
     * @return takes these bounds back; what was said before holds again
     */
    public Cancellable limit(String name, ClientLimits bounds) {
        Bound bound = new Bound(bounds);
        limits.merge(
                name,
                List.of(bound),
                (before, one) -> Stream.concat(before.stream(), one.stream()).toList());
        return () -> limits.computeIfPresent(name, (same, all) -> {
            List<Bound> left = all.stream().filter(other -> other != bound).toList();
            return left.isEmpty() ? null : left;
        });
    }

    /** Refuses operations that come from now on. */
    public void refuse(Refused who) {
        refused = who;
    }

    /** Operations that are under way, also those of an embedded node's keyspaces, which are nobody's. */
    public int operations() {
        return admission.operations();
    }

    /** What each client does, in order of name and keyspace. */
    public List<ClientFigures> figures() {
        return accesses.stream()
                .map(Access::figures)
                .sorted(Comparator.comparing(
                                (ClientFigures figures) -> figures.client().name())
                        .thenComparing(figures -> figures.client().id())
                        .thenComparing(ClientFigures::keyspace))
                .toList();
    }

    /** Measures how much each client asks for by now; on the event loop, some times a second. */
    public void measure() {
        long now = runtime.time().nanos();
        accesses.forEach(access -> access.measure(now));
    }

    boolean refuses(Client client) {
        return refused == Refused.ALL || refused == Refused.CLIENTS && !client.equals(NODE);
    }

    ClientLimits limitsOf(Client client) {
        if (limits.isEmpty() || client.equals(NODE)) {
            return ClientLimits.NONE;
        }
        List<Bound> own = limits.getOrDefault(client.name(), limits.getOrDefault(EACH, List.of()));
        return own.isEmpty() ? ClientLimits.NONE : own.get(own.size() - 1).limits;
    }

    NodeRuntime runtime() {
        return runtime;
    }

    Admission admission() {
        return admission;
    }

    void closed(Access access, Admission.Share share) {
        accesses.remove(access);
        allowances.computeIfPresent(access.client(), (same, known) -> known.isUnusedWithout(share) ? null : known);
    }

    private Allowance newAllowance() {
        return new Allowance(runtime.time().nanos());
    }
}
