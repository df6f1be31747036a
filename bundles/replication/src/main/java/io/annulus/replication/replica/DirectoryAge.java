package io.annulus.replication.replica;

import io.annulus.api.ring.Ring;
import io.annulus.api.ring.RingMember;
import io.annulus.api.ring.RingState.Standing;
import io.annulus.api.runtime.Cancellable;
import io.annulus.api.runtime.Completion;
import io.annulus.api.runtime.HybridClock;
import io.annulus.api.storage.SystemStore;
import io.annulus.api.version.Versioning;
import io.annulus.replication.context.NodeContext;
import io.annulus.replication.context.Retention;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * Knows whether deletes may have been forgotten that this node missed: since its directory lay idle for long, as an old copy that was put back, or
 * since the node was cut off from most of its ring while it ran. A member that is waited for holds all tombstones, however long it is away; what any
 * other one keeps of that time would bring back what was deleted. Owned by the event loop. Value {@code alive} of the system store, big endian: i64
 * wall milliseconds at which it was in use last, i64 for how many of them it is of use.
 */
public final class DirectoryAge {

    /** Whether something goes to whom it was kept for. */
    public enum Handing {
        /** It does. */
        ON,
        /** Not before it is known whether the ring has waited for this node. */
        LATER,
        /** It may have been deleted, and that forgotten. */
        NEVER,
    }

    private static final String NAME = "alive";
    private static final long MOST_PAUSE_MILLIS = 600_000;

    private static final long LOOK_MILLIS = 1_000;
    private static final long AWAY_MILLIS = 60_000;

    /** Whoever has not looked for so long was asleep. */
    private static final long ASLEEP_MILLIS = 10_000;

    /** So many looks there are at least in the time after which it is of no use. */
    private static final int LOOKS = 20;

    private final NodeContext node;
    private final SystemStore system;
    private final Versioning versioning;
    private final Retention retention;

    /** When it was in use last, by the wall clock: a machine that slept does not count the time otherwise. */
    private long lastMillis;

    private boolean outdated;

    /** Whether this life was noted. */
    private boolean isUsed;

    private long lookedMillis;

    /** Since when it is in touch, so that forgetting waits for what it keeps; 0 when it is not. */
    private long backMillis;

    private Cancellable timer = () -> {};

    public DirectoryAge(NodeContext node, SystemStore system, Versioning versioning, Retention retention) {
        this.node = node;
        this.system = system;
        this.versioning = versioning;
        this.retention = retention;

        this.lastMillis =
                system.read(NAME).map(last -> ByteBuffer.wrap(last).getLong()).orElseGet(this::nowMillis);
        judge();
    }

    /** Whether it was idle for too long, and nothing was done about it since. */
    public boolean isOutdated() {
        return outdated;
    }

    /** Whether the directory was last known to be in use more than a minute ago. Ask before {@link #start}. */
    boolean mayHaveBeenAway() {
        return nowMillis() - lastMillis > AWAY_MILLIS;
    }

    /** Whether what is here may have been deleted, and that forgotten: not where the ring waits for this node. */
    boolean mayHoldForgotten() {
        return outdated && standing() != Standing.OWNER;
    }

    /**
     * What to do with a record that was kept here for others. Whoever is no member is not waited for while it is away, and then deletes may be forgotten that
     * are older than {@link Retention#keepMillis}: what was older than that at its return must not reach anybody any more.
     */
    public Handing handing(byte[] record) {
        long keep = retention.keepMillis() - retention.keepMillis() / LOOKS;
        long written = HybridClock.millisOf(versioning.view(record).timestamp());
        if (node.clock().isUndecided()) {
            // As after a sleep, of which the clock will hear soon.
            return Handing.LATER;
        }
        look();
        if (keep == 0 || written >= nowMillis() - keep) {
            return Handing.ON;
        }
        if (backMillis == 0 || !isNewestRing() || standing() != Standing.OWNER && !ownsNothing()) {
            return Handing.LATER;
        }
        return standing() == Standing.OWNER || written >= backMillis - keep ? Handing.ON : Handing.NEVER;
    }

    /** Whether a record is older than deletes are remembered. */
    public boolean isOld(byte[] record) {
        return retention.keepMillis() > 0
                && HybridClock.millisOf(versioning.view(record).timestamp()) < nowMillis() - retention.keepMillis();
    }

    /** Begins to note that it is in use. */
    public void start() {
        judge();
        look();
        long part = retention.idleMillis() / LOOKS;
        long pause = part == 0 ? MOST_PAUSE_MILLIS : Math.min(MOST_PAUSE_MILLIS, part);
        if (!outdated && backMillis != 0 && (!isUsed || lookedMillis - lastMillis >= pause)) {
            isUsed = true;
            use();
        }
        timer = node.atNextTick(Math.min(LOOK_MILLIS, pause), this::start);
    }

    /**
     * What this node owns no more was removed.
     *
     * @param hasHints whether it may keep some for others
     */
    public void caughtUp(boolean hasHints) {
        boolean isClean = standing() == Standing.OWNER || ownsNothing() && !hasHints;
        if (outdated && isClean && isInTouch() && isNewestRing()) {
            outdated = false;
            use();
        }
    }

    public void close() {
        timer.cancel();
    }

    private void judge() {
        outdated |= retention.keepMillis() > 0 && lastMillis < nowMillis() - retention.idleMillis();
    }

    /** While this node slept it noticed nothing, and others went on without it. */
    private void look() {
        long now = nowMillis();
        boolean hasSlept = now - lookedMillis > ASLEEP_MILLIS;
        lookedMillis = now;
        if (!isInTouch()) {
            backMillis = 0;
        } else if (backMillis == 0 || hasSlept) {
            backMillis = now;
        }
    }

    private void use() {
        lastMillis = nowMillis();
        byte[] value = ByteBuffer.allocate(2 * Long.BYTES)
                .putLong(lastMillis)
                .putLong(retention.idleMillis())
                .array();
        // One that is not written is written next time.
        system.write(NAME, value, Completion.of(done -> {}, failure -> {}));
    }

    /** Whether this node reaches most members, and none of them has a newer ring. */
    public boolean isCurrent() {
        return isInTouch() && isNewestRing();
    }

    /** Whether the ring cannot have gone on without this node: the members that are not reached are no majority. */
    private boolean isInTouch() {
        List<RingMember> members = node.ring().state().ring().map(Ring::members).orElse(List.of());
        long away = members.stream().filter(member -> !node.isReachable(member)).count();
        return 2 * away <= members.size();
    }

    private boolean isNewestRing() {
        long epoch = node.ring().state().ring().map(Ring::epoch).orElse(0L);
        return node.membership().members().stream()
                .allMatch(view -> view.member().ringEpoch() <= epoch);
    }

    private Standing standing() {
        return node.ring().state().standing();
    }

    private boolean ownsNothing() {
        return standing() == Standing.CLIENT || standing() == Standing.JOINING;
    }

    private long nowMillis() {
        return node.clock().millis();
    }
}
