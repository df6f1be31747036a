package io.annulus.repair.streaming;

import io.annulus.api.ring.Ring;
import io.annulus.repair.RepairEnvironment;
import io.annulus.repair.sync.Copier;
import io.annulus.repair.sync.KnownShares;
import io.annulus.repair.sync.MovingArcs;
import io.annulus.repair.sync.RangeBatch;
import io.annulus.repair.sync.RangeTransfer;
import io.annulus.repair.sync.ServedKeyspaces;
import io.annulus.repair.sync.ServedKeyspaces.Served;
import io.annulus.repair.sync.SourceCopy;
import io.annulus.spi.loop.Budget;
import io.annulus.spi.metadata.Disposables;
import io.annulus.spi.ring.Movement;
import io.annulus.spi.ring.RangeCopy;
import io.annulus.spi.runtime.Cancellable;
import io.annulus.support.scan.Pacer;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * All that this node copies for one movement of the ring: a few ranges at a time, each from its old owners one after the other.
 * Owned by the event loop.
 */
public final class StreamSession {

    /** How often keyspaces, members and pauses are looked at. */
    private static final long LOOK_NANOS = 250_000_000;

    private final RepairEnvironment environment;
    private final ServedKeyspaces served;
    private final ProgressStore store;
    private final Copier copier;
    private final Absences absences;
    private final KnownShares shares;
    private final MovingArcs moving = new MovingArcs();
    private final Map<String, Copied> copied;
    private final Map<String, KeyspaceStream> keyspaces = new TreeMap<>();
    private final Map<RangeTransfer, RangeBatch> passes = new LinkedHashMap<>();
    private Ring ring;
    private Cancellable timer = () -> {};

    StreamSession(Copier upkeep, ServedKeyspaces served, ProgressStore store, Ring ring, Movement movement) {
        this.environment = upkeep.environment();
        this.served = served;
        this.store = store;
        this.ring = ring;
        this.shares = new KnownShares(environment.self());
        this.absences = new Absences(environment, environment.config().absentMillis() * 1_000_000L);
        Optional<Progress> kept = store.read(movement.id());
        this.copied = new TreeMap<>(kept.map(Progress::keyspaces).orElse(Map.of()));
        Pacer pacer = new Pacer(
                environment.loop(),
                environment.runtime().time(),
                Budget.Job.STREAMING,
                movement.bytesPerSecond(),
                movement.paused());
        pacer.setUrgent(Disposables.awaitJobOf(ring));
        long bytes = kept.map(Progress::bytes).orElse(0L);
        this.copier = new Copier(environment, upkeep.asking(), pacer, movement.id(), bytes);
    }

    void start() {
        look();
    }

    /** Takes a later ring with the same movement in it. */
    void update(Ring newRing, Movement sameMovement) {
        ring = newRing;
        copier.pacer().setUrgent(Disposables.awaitJobOf(ring));
        copier.pacer().set(sameMovement.bytesPerSecond(), sameMovement.paused());
        refresh();
        pump();
    }

    void close() {
        timer.cancel();
        keyspaces.values().forEach(KeyspaceStream::close);
        passes.keySet().forEach(RangeTransfer::close);
        passes.clear();
        copier.pacer().close();
    }

    long movement() {
        return copier.epoch();
    }

    /** Bytes taken, in former lives as well. */
    long bytes() {
        return copier.bytes();
    }

    /** Each keyspace that is served, as of now. */
    Map<String, KeyspaceStream> keyspaces() {
        refresh();
        return keyspaces;
    }

    /** One sentence on what keeps it from going on; empty when nothing does. */
    String problem() {
        Stream<String> ofStore = passes.keySet().stream()
                .map(RangeTransfer::problem)
                .filter(problem -> !problem.isEmpty())
                .map(problem -> "This node cannot store the records it receives: " + problem);
        Stream<String> underWay = passes.values().stream()
                .flatMap(batch -> batch.tasks().stream())
                .flatMap(task -> task.problem(environment::isReachable).stream());
        Stream<String> waiting =
                keyspaces.values().stream().flatMap(keyspace -> keyspace.problem(environment::isReachable).stream());
        return Stream.of(ofStore, underWay, waiting)
                .flatMap(problems -> problems)
                .findFirst()
                .orElse("");
    }

