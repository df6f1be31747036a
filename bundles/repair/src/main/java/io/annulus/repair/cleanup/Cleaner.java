package io.annulus.repair.cleanup;

import io.annulus.api.KeyspaceMode;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.admin.CleanupStatus;
import io.annulus.api.admin.KeyspaceRange;
import io.annulus.api.ring.KeyspaceQuorum;
import io.annulus.api.ring.Ring;
import io.annulus.repair.RepairEnvironment;
import io.annulus.repair.sync.KnownKeyspaces;
import io.annulus.repair.sync.KnownShares;
import io.annulus.repair.sync.MissingKeyspaces;
import io.annulus.repair.sync.ServedKeyspaces;
import io.annulus.repair.sync.ServedKeyspaces.Served;
import io.annulus.spi.directory.MembershipRecord;
import io.annulus.spi.message.HandoverReply;
import io.annulus.spi.ring.FeatureLevel;
import io.annulus.spi.ring.Movement;
import io.annulus.spi.runtime.Cancellable;
import io.annulus.spi.runtime.Completion;
import io.annulus.spi.storage.TableFigures;
import io.annulus.spi.storage.TableSpec;
import io.annulus.support.loop.Backoff;
import io.annulus.support.peer.PendingRequests;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Drops the data of arcs that this node no longer owns: one {@link Cleanup} for each keyspace, after each ring change and each start, until
 * none is left. Small keyspaces are searched and prepared together, so that they share their flushes, and a few are handed over at a time.
 * It keeps no progress, because the leftovers themselves say what is still to do. Owned by the event loop.
 */
public final class Cleaner {

    private static final long LOOK_MILLIS = 1_000;

    /** The most data of the keyspaces that are cleaned up together. A prepared drop restricts compaction, so it must not wait long. */
    private static final long SMALL_BYTES = 128 << 20;

    /** Each has one scan in flight while it searches. */
    private static final int MOST_TOGETHER = 256;

    /** The pause after an attempt that dropped nothing. */
    private static final Backoff PAUSE = new Backoff(1_000, 256_000);

    /**
     * The last attempt for a keyspace.
     *
     * @param inVain attempts in a row that dropped nothing
     */
    private record Attempt(
            boolean wasServed, int pending, String problem, boolean isClean, int inVain, long nextNanos) {}

    private final RepairEnvironment environment;
    private final MembershipRecord record;
    private final PendingRequests<HandoverReply> requests;
    private final ServedKeyspaces served;
    private final MissingKeyspaces missing;
    private final KnownShares shares;

    private final KnownKeyspaces widest;
    private final Map<String, Attempt> attempts = new TreeMap<>();

    /** The pending arcs of each keyspace that has had no attempt since the ring changed. Only for the status. */
    private final Map<String, Integer> foundEarlier = new TreeMap<>();

    private final List<Cleanup> running = new ArrayList<>();

    /** The ring at the last look, for which {@link #attempts} hold. */
    private Optional<Ring> lastRing = Optional.empty();

    private long dropped;
    private Cancellable timer = () -> {};

    public Cleaner(
            RepairEnvironment environment,
            PendingRequests<HandoverReply> requests,
            ServedKeyspaces served,
            MissingKeyspaces missing,
            KnownShares shares) {
        this.environment = environment;
        this.record = new MembershipRecord(environment.self(), environment.storage());
        this.requests = requests;
        this.served = served;
        this.missing = missing;
        this.shares = shares;

        this.widest = KnownKeyspaces.widest(environment.storage().system());
    }

    public void start() {
        timer = environment.atNextTick(LOOK_MILLIS, this::look);
    }

    public void close() {
        timer.cancel();
        running.forEach(Cleanup::close);
    }

    public CleanupStatus status() {
        Map<String, Integer> pending = new TreeMap<>(foundEarlier);
        attempts.forEach((keyspace, last) -> pending.put(keyspace, last.pending()));
        running.forEach(cleanup -> pending.merge(cleanup.keyspace(), cleanup.pending(), Math::max));
        String problem = attempts.values().stream()
                .map(Attempt::problem)
                .filter(text -> !text.isEmpty() && areAttemptsCurrent())
                .findFirst()
                .orElse("");
        return new CleanupStatus(
                dropped, pending.values().stream().mapToInt(Integer::intValue).sum(), problem);
    }

    public boolean hasLeftovers(String keyspace) {
        return attempts.containsKey(keyspace) && attempts.get(keyspace).pending() > 0;
    }

    private boolean areAttemptsCurrent() {
        return lastRing.filter(environment::mayHandOverSince).isPresent();
    }

