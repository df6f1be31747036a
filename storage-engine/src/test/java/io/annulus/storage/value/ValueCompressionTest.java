package io.annulus.storage.value;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.annulus.api.ring.Token;
import io.annulus.api.storage.Compression;
import io.annulus.storage.merge.EntryKey;
import io.annulus.storage.merge.EntryKind;
import io.annulus.storage.merge.StoredEntry;
import io.annulus.storage.sstable.BlockCodec;
import io.annulus.storage.testkit.Seed;
import io.annulus.storage.testkit.SimulatedDirectory;
import java.io.IOException;
import java.util.Random;
import java.util.Set;
import net.jpountz.lz4.LZ4Factory;
import org.junit.jupiter.api.Test;

class ValueCompressionTest {
    private final Random random = Seed.random("ValueCompressionTest");

    @Test
    void compressionPausesAfterNoiseAndResumesWithTheNextSample() throws IOException {
        ValueFiles files =
                new ValueFiles(SimulatedDirectory.top(Seed.disk(random)), new BlockCodec(LZ4Factory.fastestInstance()));
        try (ValueSink sink = files.sink(1, Compression.LZ4, 100, Set.of())) {
            for (int i = 0; i < 100; i++) {
                byte[] record = new byte[5000];
                if (i < 16) {
                    random.nextBytes(record);
                }
                StoredEntry placed =
                        sink.placed(new StoredEntry(EntryKey.first(new Token(i, i)), EntryKind.RECORD, record));
                assertEquals(i >= 16 + 31, placed.pointer().orElseThrow().length() < 5000, "record " + i);
            }
        }
    }
}
