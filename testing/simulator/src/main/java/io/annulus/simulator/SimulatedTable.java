package io.annulus.simulator;

import io.annulus.api.ring.Token;
import io.annulus.api.storage.Durability;
import io.annulus.internal.file.SpaceClaim;
import io.annulus.internal.transfer.TokenPrefix;
import io.annulus.simulator.SimulatedDisk.Slot;
import io.annulus.spi.repair.RecordHash;
import io.annulus.spi.runtime.Cancellable;
import io.annulus.spi.runtime.Completion;
import io.annulus.spi.storage.CorruptDataException;
import io.annulus.spi.storage.DeadKeys;
import io.annulus.spi.storage.DiskFullException;
import io.annulus.spi.storage.Entry;
import io.annulus.spi.storage.MerkleLeaves;
import io.annulus.spi.storage.Table;
import io.annulus.spi.storage.TableSpec;
import io.annulus.spi.storage.TokenSet;
import io.annulus.spi.version.CorruptRecordException;
import io.annulus.spi.version.RecordJoin;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** A table of a {@link SimulatedStorage}. Records are kept as they were handed over. */
final class SimulatedTable implements Table, MerkleLeaves {

    private static final int MAX_SCAN = 1024;
    private static final byte[] BEFORE_ALL = new byte[0];

    private final SimulatedStorage storage;
    private final SimulatedDisk disk;
    private final TableSpec spec;
    private final long mostRank;
    private final List<Consumer<Token>> listeners = new ArrayList<>();

    private DeadKeys deadKeys = DeadKeys.NONE;

    SimulatedTable(SimulatedStorage storage, SimulatedDisk disk, TableSpec spec) {
        this.storage = storage;
        this.disk = disk;
        this.spec = spec;
        this.mostRank = disk.records(spec.name()).values().stream()
                .mapToLong(spec.join()::rank)
                .max()
                .orElse(RecordJoin.NO_RANK);
    }

    @Override
    public String name() {
        return spec.name();
    }

    @Override
    public void append(Token token, byte[] key, byte[] record, Completion<Durability> completion) {
        append(token, key, record, SpaceClaim.ORDINARY, completion);
    }

    @Override
    public void append(Token token, byte[] key, byte[] record, SpaceClaim claim, Completion<Durability> completion) {
        if (!disk.space().admits(claim)) {
            completion.onFailure(DiskFullException.refusal(disk.space()));
            return;
        }
        try {
            spec.join().verify(record);
        } catch (CorruptRecordException e) {
            completion.onFailure(new CorruptDataException("A record for table " + name() + " is corrupt.", e));
            return;
        }
        Slot slot = new Slot(token, key);
        storage.append(
                target -> target.join(name(), slot, record, spec.join()::join),
                Durability.SYNCED,
                notifying(token, completion));
    }

    @Override
    public Cancellable listen(Consumer<Token> listener) {
        // A wrapper, so that one listener that listens twice is cancelled once.
        Consumer<Token> added = listener::accept;
        listeners.add(added);
        return () -> listeners.remove(added);
    }

    @Override
    public long mostRank() {
        return mostRank;
    }

    @Override
    public void read(Token token, byte[] key, Completion<Optional<byte[]>> completion) {
        Slot slot = new Slot(token, key);
        storage.read(() -> {
            dropDead(slot, token);
            if (disk.isCorrupt(slot) || disk.destroyed(name()).contains(token)) {
                completion.onFailure(damaged(slot));
            } else {
                completion.onResult(Optional.ofNullable(disk.records(name()).get(slot)));
            }
        });
    }

    @Override
    public void scan(
            TokenSet wanted,
            Token from,
            Token to,
            Optional<byte[]> afterKey,
            int limit,
            Completion<List<Entry>> completion) {
        if (limit < 1 || limit > MAX_SCAN) {
            throw new IllegalArgumentException("Scan limit " + limit + " is out of range (1 to " + MAX_SCAN + ").");
        }
        scan(wanted, from, to, afterKey, limit, false, completion);
    }

    /** As a scan, but what is damaged is passed over. */
    void remains(
            TokenSet wanted,
            Token from,
            Token to,
            Optional<byte[]> afterKey,
            int limit,
            Completion<List<Entry>> completion) {
        scan(wanted, from, to, afterKey, limit, true, completion);
    }