    private void look() {
        timer = environment.atNextTick(LOOK_MILLIS, this::look);
        widest.look(environment.keyspaces().get(), environment.agreed());
        if (!running.stream().allMatch(Cleanup::isCurrent)) {
            running.forEach(cleanup -> foundEarlier.merge(cleanup.keyspace(), cleanup.pending(), Math::max));
            running.forEach(Cleanup::close);
            running.clear();
        }
        // An interrupted job will reuse what it has streamed.
        Optional<Ring> ring = environment.handoverRing().filter(now -> !now.hasInterruptedJob());
        Collection<Served> keyspaces = served.all();
        Collection<KeyspaceQuorum> unserved = served.missing();
        Set<String> open = keyspaces.stream().map(Served::name).collect(Collectors.toSet());
        Set<String> names = new HashSet<>(open);
        unserved.forEach(keyspace -> names.add(keyspace.keyspace()));
        if (ring.isEmpty() || !areAttemptsCurrent()) {
            attempts.forEach((keyspace, last) -> foundEarlier.merge(keyspace, last.pending(), Math::max));
            attempts.clear();
        }
        foundEarlier.keySet().removeIf(keyspace -> ring.isEmpty() || !open.contains(keyspace));
        lastRing = ring;
        attempts.entrySet()
                .removeIf(last ->
                        !names.contains(last.getKey()) || !last.getValue().wasServed() && open.contains(last.getKey()));
        if (running.isEmpty() && ring.isPresent()) {
            // Leftovers of the arcs that a job brings back are not searched for.
            if (!names.isEmpty()
                    && Movement.of(ring.get()).isEmpty()
                    && attempts.keySet().containsAll(names)
                    && attempts.values().stream().allMatch(Attempt::isClean)) {
                record.noteHandedOver(ring.get());
            }
            List<KeyspaceSettings> due = keyspaces.stream()
                    .filter(keyspace -> isDue(keyspace.name()))
                    .limit(MOST_TOGETHER)
                    .map(Served::settings)
                    .toList();
            if (due.isEmpty()) {
                searchOne(ring.get(), unserved);
            } else {
                begin(ring.get(), due);
            }
        }
    }

    /** The leftovers of a keyspace that is not served cannot be handed over, but must be counted. */
    private void searchOne(Ring ring, Collection<KeyspaceQuorum> unserved) {
        unserved.stream()
                .filter(keyspace -> isDue(keyspace.keyspace()) && missing.isOverdue(keyspace.keyspace()))
                .findFirst()
                .ifPresent(keyspace -> {
                    environment.storage().openTable(new TableSpec(keyspace.keyspace(), environment.versioning()));
                    begin(
                            ring,
                            List.of(KeyspaceSettings.of(keyspace.keyspace(), KeyspaceMode.CAUSAL, keyspace.copies())));
                });
    }

    private boolean isDue(String keyspace) {
        Attempt last = attempts.get(keyspace);
        return last == null || !last.isClean() && environment.now() - last.nextNanos() >= 0;
    }

    /** Begins with the first keyspace, and with as many of the next as are small together. */
    private void begin(Ring ring, List<KeyspaceSettings> due) {
        Map<String, Long> sizes = environment.storage().figures().tables().stream()
                .collect(Collectors.toMap(TableFigures::name, table -> table.liveBytes() + table.memtableBytes()));
        long bytes = 0;
        for (KeyspaceSettings settings : due) {
            bytes += sizes.getOrDefault(settings.name(), 0L);
            if (bytes > SMALL_BYTES && !running.isEmpty()) {
                break;
            }
            boolean isServed = served.named(settings.name()).isPresent();
            running.add(
                    new Cleanup(environment, requests, ring, settings, isServed, bytes <= SMALL_BYTES, this::changed));
        }
        Map<Cleanup, List<KeyspaceRange>> foreign = new LinkedHashMap<>();
        running.forEach(cleanup -> foreign.put(cleanup, foreign(ring, cleanup.settings())));
        // Doubts about arcs that were given away; one that cannot be removed now only keeps being reported.
        environment
                .doubts()
                .remove(
                        foreign.values().stream().flatMap(List::stream).toList(),
                        Completion.of(removed -> {}, failure -> {}));
        foreign.forEach(Cleanup::start);
    }

    /**
     * Only the ring gives arcs away. A smaller N in the configuration does not, because other nodes may still read from this one, and
     * a typing error must not cost copies.
     */
    private List<KeyspaceRange> foreign(Ring ring, KeyspaceSettings settings) {
        KeyspaceSettings kept = KeyspaceSettings.of(
                settings.name(), settings.mode(), Math.max(settings.copies(), widest.copiesOf(settings.name())));
        return LeftoverSearch.foreign(settings.name(), shares.of(ring, kept));
    }

    private void changed(Cleanup cleanup) {
        if (!cleanup.isWaiting()) {
            ended(cleanup);
        }
        if (running.isEmpty()) {
            timer.cancel();
            timer = environment.loop().schedule(0, this::look);
        } else if (running.stream().filter(Cleanup::isHandingOver).count() < parallelHandovers()) {
            running.stream().filter(Cleanup::isWaiting).findFirst().ifPresent(Cleanup::handOver);
        }
    }

    /** An owner of the last release gives a handover up when the next one of this node begins. */
    private int parallelHandovers() {
        return lastRing.filter(ring -> ring.featureLevel() >= FeatureLevel.FIFTH)
                        .isPresent()
                ? environment.config().parallelRanges()
                : 1;
    }

    /** A drop is followed by one more search, for records that arrived too late for it. */
    private void ended(Cleanup cleanup) {
        running.remove(cleanup);
        dropped += cleanup.dropped().size();
        foundEarlier.remove(cleanup.keyspace());

        boolean isClean = cleanup.dropped().isEmpty()
                && cleanup.pending() == 0
                && cleanup.problem().isEmpty();
        Attempt before = attempts.get(cleanup.keyspace());
        int inVain = before == null || !cleanup.dropped().isEmpty() ? 0 : before.inVain() + 1;
        long nextNanos = environment.now() + PAUSE.nanos(inVain);
        attempts.put(
                cleanup.keyspace(),
                new Attempt(cleanup.isServed(), cleanup.pending(), cleanup.problem(), isClean, inVain, nextNanos));
    }
}
