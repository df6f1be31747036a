package io.annulus.storage.memtable;

import io.annulus.api.ring.Token;
import io.annulus.spi.version.RecordJoin;
import io.annulus.storage.merge.EntryKey;
import io.annulus.storage.merge.EntryKind;
import io.annulus.storage.merge.StoredEntry;
import java.util.Arrays;
import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Expect;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.I_Result;

/** A lookup thread reads a key while two writes replace it, of which the second reuses the first record's memory. The result is the version read. */
@JCStressTest
@Outcome(
        id = {"1", "2", "3"},
        expect = Expect.ACCEPTABLE)
@Outcome(expect = Expect.FORBIDDEN, desc = "The record is torn.")
@State
public class LookupRace {

    private static final EntryKey KEY = new EntryKey(Token.of(new byte[1]), new byte[1]);

    private static final RecordJoin LATER = new RecordJoin() {
        @Override
        public byte[] join(byte[] left, byte[] right) {
            return left[0] > right[0] ? left : right;
        }

        @Override
        public void verify(byte[] record) {}
    };

    private final Memtable memtable = new Memtable();

    public LookupRace() {
        put(1);
    }

    @Actor
    public void writer() {
        put(2);
        put(3);
    }

    @Actor
    public void lookup(I_Result result) {
        byte[] record = memtable.lookUp(KEY).orElseThrow().record();
        result.r1 = Arrays.equals(record, recordOf(record[0])) ? record[0] : -1;
    }

    private void put(int version) {
        memtable.put(new StoredEntry(KEY, EntryKind.RECORD, recordOf(version)), LATER);
    }

    private static byte[] recordOf(int version) {
        byte[] record = new byte[256];
        Arrays.fill(record, (byte) version);
        return record;
    }
}
