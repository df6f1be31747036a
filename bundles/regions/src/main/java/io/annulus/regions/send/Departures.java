package io.annulus.regions.send;

import io.annulus.api.cluster.Member;
import io.annulus.api.cluster.MemberStatus;
import io.annulus.api.cluster.MemberView;
import io.annulus.api.cluster.NodeId;
import io.annulus.api.ring.Ring;
import io.annulus.api.ring.RingMember;
import io.annulus.regions.link.LinkChanges;
import io.annulus.regions.local.LocalRing;
import io.annulus.regions.local.Members;
import io.annulus.regions.message.Reply.Presence;
import io.annulus.regions.message.Request;
import io.annulus.spi.directory.MembershipRecord;
import io.annulus.spi.directory.SystemKey;
import io.annulus.spi.directory.SystemValue;
import io.annulus.spi.metadata.Leavers;
import io.annulus.spi.metadata.Links;
import io.annulus.spi.ring.AgreedValues;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The former members that have not yet said that they hold no write which the links lack. One that left is awaited even while it is down. One that
 * was removed while it was down is awaited only while it is up, because its removal accepted the loss. So is one that went before the ring had
 * a sending link, unless it is still among the {@link Leavers} then. A member that runs after it was declared dead acknowledges writes until its removal
 * ends. Nobody has accepted their loss, so it counts as one that left. Owned by the event loop.
 *
 * <p>Value {@code departed} of the system store, in UTF-8: a line for each node with the epoch at which it was gone, whether it was up then, and its
 * name, separated by spaces. The epoch is 0 for a member that has run after it was declared dead, and is not gone yet.
 */
public final class Departures {
    private static final SystemKey<String> KEY = SystemKey.ofText("departed");

    /** Beyond this the oldest is dropped, preferably a removed one. */
    private static final int MOST = 4_096;

    /** A node is asked at every tick for so long after it has left, because operators stop it soon; then only once in that time. */
    private static final long EAGER_MILLIS = 3_000;

    private record Departure(long epoch, boolean wasUp) {}

    private static final Departure RETURNED = new Departure(0, true);

    private final LocalRing local;
    private final SystemValue<String> stored;
    private final MembershipRecord record;
    private final Members members;
    private final Map<NodeId, Departure> open = new LinkedHashMap<>();

    /** The members that are declared dead, each with the first epoch at which this node saw that. */
    private final Map<NodeId, Long> deadSince = new TreeMap<>();

    /** Those of them that have used such a ring. */
    private final Set<NodeId> returned = new TreeSet<>();

    private final Set<NodeId> asking = new HashSet<>();
    private Optional<Ring> known = Optional.empty();
    private long departedNanos;
    private long askedNanos;

    public Departures(LocalRing local, Members members) {
        this.local = local;
        this.stored = KEY.open(local.storage().system());
        this.record = new MembershipRecord(local.self(), local.storage());
        this.members = members;
        this.departedNanos = local.now();
        this.askedNanos = departedNanos;
        stored.current()
                .lines()
                .map(line -> line.split(" ", 3))
                .forEach(fields -> open.put(
                        new NodeId(fields[2]),
                        new Departure(Long.parseLong(fields[0]), Boolean.parseBoolean(fields[1]))));
        open.keySet().stream().filter(node -> open.get(node).equals(RETURNED)).forEach(returned::add);
        open.keySet().removeAll(returned);
    }

    /** Call it for every ring. */
    public void follow(Ring ring) {
        if (known.filter(before -> before.epoch() == ring.epoch()).isPresent()) {
            return;
        }
        Set<NodeId> now = ring.members().stream().map(RingMember::node).collect(Collectors.toSet());
        open.keySet().removeAll(now);
        known.ifPresent(before -> compare(before, ring, now));
        followDead(ring, now);
        known = Optional.of(ring);
        store();
    }

    /** It needs no earlier ring, because this node may have restarted just before a removal ended. */
    private void followDead(Ring ring, Set<NodeId> now) {
        noteReturns();
        returned.stream()
                .filter(node -> !now.contains(node))
                .forEach(node -> add(node, new Departure(ring.epoch(), sends(ring))));
        Set<NodeId> dead = ring.members().stream()
                .filter(member -> ring.isDead(member) && !local.isSelf(member))
                .map(RingMember::node)
                .collect(Collectors.toSet());
        returned.retainAll(dead);
        deadSince.keySet().retainAll(dead);
        dead.forEach(node -> deadSince.putIfAbsent(node, ring.epoch()));
    }