    /** A pass has come to its end. */
    private void ended(RangeTransfer pass) {
        RangeBatch batch = passes.remove(pass);
        if (keyspaces.get(batch.keyspace().name()).giveBack(batch, absences::isGone)) {
            store.changed();
        }
        pump();
    }

    private void look() {
        timer = environment.loop().schedule(LOOK_NANOS, this::look);
        refresh();
        if (keyspaces.values().stream().anyMatch(keyspace -> keyspace.ranges() > 0)) {
            absences.look(ring.members(), environment.now());
        }
        for (KeyspaceStream keyspace : keyspaces.values()) {
            if (keyspace.settle(absences::isGone)) {
                store.changed();
            }
        }
        pump();
        store.look(this::progress);
    }

    private Progress progress() {
        return new Progress(movement(), environment.storage().identity().storeId(), copier.bytes(), copied);
    }

    /** Begins with keyspaces that are served by now, and gives up those that are not any more, or otherwise. */
    private void refresh() {
        List<Served> now = List.copyOf(served.all());
        Set<String> names = now.stream().map(Served::name).collect(Collectors.toSet());
        keyspaces.keySet().removeIf(name -> {
            boolean isGone = !names.contains(name);
            if (isGone) {
                stop(name);
            }
            return isGone;
        });
        now.forEach(this::refresh);
    }

    private void refresh(Served keyspace) {
        KeyspaceStream before = keyspaces.get(keyspace.name());
        if (before != null && before.isOf(ring, keyspace)) {
            return;
        }
        List<RangeCopy> ranges = shares.copies(ring, keyspace.settings());
        if (before != null && before.adopts(ring, keyspace, ranges)) {
            return;
        }
        stop(keyspace.name());
        long generation = environment.storage().identity().generation();
        Copied done = before == null ? kept(keyspace.name(), ranges, generation) : before.carriedTo(ranges);
        copied.put(keyspace.name(), done);
        KeyspaceStream intake = new KeyspaceStream(keyspace, ring, ranges, done, environment);
        keyspaces.put(keyspace.name(), intake);
        intake.start(movement(), this::pump);
    }

    private Copied kept(String keyspace, List<RangeCopy> ranges, long generation) {
        long hash = Copied.hashOf(ranges);
        return Optional.ofNullable(copied.get(keyspace))
                .filter(known -> known.holdsFor(hash, generation))
                .orElseGet(() -> new Copied(hash, Copied.EVERY_OPENING, new BitSet()));
    }

    private void stop(String keyspace) {
        Optional.ofNullable(keyspaces.get(keyspace)).ifPresent(KeyspaceStream::close);
        passes.entrySet().removeIf(entry -> {
            boolean isOfIt = entry.getValue().keyspace().name().equals(keyspace);
            if (isOfIt) {
                entry.getKey().close();
            }
            return isOfIt;
        });
    }

    private void pump() {
        boolean started = true;
        while (started && passes.size() < copier.parallelRanges()) {
            started = startOne();
        }
    }

    private boolean startOne() {
        long now = environment.now();
        for (KeyspaceStream keyspace : keyspaces.values()) {
            Optional<RangeBatch> batch = keyspace.take(now, environment::isReachable);
            if (batch.isPresent()) {
                SourceCopy source =
                        batch.get().next(now, environment::isReachable).orElseThrow();
                RangeTransfer pass = batch.get().transfer(copier, ring, moving, source, this::ended);
                passes.put(pass, batch.get());
                pass.start();
                return true;
            }
        }
        return false;
    }
}
