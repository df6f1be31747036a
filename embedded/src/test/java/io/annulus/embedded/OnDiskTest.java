package io.annulus.embedded;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.annulus.api.WriteOptions;
import io.annulus.api.WriteResult;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class OnDiskTest extends SingleNodeContract {

    @Override
    AnnulusConfig config(Path directory) throws IOException {
        return LoneNode.config(directory);
    }

    @Test
    void receiptsSaySynced() {
        WriteResult result = await(causal.put(TEA, TEA, WriteOptions.defaults().withSyncedAcks(1)));
        assertEquals("SYNCED", result.receipt().replicas().get(0).durability());
    }
}
