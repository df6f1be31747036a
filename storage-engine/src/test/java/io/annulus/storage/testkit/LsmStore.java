package io.annulus.storage.testkit;

import io.annulus.simulator.DiskSettings;
import io.annulus.simulator.SimulatedFiles;
import io.annulus.simulator.SimulatedNode;
import io.annulus.simulator.SimulatedRandom;
import io.annulus.simulator.SimulatedStore;
import io.annulus.spi.runtime.HybridClock;
import io.annulus.spi.storage.CorruptDataException;
import io.annulus.spi.storage.StorageEngine;
import io.annulus.storage.CompactionConfig;
import io.annulus.storage.DataDirectory;
import io.annulus.storage.DirectoryHold;
import io.annulus.storage.EngineConfig;
import io.annulus.storage.EngineParts;
import io.annulus.storage.StorageOpenException;
import io.annulus.storage.file.Directory;
import io.annulus.storage.identity.Identity;
import io.annulus.storage.log.CommitLog;
import io.annulus.storage.manifest.Manifest;
import io.annulus.storage.sstable.BlockCodec;
import io.annulus.storage.sstable.Damage;
import io.annulus.storage.sstable.SSTableInfo;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Comparator;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import net.jpountz.lz4.LZ4Factory;

/**
 * The storage engine of production on a simulated disk, opened and closed as production does. Memtables are small, so that
 * they are written out and merged within a run of a minute. Half of the crashes come in the midst of some change of the disk.
 */
public final class LsmStore implements SimulatedStore, DirectoryHold {

    private static final long MEMTABLE_BYTES = 256 << 10;
    private static final long FLUSH_AGE_NANOS = 5_000_000_000L;
    private static final long QUEUED_BYTES = 32 << 20;
    private static final int QUEUED_READS = 10_000;
    private static final long BLOCK_CACHE_BYTES = 64 << 10;
    private static final long SHARD_BYTES = 64 << 10;
    private static final long RESERVE_BYTES = 1 << 20;
    private static final String SPARE = "log/spare-";

    /** About as many changes as writing memtables out and merging takes. */
    private static final int MOST_CHANGES_BEFORE_A_CRASH = 60;

    private final SimulatedRandom random;
    private final SimulatedFiles files;
    private final Directory root;
    private final long flushAgeNanos;
    /** An unopened copy of a running node stands for a snapshot. */
    private boolean isUnopenedCopy;

    private DiskSettings settings = DiskSettings.FAST;
    private Optional<LsmLife> life = Optional.empty();
    private LongSupplier dropMillis = () -> 0;
    private final SimulatedInodes inodes = new SimulatedInodes();

    /** An empty disk; faults and losses are drawn from the source. */
    public LsmStore(SimulatedRandom random) {
        this(random, FLUSH_AGE_NANOS);
    }

    private LsmStore(SimulatedRandom random, long flushAgeNanos) {
        this.flushAgeNanos = flushAgeNanos;
        this.random = random;
        this.files = new SimulatedFiles(random.fork("files"));
        this.root = SimulatedDirectory.top(files);
    }

    /** As the constructor, but two of three disks flush so often that a few seconds of writes recycle commit log segments. */
    public static LsmStore withDrawnFlushAge(SimulatedRandom random) {
        return new LsmStore(
                random,
                random.nextInt(3) == 0 ? FLUSH_AGE_NANOS : random.between(FLUSH_AGE_NANOS / 50, FLUSH_AGE_NANOS / 10));
    }

    /** The disk, to be damaged or to be cut off. */
    public SimulatedFiles files() {
        return files;
    }

    /** The engine of this life; empty while its node is down. */
    public Optional<LsmLife> life() {
        return life;
    }

    @Override
    public StorageEngine open(SimulatedNode node) {
        dropMillis = node.time()::wallMillis;
        files.powerOn();
        try {
            if (isUnopenedCopy && root.list().contains(Identity.LATEST)) {
                Optional<Identity> snapshot = Identity.read(root).filter(identity -> !identity.clean());
                if (snapshot.isPresent()) {
                    snapshot.get()
                            .with(snapshot.get().lineage().declaredRestored())
                            .write(root);
                }
            }
            isUnopenedCopy = false;
            CommitLog log = SimulatedSegments.log(root);
            BlockCodec codec = new BlockCodec(LZ4Factory.safeInstance());
            DataDirectory directory =
                    DataDirectory.read(root, log, codec, this, node.settings().node(), random::nextLong);
            LsmThreads threads = new LsmThreads(node, random, () -> settings);
            LsmEvents events = new LsmEvents();
            EngineParts parts = new EngineParts(
                    root,
                    log,
                    codec,
                    node.loop(),
                    threads.engineThreads(),
                    config(),
                    events,
                    () -> dropMillis.getAsLong());
            life = Optional.of(new LsmLife(directory, directory.open(parts), threads, events));
            return life.get().engine();
        } catch (IOException e) {
            throw new StorageOpenException("simulated disk of " + node + " cannot be opened: " + e, e);
        }
    }

    @Override
    public void expireBy(HybridClock clock) {
        dropMillis = clock.confirmed()::dropMillis;
    }

