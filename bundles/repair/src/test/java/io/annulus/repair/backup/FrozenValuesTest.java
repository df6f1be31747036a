package io.annulus.repair.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.annulus.api.cluster.NodeId;
import io.annulus.spi.consensus.LeaseBreaks;
import io.annulus.spi.ring.AgreedValues;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The agreed values of backups in format 9. Never change the texts. */
class FrozenValuesTest {
    @Test
    void theSeriesAndAMarkAreReadAndEveryRestoreEndsTheSeries() {
        AgreedValues stored = AgreedValues.NONE
                .with("backup", "0\n00000000000000ff 3 3000 b\ntrue\n00000000000000ff 1 1000 a\n1000\n1\nIt failed.")
                .with("restoring/orders", "19700101T000001Z-00000000000000ff-1 0 5000 4");
        Claim good = new Claim("00000000000000ff", 1, 1000, new NodeId("a"));
        RestoreMark mark = new RestoreMark(good.name(), 0, 5000, 4);

        assertEquals(
                Optional.of(new Series(
                        new Claim(good.series(), 3, 3000, new NodeId("b")),
                        true,
                        Optional.of(good),
                        1000,
                        1,
                        "It failed.")),
                Series.of(stored));
        assertEquals(Optional.of(mark), RestoreMark.of(stored, "orders"));
        assertEquals(Optional.empty(), Series.of(mark.addTo(stored, "orders")));
        assertEquals(Optional.empty(), Series.of(new LeaseBreaks(stored).withRestore(7, 9000)));
    }
}