    /** The gossiped epoch is the evidence, because a member may be marked down here only after it was declared dead. */
    private void noteReturns() {
        deadSince.forEach((node, epoch) -> local.membership()
                .member(node)
                .filter(view -> view.member().ringEpoch() >= epoch)
                .ifPresent(view -> returned.add(node)));
    }

    private void compare(Ring before, Ring ring, Set<NodeId> now) {
        boolean isSending = sends(ring);
        for (RingMember member : before.members()) {
            if (now.contains(member.node())) {
                continue;
            }
            if (local.isSelf(member)) {
                record.noteMemberOf(before);
            } else {
                add(member.node(), new Departure(ring.epoch(), isSending && !isDown(member.node())));
            }
        }
        if (isSending && !sends(before)) {
            new Leavers(AgreedValues.of(ring))
                    .jobs().keySet().stream()
                            .filter(node -> !now.contains(node) && !node.equals(local.self()))
                            .forEach(node -> add(node, new Departure(ring.epoch(), true)));
        }
    }

    /** Only under such a ring does a node report its unlogged writes. */
    private static boolean sends(Ring ring) {
        return new Links(AgreedValues.of(ring))
                .all().stream().anyMatch(link -> !link.sent().isEmpty());
    }

    public void tick() {
        noteReturns();
        store();
        if (local.millisSince(departedNanos) > EAGER_MILLIS && local.millisSince(askedNanos) < EAGER_MILLIS) {
            return;
        }
        askedNanos = local.now();
        if (open.isEmpty() || local.ring().filter(Departures::sends).isEmpty()) {
            return;
        }
        for (NodeId node : List.copyOf(open.keySet())) {
            Optional<MemberView> view = local.membership().member(node);
            if (view.isPresent() && !isDown(node) && asking.add(node)) {
                ask(view.get().member(), open.get(node));
            }
        }
    }

    /** A node for which the link to a region waits. */
    Optional<NodeId> awaited(String region) {
        return awaited(region, false).or(() -> awaited(region, true));
    }

    /** Why the link to a region waits in vain. */
    Optional<String> problem(String region) {
        return awaited(region, true)
                .map(node -> node + " has left the ring and is down, but may hold writes that region " + region
                        + " lacks; start it again, or run kv:region accept-loss " + region + " --confirm " + region);
    }

    private Optional<NodeId> awaited(String region, boolean isDown) {
        if (open.isEmpty()) {
            return Optional.empty();
        }
        long accepted = LinkChanges.lossAcceptedEpoch(local.agreed(), region);
        return open.entrySet().stream()
                .filter(entry -> entry.getValue().epoch() > accepted)
                .filter(entry -> isDown(entry.getKey()) == isDown
                        && (!isDown || entry.getValue().wasUp()))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    private void add(NodeId former, Departure departure) {
        if (open.size() >= MOST) {
            open.remove(open.keySet().stream()
                    .filter(node -> !open.get(node).wasUp())
                    .findFirst()
                    .orElse(open.keySet().iterator().next()));
        }
        open.put(former, departure);
        departedNanos = local.now();
    }

    private void ask(Member member, Departure departure) {
        NodeId node = member.node();
        RingMember former = new RingMember(node, member.endpoint(), member.storeId(), "", 0);
        long epoch = Math.max(local.epoch(), departure.epoch());
        members.callRoll(former, new Request.RollCall(0), reply -> {
            asking.remove(node);
            if (reply instanceof Presence found && found.ringEpoch() >= epoch && !found.holdsUnlogged()) {
                open.remove(node, departure);
            }
        });
    }

    private boolean isDown(NodeId node) {
        return local.membership().statusOf(node) == MemberStatus.DOWN;
    }

    /** After a failure, which the storage engine reports, the next tick tries again. */
    private void store() {
        stored.set(Stream.concat(open.entrySet().stream(), returned.stream().map(node -> Map.entry(node, RETURNED)))
                .map(entry -> entry.getValue().epoch() + " " + entry.getValue().wasUp() + " "
                        + entry.getKey().name())
                .collect(Collectors.joining("\n")));
    }
}
