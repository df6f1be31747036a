package io.annulus.itests.general;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Runs the workloads of the seed's features, each with a weight of its own. */
final class Clients {

    /** Clients work at full speed for this long around each step of the operator, and so many times less while it waits. */
    private static final long BUSY_NANOS = 2_500_000_000L;

    private static final int RESTING = 16;

    final Writes writes;
    final PlainClients plain;
    final ExpiringClients expiring;
    final Registers registers;
    final LeaseClients leases;
    final RegionWaits waits;

    private final Stage stage;

    private final List<Workload> workloads = new ArrayList<>();
    private final List<Workload> weighted = new ArrayList<>();
    private final ProblemLists problemLists;
    private final int mostPauseMillis;
    private long busyUntilNanos;
    private long chain;
    private boolean isResting = true;
    private boolean hasEnded;

    Clients(Stage stage, Linking linking) {
        this.stage = stage;
        writes = new Writes(stage);
        registers = new Registers(stage);
        leases = new LeaseClients(stage);
        waits = new RegionWaits(stage, linking);
        mostPauseMillis = stage.anyOf(List.of(40, 80, 120));
        plain = new PlainClients(stage, writes, waits);
        add(plain, 4);
        problemLists = new ProblemLists(stage, (call, hasFailed) -> {
            if (!isResting) {
                plain.probe(call, hasFailed);
            }
        });
        expiring = new ExpiringClients(stage, writes);
        addFor(Ingredient.EXPIRY, () -> expiring);
        addFor(Ingredient.LINEARIZABLE, () -> registers);
        addFor(Ingredient.VERSION_BOUND, () -> new BoundedClients(stage));
        addFor(Ingredient.CRDTS, () -> new CrdtClients(stage, writes));
        addFor(Ingredient.SESSIONS, () -> new SessionClient(stage, writes, linking));
        addFor(Ingredient.SESSIONS, () -> new SessionClient(stage, writes, linking));
        addFor(Ingredient.LEASES, () -> leases);
        // Waiting candidates read four times a second, which makes long runs expensive.
        if (stage.plan.seed() % 4 == 0) {
            addFor(Ingredient.LEASES, () -> new SingletonClients(stage, () -> hasEnded));
        }
        addFor(Ingredient.ITERATION, () -> new Iterations(stage, registers));
        addFor(Ingredient.REGIONS, () -> waits);
        addFor(Ingredient.CONTENTION, () -> new ContendingClients(stage, writes));
        addFor(Ingredient.CRDTS, () -> stage.oneIn(5) ? new FlagClients(stage) : new ClearingClients(stage, writes));
        addFor(Ingredient.BATCHES, () -> new BatchClients(stage, writes));
        addFor(Ingredient.FIRST_OWNERS, () -> new FirstOwnerClients(stage, writes));
        addFor(Ingredient.RARE_OPTIONS, () -> new OptionClients(stage, writes));
        addFor(Ingredient.TYPED_MAP, () -> new MapClients(stage, writes));
        addFor(Ingredient.LOCKS, () -> new LockClients(stage));
        addFor(Ingredient.DEFAULT_CALLS, () -> new EntryClients(stage, linking, () -> hasEnded));
        addFor(Ingredient.MAPS, () -> new AvailableMapClients(stage));
        addBlocking(Ingredient.MAPS, ConsistentMapRegister::operate);
        addBlocking(Ingredient.RARE_OPTIONS, DefaultsRegister::operate);
        addBlocking(Ingredient.TYPED_MAP, MapRegister::operate);
        addBlocking(Ingredient.JCACHE, CacheRegister::operate);
        stage.oneOf(stage.spaces.stream().filter(space -> space != Space.BOUNDED))
                .ifPresent(space -> {
                    addFor(Ingredient.FEEDS, () -> new FeedReader(stage, space));
                    addFor(Ingredient.WATCHES, () -> new Watcher(stage, writes.hotKey(space)));
                });
    }

    /** Starts the clients, or brings them back to full speed. */
    void wake() {
        isResting = false;
        busyUntilNanos = stage.world.nanos() + BUSY_NANOS;
        stepLater(++chain);
        if (stage.plan.has(Ingredient.PURGE)) {
            plain.runBatch();
        }
    }

    /** No operation begins until the next {@link #wake}. */
    void rest() {
        isResting = true;
        chain++;
    }

    void end() {
        hasEnded = true;
        writes.end();
        problemLists.endProbes();
    }

    List<String> missing() {
        return workloads.stream()
                .flatMap(workload -> workload.missing().stream())
                .toList();
    }

    void finish() {
        workloads.forEach(Workload::finish);
    }

    /** A later wake-up begins another chain of steps, which ends this one. */
    private void stepLater(long own) {
        int pause = stage.world.nanos() < busyUntilNanos ? mostPauseMillis : RESTING * mostPauseMillis;
        stage.world.after(Duration.ofMillis(1 + stage.random.nextInt(pause)), () -> {
            if (!hasEnded && own == chain) {
                stage.anyOf(weighted).step();
                stepLater(own);
            }
        });
    }

    private void addFor(Ingredient feature, Supplier<Workload> workload) {
        if (stage.plan.has(feature)) {
            add(workload.get(), 1);
        }
    }

    private void addBlocking(Ingredient feature, Consumer<BlockingRegisters.Turn> operation) {
        if (stage.plan.has(Ingredient.LINEARIZABLE)) {
            addFor(feature, () -> new BlockingRegisters(stage, feature, operation));
        }
    }

    private void add(Workload workload, int leastWeight) {
        workloads.add(workload);
        weighted.addAll(Collections.nCopies(leastWeight + stage.random.nextInt(4), workload));
    }
}
