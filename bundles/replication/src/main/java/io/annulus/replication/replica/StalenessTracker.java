package io.annulus.replication.replica;

import io.annulus.api.admin.Problem;
import io.annulus.api.cluster.MemberStatus;
import io.annulus.api.ring.Ring;
import io.annulus.api.ring.RingMember;
import io.annulus.api.ring.RingState;
import io.annulus.api.ring.RingState.Standing;
import io.annulus.replication.node.context.NodeContext;
import io.annulus.replication.node.context.Retention;
import io.annulus.spi.directory.SystemKey;
import io.annulus.spi.directory.SystemValue;
import io.annulus.spi.repair.StaleCheck;
import io.annulus.spi.runtime.Cancellable;
import io.annulus.spi.runtime.Completion;
import io.annulus.spi.runtime.HybridClock;
import io.annulus.spi.storage.SystemStore;
import io.annulus.spi.text.EscapedLog;
import io.annulus.spi.version.RecordFormat;
import io.annulus.support.peer.Majority;
import java.nio.ByteBuffer;
import java.nio.LongBuffer;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks since when the tombstone purge has taken this node into account, and derives the horizon of its {@link StaleCheck} from that.
 * Owned by the event loop, except for {@link #problems} and {@link #wasOutdated}.
 *
 * <p>Value {@code alive} of the system store, big endian: i64 wall time at which the node was last in touch with its ring, i64 the idle
 * period, and from format 9 i64 the confirmed time or its lower bound. From format 10, a node that has just returned from a long absence adds
 * i64 the wall time of that return.
 */
public final class StalenessTracker {
    private static final Logger LOG = EscapedLog.of(Logger.class, LoggerFactory.getLogger(StalenessTracker.class));
    private static final SystemKey<byte[]> ALIVE = SystemKey.ofBytes("alive");
    private static final long NEVER = Long.MAX_VALUE;

    private static final long MOST_PAUSE_MILLIS = 600_000;
    private static final long LOOK_MILLIS = 1_000;
    private static final long AWAY_MILLIS = 60_000;

    /** A node that has not looked for this long was suspended or paused. A pause shows no step of the wall clock, so the gap itself counts. */
    private static final long ASLEEP_MILLIS = 10_000;

    /** After a partition or a suspension, gossip gets this long to replace what the node knew about the rings of others. */
    private static final long GOSSIP_MILLIS = 2_000;

    /** {@code alive} is written at least this often in the idle period. */
    private static final int LOOKS = 20;

    private final NodeContext node;
    private final SystemValue<byte[]> alive;
    private final RecordFormat versioning;
    private final Retention retention;
    private final PastPurges past;

    /** How far the ring had purged when this node was last outside it. Those purges did not wait for its hints. */
    private long missedMillis = StaleCheck.NO_HORIZON;

    /** By the wall clock, because the monotonic one may stand still while the machine is suspended. */
    private long aliveMillis;

    /** When the last absence ended that may have been longer than the quiet time; 0 if none is known. */
    private long returnedMillis;

    private boolean wasTimeConfirmed;
    private boolean wasBoundLagging;
    private boolean wasCutOff;

    private boolean isAliveWritten;
    private long lookedMillis;

    /** Since when the node has been in touch without a break. */
    private long backMillis = NEVER;

    /** Whether the node may remember the rings of others from before it was last out of touch. */
    private boolean hasOldViews;

    /**
     * Since when the node has certainly been an admitted owner. That does not reach back beyond the last run's end, because the directory
     * may be a snapshot, and those of other nodes may show purges that found its hints delivered.
     */
    private long memberSinceMillis;

    /** Written on the event loop, read by any thread. */
    private volatile boolean outdated;

    /** The members that are not declared dead, and the state for which they were listed. */
    private List<RingMember> living = List.of();

    private RingState livingIn;
    private Cancellable timer = () -> {};

    public StalenessTracker(
            NodeContext node, SystemStore system, RecordFormat versioning, Retention retention, PastPurges past) {
        this.past = past;
        this.node = node;
        this.alive = ALIVE.open(system);
        this.versioning = versioning;
        this.retention = retention;
        LongBuffer stored = ByteBuffer.wrap(alive.current()).asLongBuffer();
        if (stored.hasRemaining()) {
            node.time().recall(stored.get(stored.limit() < 3 ? 0 : 2));
        }
        this.lookedMillis = nowMillis();
        this.aliveMillis = stored.hasRemaining() ? stored.get(0) : lookedMillis;
        this.memberSinceMillis = aliveMillis;
        this.returnedMillis = stored.limit() < 4 ? 0 : stored.get(3);
    }

    public void start() {
        look();
        storeLowerBound();
        // So that an idle node notices it too.
        isCutOff();
        if (memberSinceMillis == NEVER && backMillis != NEVER) {
            learnPurges(isKnown -> noteMissedPurges());
        }
        long part = retention.idleMillis() / LOOKS;
        long pause = part == 0 ? MOST_PAUSE_MILLIS : Math.min(MOST_PAUSE_MILLIS, part);
        if (!isOutdated()
                && node.ring().current().isPresent()
                && backMillis != NEVER
                && (!isAliveWritten || Math.abs(lookedMillis - aliveMillis) >= pause)) {
            writeAlive();
        }
        timer = node.atNextTick(Math.min(LOOK_MILLIS, pause), this::start);
    }

    /** Must be called for every ring state, because a node may leave and join between two looks. */
    public void onRing() {
        storeLowerBound();
        Standing standing = node.ring().standing();
        if (standing == Standing.OWNER && memberSinceMillis == NEVER) {
            memberSinceMillis = Math.min(backMillis, nowMillis());
        } else if (memberSinceMillis != NEVER
                && (standing == Standing.CLIENT || standing == Standing.JOINING || standing == Standing.AMNESIAC)) {
            // It may have been removed long ago by nodes that it could not reach.
            backMillis = NEVER;
            memberSinceMillis = NEVER;
        }
    }

    public void close() {
        timer.cancel();
    }

    /** Call it before a check whose result is stored or sent; see {@link PastPurges#learn}. */
    public void learnPurges(Consumer<Boolean> receiver) {
        look();
        past.learn(receiver);
    }

    /** The check for records of keys that this node does not own as an admitted replica. No purge waits for those. */
    public StaleCheck check() {
        return checkSince(nowMillis(), past.millis());
    }

    /**
     * The check for hints. A purge either waits for the hints of members and of reachable nodes, or announces its horizon. Use it only
     * while the node {@linkplain #isCurrent is current}, or for a hint that has no suspects by {@link #check}.
     */
    public StaleCheck checkOfHints(long announcedMillis) {
        look();
        noteMissedPurges();
        return checkSince(
                Math.min(nowMillis(), Math.min(memberSinceMillis, backMillis)),
                Math.max(announcedMillis, missedMillis));
    }

    /** Whether a whole record is older than tombstones are kept. */
    public boolean isOld(byte[] record) {
        return retention.keepMillis() > 0
                && HybridClock.millisOf(versioning.view(record).timestamp())
                        < node.time().undisputedMillis() - retention.keepMillis();
    }

    /** Whether the node was out of touch for the idle period and has not confirmed its ring since. It may have been removed meanwhile. */
    public boolean isOutdated() {
        if (!outdated && retention.keepMillis() > 0 && aliveMillis < nowMillis() - retention.idleMillis()) {
            outdated = true;
        }
        if (outdated && isConfirmed()) {
            outdated = false;
            writeAlive();
        }
        return outdated;
    }

    /** The last result of {@link #isOutdated}, which is at most a second old. */
    public boolean wasOutdated() {
        return outdated;
    }

    /** Whether this node reaches half of the members, and none of them has a newer ring. */
    boolean isCurrent() {
        return isInTouch() && isNewestRing();
    }

    /** Whether the voters that are out of reach could choose a later ring, or this node has not fetched their ring since that was so. */
    public boolean isCutOff() {
        wasCutOff = !reachesHalfOf(node.ring().voters()) || wasCutOff && hasVoterLaterRing();
        return wasCutOff;
    }

    boolean hasVoterLaterRing() {
        for (RingMember voter : node.ring().voters()) {
            if (node.membership()
                    .member(voter.node())
                    .filter(view -> view.member().ringEpoch() > node.ring().epoch())
                    .isPresent()) {
                return true;
            }
        }
        return false;
    }

    /** Whether those of some members that are down are no majority of them. */
    private boolean reachesHalfOf(List<RingMember> members) {
        int reached = 0;
        for (int i = 0; i < members.size() && !Majority.isBlocked(reached, members.size()); i++) {
            reached += node.isReachable(members.get(i)) ? 1 : 0;
        }
        return Majority.isBlocked(reached, members.size());
    }

    public List<Problem> problems() {
        return outdated && node.ring().standing() == Standing.OWNER
                ? List.of(
                        Problem.degraded(
                                "outdated",
                                "This node has not reached half of its ring for half of tombstone.hours. It may have been removed and may hold deleted"
                                        + " values, so it answers no reads. Start or reconnect the other members, or declare them dead with kv:recover."))
                : List.of();
    }

    /** The wall time at which the directory was last known to be in use. Ask before {@link #start}. */
    public long aliveMillis() {
        return aliveMillis;
    }

    /** Whether the node may have been out of touch for the quiet time, and has been back for less than that. It outlasts a restart. */
    public boolean hasJustReturned() {
        return isLongAgo(aliveMillis) || !isLongAgo(returnedMillis);
    }

    private boolean isLongAgo(long millis) {
        return nowMillis() - millis > retention.quietMillis();
    }

    /** Whether the directory was last known to be in use more than a minute ago. Ask before {@link #start}. */
    boolean mayHaveBeenAway() {
        return nowMillis() - aliveMillis > AWAY_MILLIS;
    }

    /** A tombstone is purged no sooner than the keep and quiet periods after it was written, whatever the idle period is. */
    private StaleCheck checkSince(long sinceMillis, long announcedMillis) {
        long safeMillis = Math.min(retention.idleMillis(), retention.keepMillis() + retention.quietMillis() / 2);
        long horizon = retention.keepMillis() == 0 ? StaleCheck.NO_HORIZON : sinceMillis - safeMillis;
        return new StaleCheck(versioning, node.time().undisputedMillis(), Math.max(horizon, announcedMillis));
    }

    private void noteMissedPurges() {
        if (memberSinceMillis == NEVER) {
            missedMillis = past.millis();
        }
    }

    private boolean isConfirmed() {
        look();
        List<RingMember> members = livingMembers();
        return node.ring().epoch() != 0
                && isCurrent()
                && node.membership().isCurrent()
                && (!hasOldViews
                        || lookedMillis - backMillis >= GOSSIP_MILLIS
                        || members.stream().allMatch(node::isSelf));
    }

    private void look() {
        long now = nowMillis();
        boolean hasSlept = Math.abs(now - lookedMillis) > ASLEEP_MILLIS;
        boolean isInTouch = isInTouch();
        lookedMillis = now;
        hasOldViews |= hasSlept || !isInTouch && backMillis != NEVER;
        if (hasSlept || !isInTouch || backMillis == NEVER) {
            past.mayHaveMissedOne();
        }
        if (!isInTouch) {
            backMillis = NEVER;
        } else if (backMillis > now || hasSlept) {
            backMillis = now;
        }
    }

    /** The next incarnation may start out of touch, and then ages its writes from the stored time. A doubt withdraws that time, and the end of a dispute renews it. */
    private void storeLowerBound() {
        boolean isLagging = node.time().undisputedMillis() < node.time().millis() - AWAY_MILLIS;
        if (!wasTimeConfirmed && node.time().isConfirmed()) {
            wasTimeConfirmed = true;
            if (node.time().millis() < aliveMillis - AWAY_MILLIS) {
                LOG.warn(
                        "The time is {}, but this node last ran at {}. Check the clocks, because values expire by them.",
                        Instant.ofEpochMilli(node.time().millis()),
                        Instant.ofEpochMilli(aliveMillis));
            }
            store();
        } else if (wasTimeConfirmed && node.time().millis() == 0) {
            wasTimeConfirmed = false;
            store();
        } else if (isLagging != wasBoundLagging) {
            store();
        }
        wasBoundLagging = isLagging;
    }

    /** A failed write only makes the node outdated sooner after a restart. */
    private void writeAlive() {
        isAliveWritten = true;
        if (isLongAgo(aliveMillis)) {
            returnedMillis = nowMillis();
        }
        aliveMillis = nowMillis();
        store();
    }

    private void store() {
        ByteBuffer value = ByteBuffer.allocate((isLongAgo(returnedMillis) ? 3 : 4) * Long.BYTES)
                .putLong(aliveMillis)
                .putLong(retention.idleMillis())
                .putLong(node.time().undisputedMillis());
        if (value.hasRemaining()) {
            value.putLong(returnedMillis);
        }
        alive.store(value.array(), Completion.of(done -> {}, failure -> isAliveWritten = false));
    }

    private boolean isInTouch() {
        return reachesHalfOf(livingMembers());
    }

    private List<RingMember> livingMembers() {
        RingState state = node.ring().state();
        if (state != livingIn) {
            livingIn = state;
            living = state.ring().stream()
                    .flatMap(known -> known.members().stream().filter(member -> !known.isDead(member)))
                    .toList();
        }
        return living;
    }

    /** A node that is down, and neither a member nor joining, may have its epoch from an earlier cluster at the same seeds, which no ring of this one will reach. */
    private boolean isNewestRing() {
        long epoch = node.ring().current().map(Ring::epoch).orElse(0L);
        return node.membership().members().stream()
                .filter(view -> view.member().ringEpoch() > epoch)
                .allMatch(view -> view.status() == MemberStatus.DOWN
                        && node.ring().presentAndFutureMembers().stream()
                                .noneMatch(member ->
                                        member.node().equals(view.member().node())));
    }

    private long nowMillis() {
        return node.time().estimateMillis();
    }
}
