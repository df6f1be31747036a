package io.annulus.storage;

import static io.annulus.simulator.fake.Completions.succeeding;
import static io.annulus.storage.testkit.TestKeys.key;

import io.annulus.api.ring.Token;
import io.annulus.simulator.SimulatedFiles;
import io.annulus.spi.storage.CorruptDataException;
import io.annulus.spi.storage.Job;
import io.annulus.spi.storage.Table;
import io.annulus.storage.testkit.DirectoryEngine;
import io.annulus.storage.testkit.SetRecords;
import io.annulus.storage.testkit.StepWorld;
import java.io.IOException;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.LongStream;

/** A data directory on a simulated disk, with something in every kind of file, and what must be read from it. */
final class CorruptedStore implements EngineEvents {

    static final int KEYS = 150;

    private static final int SEPARATE_BYTES = 300;
    private static final EngineConfig CONFIG = new EngineConfig(
            1 << 20,
            1_000_000,
            1 << 20,
            1000,
            1000,
            1 << 14,
            0,
            new EngineConfig.ValueSizes(SEPARATE_BYTES, 1 << 20, 0),
            new CompactionConfig(2, 4 << 10, 0));

    /** Numbers of a record that lies in a value file: 4 bytes and 8 a number. */
    private static final int LARGE = 40;

    private final StepWorld world;
    private final SimulatedFiles disk;
    private final DirectoryEngine store;

    /** What became of opening a directory and reading all of it. */
    enum Outcome {
        /** It was not opened, and nothing in it was changed. */
        REFUSED,
        /** A read failed. */
        UNKNOWN,
        /** All reads were right, and verification found it. */
        VERIFIED,
        /** All reads were right, and verification found nothing. */
        HARMLESS,
    }

    CorruptedStore(SimulatedFiles disk, Random random) {
        this.store = new DirectoryEngine(disk, random, CONFIG);
        this.world = store.world();
        this.disk = disk;
    }

    /** Two runs of the data, one of the store's own, records in the log alone, and values; closed cleanly. */
    void fill() throws IOException {
        store.open(this);
        for (int run = 1; run <= 2; run++) {
            for (int i = 0; i < KEYS; i++) {
                append("data", i, run);
            }
            append("_own", 0, run);
            append("large", 0, LongStream.range(0, LARGE).map(i -> -i).toArray());
            world.settle();
            store.engine().flush();
            world.settle();
        }
        for (int i = 0; i < KEYS; i += 10) {
            append("data", i, 3);
            world.settle();
        }
        store.engine().system().write("ring", new byte[100], succeeding());
        world.settle();
        store.close();
    }

    /** Opens, reads and verifies everything. */
    Outcome examine() throws IOException {
        long changes = disk.changes();
        try {
            store.open(this);
        } catch (CorruptDataException | StorageOpenException e) {
            if (disk.changes() != changes) {
                throw new AssertionError("a refused directory was changed", e);
            }
            return Outcome.REFUSED;
        }
        Outcome read = readAll();
        Outcome verified = read == Outcome.HARMLESS ? verify() : read;
        store.close();
        return verified;
    }

    private Outcome readAll() {
        Outcome outcome = Outcome.HARMLESS;
        Table data = store.table("data");
        for (int i = 0; i < KEYS; i++) {
            Object answer = world.answer(data, key(i));
            if (answer instanceof CorruptDataException) {
                outcome = Outcome.UNKNOWN;
                continue;
            }
            Set<Long> expected = i % 10 == 0 ? Set.of(1L, 2L, 3L) : Set.of(1L, 2L);
            boolean isRight = answer instanceof Optional<?> record
                    && record.isPresent()
                    && SetRecords.numbers((byte[]) record.get()).equals(expected);
            if (!isRight) {
                throw new AssertionError("key " + i + " is answered with " + answer);
            }
        }
        Object own = world.answer(store.table("_own"), key(0));
        if (own.equals(Optional.empty())) {
            throw new AssertionError("the store's own key is absent");
        }
        if (world.answer(data, key(KEYS)) instanceof Optional<?> record && record.isPresent()) {
            throw new AssertionError("a key that was never written is there");
        }
        Object large = world.answer(store.table("large"), key(0));
        if (large instanceof Optional<?> record
                && (record.isEmpty()
                        || SetRecords.numbers((byte[]) record.get()).size() != LARGE)) {
            throw new AssertionError("the large record is " + large);
        }
        byte[] ring = store.engine().system().read("ring").orElse(new byte[0]);
        if (ring.length != 100) {
            throw new AssertionError("the system value has " + ring.length + " bytes");
        }
        boolean isUnknown = own instanceof CorruptDataException || large instanceof CorruptDataException;
        return isUnknown ? Outcome.UNKNOWN : outcome;
    }

    private Outcome verify() {
        Job job = store.engine().integrity().verify(1L << 40);
        while (!job.state().isEnd()) {
            world.settle();
            world.ring();
        }
        return job.state() == Job.State.FAILED ? Outcome.VERIFIED : Outcome.HARMLESS;
    }

    private void append(String table, int i, long... numbers) {
        store.table(table).append(Token.of(key(i)), key(i), SetRecords.of(numbers), succeeding());
    }

    @Override
    public void fenced(Throwable cause) {
        if (!(cause instanceof CorruptDataException) && !(cause instanceof IOException)) {
            throw new AssertionError(cause);
        }
    }

    @Override
    public void compactionStopped(String table, Throwable cause) {
        throw new AssertionError("merges stopped for a damage that should have been passed by", cause);
    }
}
