package io.annulus.benchmarks.storage;

import io.annulus.benchmarks.harness.Hashing;
import io.annulus.benchmarks.harness.Zipfian;
import io.annulus.rig.load.LatencyHistogram;
import java.io.IOException;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/** One thread of a cell. It times its calls to the engine and checks every read. */
final class Worker {

    private static final long WRITER_PAUSE_NANOS = 200_000;

    private final Subject subject;
    private final Engine engine;
    private final Records records;
    private final Cell cell;
    private final Zipfian zipfian;
    private final long version;
    private final int index;
    private final long keys;
    private final SplittableRandom random;
    private final LatencyHistogram reads = LatencyHistogram.local();
    private final LatencyHistogram writes = LatencyHistogram.local();
    private long operations;
    private long wrong;

    /** A worker whose writes carry {@code version}, so that they differ from those of earlier cells. */
    Worker(Subject subject, Cell cell, Zipfian zipfian, long version, int index) {
        this.subject = subject;
        this.cell = cell;
        this.zipfian = zipfian;
        this.version = version;
        this.index = index;
        engine = subject.engine();
        records = subject.records();
        keys = cell.workload().isFill()
                ? subject.group().keys()
                : subject.keyCount().get();
        random = new SplittableRandom(Hashing.mix(version) + index);
    }

    /** Runs the cell's workload and returns the elapsed nanoseconds. */
    long run() throws IOException {
        long startNanos = System.nanoTime();
        long limitNanos = (long) (cell.seconds() * 1e9);
        long quota = cell.workload().isFill() ? firstOfShare(index + 1) - firstOfShare(index) : Long.MAX_VALUE;
        while (operations < quota && System.nanoTime() - startNanos < limitNanos) {
            perform();
            operations++;
        }
        return System.nanoTime() - startNanos;
    }

    /** Writes at a fixed rate beside the readers. These writes do not count as operations or toward the elapsed time. */
    long runBackgroundWriter() throws IOException {
        int perSecond = subject.group().hasLargeValues() ? 100 : 5000;
        long startNanos = System.nanoTime();
        for (double elapsed = 0; elapsed < cell.seconds(); elapsed = (System.nanoTime() - startNanos) / 1e9) {
            if (writes.count() > elapsed * perSecond) {
                LockSupport.parkNanos(WRITER_PAUSE_NANOS);
            } else {
                put(random.nextLong(keys));
            }
        }
        return 0;
    }

    LatencyHistogram reads() {
        return reads;
    }

    LatencyHistogram writes() {
        return writes;
    }

    long operations() {
        return operations;
    }

    /** The number of reads that returned a wrong value, missed an existing key or found a missing one. */
    long wrong() {
        return wrong;
    }

    private void perform() throws IOException {
        switch (cell.workload()) {
            case FILLSEQ -> put(firstOfShare(index) + operations);
            case FILLRANDOM -> put(Hashing.permute(firstOfShare(index) + operations, keys, Records.SEED));
            case OVERWRITE -> put(random.nextLong(keys));
            case READUNIFORM, READCOLD, READWHILEWRITING -> get(random.nextLong(keys));
            case READZIPF, YCSBC -> get(zipfian.nextKey(random));
            case READMISSING -> getMissing(random.nextLong(keys));
            case YCSBA -> getOrPut(50);
            case YCSBB -> getOrPut(95);
            case YCSBD -> getLatestOrInsert();
            case YCSBF -> readModifyWrite();
        }
    }

    private long firstOfShare(int worker) {
        return keys * worker / cell.threads();
    }

    private void getOrPut(int readPercent) throws IOException {
        if (random.nextInt(100) < readPercent) {
            get(zipfian.nextKey(random));
        } else {
            put(zipfian.nextKey(random));
        }
    }

    private void getLatestOrInsert() throws IOException {
        AtomicLong keyCount = subject.keyCount();
        if (random.nextInt(100) < 95) {
            get(keyCount.get() - 1 - zipfian.nextRank(random));
            return;
        }
        // One insert at a time, so that every key below the count exists.
        synchronized (subject) {
            put(keyCount.get());
            keyCount.incrementAndGet();
        }
    }

    private void readModifyWrite() throws IOException {
        long number = zipfian.nextKey(random);
        get(number);
        if (random.nextBoolean()) {
            put(number);
        }
    }

    private void get(long number) throws IOException {
        if (!records.isValueOf(number, timedGet(records.key(number)))) {
            wrong++;
        }
    }

    private void getMissing(long number) throws IOException {
        if (timedGet(records.missingKey(number)).isPresent()) {
            wrong++;
        }
    }

    private Optional<byte[]> timedGet(byte[] key) throws IOException {
        long startNanos = System.nanoTime();
        Optional<byte[]> value = engine.get(key);
        reads.record(System.nanoTime() - startNanos);
        return value;
    }

    private void put(long number) throws IOException {
        byte[] key = records.key(number);
        byte[] value = records.value(number, version);
        long startNanos = System.nanoTime();
        engine.put(key, value);
        writes.record(System.nanoTime() - startNanos);
    }
}
