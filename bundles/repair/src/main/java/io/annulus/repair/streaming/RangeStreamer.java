package io.annulus.repair.streaming;

import io.annulus.api.ring.KeyspaceQuorum;
import io.annulus.api.ring.Ring;
import io.annulus.api.ring.RingState;
import io.annulus.repair.RepairEnvironment;
import io.annulus.repair.sync.Copier;
import io.annulus.repair.sync.ServedKeyspaces;
import io.annulus.repair.sync.ServedKeyspaces.Served;
import io.annulus.spi.message.MoveReply;
import io.annulus.spi.ring.Movement;
import io.annulus.spi.ring.RingKeyspaces;
import io.annulus.spi.ring.StoreRing;
import io.annulus.support.peer.RingView;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Copies what this node is to own while the ring's movement is in its copying phase, and says how far it is. Owned by the event loop. */
public final class RangeStreamer {

    private static final int MOST_NAMED = 3;

    private final RepairEnvironment environment;
    private final Copier upkeep;
    private final ServedKeyspaces served;
    private final ProgressStore store;
    private Optional<StreamSession> intake = Optional.empty();

    /** Measured when streaming begins. The leader asks every second, and the figures cover every file. */
    private long storedBeforeIntake;

    public RangeStreamer(Copier upkeep, ServedKeyspaces served) {
        this.environment = upkeep.environment();
        this.upkeep = upkeep;
        this.served = served;
        this.store = new ProgressStore(environment);
    }

    /** The ring has changed, or was found. */
    public void onRing(RingState state) {
        boolean isUsed = RingView.usable(state).isPresent();
        Optional<Movement> copying = copying(state).filter(movement -> isUsed);
        if (intake.isPresent() && !copying.map(Movement::id).equals(intake.map(StreamSession::movement))) {
            close();
        }
        if (copying.isPresent()) {
            go(state, copying.get());
        } else if (isUsed) {
            store.forget();
        }
    }

    /** How far it is. A node whose ring does not know the movement yet cannot know what it is to copy, and lacks all. */
    public MoveReply progress(long movement) {
        RingState state = environment.rings().state();
        long epoch = state.ring().map(Ring::epoch).orElse(0L);
        boolean isKnown = RingView.usable(state).isPresent() && epoch >= movement;
        Optional<StreamSession> current = intake.filter(any -> any.movement() == movement);
        List<KeyspaceQuorum> complete = new ArrayList<>();
        List<KeyspaceQuorum> lacking = new ArrayList<>(served.missing());
        String problem = Stream.concat(
                        current.map(StreamSession::problem).filter(text -> !text.isEmpty()).stream(),
                        lacking.stream()
                                .limit(MOST_NAMED)
                                .map(keyspace -> "Streaming waits, because "
                                        + RingKeyspaces.notServed(keyspace.keyspace()) + "."))
                .collect(Collectors.joining(" "));
        long ranges = 0;
        long done = 0;
        boolean isToCopy = copying(state).filter(any -> any.id() == movement).isPresent();
        Map<String, KeyspaceStream> copying =
                current.map(StreamSession::keyspaces).orElse(Map.of());
        for (Served keyspace : served.all()) {
            Optional<KeyspaceStream> part = Optional.ofNullable(copying.get(keyspace.name()));
            boolean isComplete = isKnown && part.map(KeyspaceStream::isComplete).orElse(!isToCopy);
            (isComplete ? complete : lacking).add(RingKeyspaces.quorumOf(keyspace.settings()));
            ranges += part.map(KeyspaceStream::ranges).orElse(0);
            done += part.map(KeyspaceStream::done).orElse(0);
        }
        return new MoveReply(
                movement,
                epoch,
                complete,
                lacking,
                ranges,
                done,
                current.map(StreamSession::bytes).orElse(0L),
                intake.isPresent() ? storedBeforeIntake : storedBytes(),
                problem);
    }

    /** Stops copying; what is kept of it stays. */
    public void close() {
        intake.ifPresent(StreamSession::close);
        intake = Optional.empty();
    }

    /** The movement under way, as tests look at it. */
    public Optional<StreamSession> intake() {
        return intake;
    }

    private void go(RingState state, Movement movement) {
        Ring ring = state.ring().orElseThrow();
        if (intake.isPresent()) {
            intake.get().update(ring, movement);
        } else {
            storedBeforeIntake = storedBytes();
            intake = Optional.of(new StreamSession(upkeep, served, store, ring, movement));
            intake.get().start();
        }
    }

    /** Copies count only from the epoch at which the movement last began, so that epoch identifies it here. */
    private static Optional<Movement> copying(RingState state) {
        return state.ring()
                .flatMap(ring -> Movement.of(ring)
                        .filter(job -> job.phase() == Movement.Phase.COPYING)
                        .map(job -> new Movement(
                                StoreRing.of(ring).movementEpoch(), job.phase(), job.paused(), job.bytesPerSecond())));
    }

    /** Tables whose name begins with '_' are the store's own. */
    private long storedBytes() {
        return environment.storage().figures().tables().stream()
                .filter(table -> !table.name().startsWith("_"))
                .mapToLong(table -> table.liveBytes() + table.memtableBytes())
                .sum();
    }
}