    /** What the threads have to do goes on for some changes at times, since a crash does not wait for the end of a task. */
    @Override
    public void crash(boolean powerLost) {
        if (files.isPowered() && random.nextInt(2) == 0) {
            long more = random.between(1, MOST_CHANGES_BEFORE_A_CRASH);
            if (powerLost) {
                files.cutAfter(more, () -> {});
            } else {
                files.killAfter(more);
            }
            life.ifPresent(it -> it.runOn(random));
        }
        life = Optional.empty();
        if (powerLost) {
            files.cutPower();
        } else {
            files.kill();
        }
    }

    @Override
    public void close() {
        try {
            life.orElseThrow().close();
        } catch (IOException e) {
            throw new UncheckedIOException("not marked as closed cleanly", e);
        } finally {
            life = Optional.empty();
            files.kill();
        }
    }

    @Override
    public void wipe() {
        files.wipe();
        inodes.copy(false);
    }

    @Override
    public void backUp() {
        files.backUp();
        inodes.backUp();
    }

    @Override
    public Runnable keepBackup() {
        return files.keepBackup();
    }

    @Override
    public boolean restore() {
        if (!files.restore()) {
            return false;
        }
        inodes.copy(random.nextInt(2) == 0);
        isUnopenedCopy = true;
        return true;
    }

    @Override
    public void rollBack() {
        files.restore();
        inodes.rollBack();
    }

    @Override
    public boolean move() {
        files.powerOn();
        try {
            boolean isVouchable = Identity.read(root)
                    .filter(identity -> identity.clean() && identity.lineage().vouchable())
                    .isPresent();
            if (isVouchable) {
                inodes.copy(false);
            }
            return isVouchable;
        } catch (IOException | CorruptDataException e) {
            // An operator leaves such a directory where it is; the next start reports the damage.
            return false;
        }
    }

    @Override
    public void changeOwner() {
        inodes.changeOwner();
    }

    @Override
    public void declareLatest() {
        files.powerOn();
        try {
            root.create(Identity.LATEST).close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** All but the last batch of the log, whose damage nobody can tell from a torn tail (docs/design/commit-log.md). */
    @Override
    public boolean damage(Damage kind) {
        String last = files.contents().entrySet().stream()
                .filter(file -> isSegment(file.getKey()) && SimulatedSegments.isWritten(file.getValue()))
                .map(file -> file.getKey())
                .reduce("", (before, path) -> path);
        Predicate<String> tail = path -> isSegment(path) && path.compareTo(last) >= 0;
        return files.damage(kind, tail.negate().and(path -> !path.startsWith(SPARE)));
    }

    /** A bit of the largest SSTable in the manifest; one that reads back wrong while it is written would fence the engine. */
    @Override
    public boolean corruptRecords(long choice) {
        try {
            return Manifest.read(root).tables().values().stream()
                    .filter(table -> !table.name().startsWith("_"))
                    .flatMap(table -> table.sstables().stream())
                    .max(Comparator.comparingLong(SSTableInfo::sizeBytes))
                    .map(largest -> files.damage(Damage.FLIPPED_BIT, path -> path.endsWith(largest.fileName())))
                    .orElse(false);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Whether a file is an SSTable of one of the node's own tables, such as its journal. */
    public boolean isInternal(String path) {
        try {
            return Manifest.read(root).tables().values().stream()
                    .filter(table -> table.name().startsWith("_"))
                    .flatMap(table -> table.sstables().stream())
                    .anyMatch(sstable -> path.endsWith(sstable.fileName()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void set(DiskSettings newSettings) {
        settings = Objects.requireNonNull(newSettings, "settings");
    }

    /** But for the reserve, which the engine keeps so that neither log nor manifest ever meets a full disk. */
    @Override
    public void setFull(boolean isFull) {
        files.setUsableBytes(isFull ? RESERVE_BYTES / 2 : Long.MAX_VALUE);
    }

    @Override
    public void setRoom(OptionalLong bytes) {
        files.setCapacity(bytes.isPresent() ? files.usedBytes() + RESERVE_BYTES + bytes.getAsLong() : Long.MAX_VALUE);
    }

    @Override
    public void setFailsSync(boolean fails) {
        files.setFailsSync(fails);
    }

    @Override
    public boolean recognizes(String key) {
        return inodes.recognizes(key);
    }

    @Override
    public String renewKey() {
        return inodes.renewKey();
    }

    private EngineConfig config() {
        return new EngineConfig(
                MEMTABLE_BYTES,
                flushAgeNanos,
                QUEUED_BYTES,
                settings.maxWaiting(),
                QUEUED_READS,
                BLOCK_CACHE_BYTES,
                RESERVE_BYTES,
                new EngineConfig.ValueSizes(
                        SimulatedEngine.SEPARATE_BYTES, SimulatedEngine.DIRECT_BYTES, 8 * SimulatedEngine.DIRECT_BYTES),
                new CompactionConfig(2, SHARD_BYTES, 0));
    }

    private static boolean isSegment(String path) {
        return path.endsWith(SimulatedSegments.SUFFIX) && !path.startsWith(SPARE);
    }
}