    private void scan(
            TokenSet wanted,
            Token from,
            Token to,
            Optional<byte[]> afterKey,
            int limit,
            boolean isOfRemains,
            Completion<List<Entry>> completion) {
        Slot start = new Slot(from, afterKey.orElse(BEFORE_ALL));
        storage.read(() -> {
            Token destroyed = disk.destroyed(name()).ceiling(from);
            if (!isOfRemains && destroyed != null && destroyed.compareTo(to) <= 0) {
                completion.onFailure(damaged(new Slot(destroyed, BEFORE_ALL)));
                return;
            }
            dropDead(start, to);
            List<Entry> found = new ArrayList<>();
            for (Map.Entry<Slot, byte[]> entry :
                    disk.records(name()).tailMap(start, afterKey.isEmpty()).entrySet()) {
                Slot slot = entry.getKey();
                if (found.size() == limit || slot.token().compareTo(to) > 0) {
                    break;
                }
                boolean isCorrupt = disk.isCorrupt(slot);
                if (isCorrupt && !isOfRemains) {
                    completion.onFailure(damaged(slot));
                    return;
                }
                if (!isCorrupt && wanted.contains(slot.token())) {
                    found.add(new Entry(slot.token(), slot.key(), entry.getValue()));
                }
            }
            completion.onResult(List.copyOf(found));
        });
    }

    @Override
    public void remove(Token token, byte[] key, Completion<Durability> completion) {
        Slot slot = new Slot(token, key);
        storage.append(target -> target.remove(name(), slot), Durability.SYNCED, notifying(token, completion));
    }

    @Override
    public void replace(Token token, byte[] key, byte[] record, Completion<Durability> completion) {
        Slot slot = new Slot(token, key);
        storage.append(
                target -> target.join(name(), slot, record, (older, newer) -> newer),
                Durability.SYNCED,
                notifying(token, completion));
    }

    private Completion<Durability> notifying(Token token, Completion<Durability> completion) {
        return Completion.of(
                durability -> {
                    List.copyOf(listeners).forEach(listener -> listener.accept(token));
                    completion.onResult(durability);
                },
                completion::onFailure);
    }

    @Override
    public MerkleLeaves leaves() {
        return this;
    }

    @Override
    public void keepLeaves(int bits) {
        // Hashes are computed from the records on demand.
    }

    @Override
    public void invalidateLeaves(TokenPrefix prefix) {
        // No hash is kept that could be stale.
    }

    @Override
    public void readParts(TokenPrefix prefix, int maxBytes, Completion<PartSums> completion) {
        scan(
                TokenSet.ALL,
                prefix.first(),
                prefix.last(),
                Optional.empty(),
                Integer.MAX_VALUE,
                false,
                Completion.of(
                        entries -> {
                            long[] sums = new long[1 << PART_BITS];
                            for (Entry entry : entries) {
                                sums[prefix.partOf(entry.token(), PART_BITS)] +=
                                        RecordHash.of(spec.join().versioning().orElseThrow(), entry);
                            }
                            completion.onResult(
                                    new PartSums(Arrays.stream(sums).boxed().toList(), 0));
                        },
                        completion::onFailure));
    }

    @Override
    public void leaveOut(DeadKeys keys) {
        deadKeys = keys;
    }

    /** It acts as if a compaction ran before each read. */
    private void dropDead(Slot first, Token last) {
        long cutoffMillis = deadKeys.exactCutoffMillis();
        if (cutoffMillis != DeadKeys.NO_CUTOFF) {
            Map<Slot, byte[]> records = disk.records(name()).tailMap(first, true);
            records.keySet().stream()
                    .takeWhile(slot -> slot.token().compareTo(last) <= 0)
                    .filter(slot ->
                            !disk.isCorrupt(slot) && deadKeys.isDead(slot.key(), records.get(slot), cutoffMillis))
                    .toList()
                    .forEach(slot -> disk.remove(name(), slot));
        }
    }

    private CorruptDataException damaged(Slot slot) {
        return new CorruptDataException(
                "Table " + name() + " is corrupt at token " + slot.token() + ". Repair it from other replicas.");
    }
}
