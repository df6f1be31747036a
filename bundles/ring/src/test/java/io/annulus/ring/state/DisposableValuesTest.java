package io.annulus.ring.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.cluster.Endpoint;
import io.annulus.api.cluster.NodeId;
import io.annulus.api.ring.RingMember;
import io.annulus.spi.metadata.BackupSeries;
import io.annulus.spi.metadata.Disposables;
import io.annulus.spi.ring.AgreedValues;
import io.annulus.spi.ring.FeatureLevel;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The agreed values about disposable members, frozen as format version 10 stores them. */
class DisposableValuesTest {

    private static final RingMember MEMBER =
            new RingMember(new NodeId("pod-a"), new Endpoint("10.0.0.1", 7800), -2, "rack1", 1);
    private static final AgreedValues STORED = AgreedValues.NONE
            .with("disposable/fffffffffffffffe", "pod-a 20")
            .with("written-off/fffffffffffffffe", "pod-a")
            .with("started-empty", "1700000000000");

    @Test
    void theyAreRead() {
        assertEquals(List.of(new Disposables.Entry(MEMBER.node(), -2, 20)), new Disposables(STORED).all());
        assertEquals(List.of(-2L), DisposalSteps.WRITTEN_OFF.ids(STORED));
        assertTrue(EmptyStart.notice(STORED).orElseThrow().contains("2023-11-14T22:13:20Z"));
    }

    /** Retention deletes only within a series. */
    @Test
    void anEmptyStartEndsTheSeriesOfBackups() {
        AgreedValues agreed = BackupSeries.empty(1, MEMBER.node(), 0).addTo(STORED);
        EvenRing lost =
                new EvenRing(RingValue.first(RingBuilder.build(List.of(MEMBER)), FeatureLevel.highest(), agreed));
        RingMember next = new RingMember(new NodeId("pod-b"), new Endpoint("10.0.0.2", 7800), 3, "rack1", 1);

        RingValue started = new EmptyStart(List.of(next), 20, 1_800_000_000_000L).after(lost, Set.of());

        assertTrue(BackupSeries.of(lost.agreed()).isPresent());
        assertEquals(Optional.empty(), BackupSeries.of(started.agreed()));
    }

    @Test
    void theyAreWritten() {
        AgreedValues founded = new EmptyStart(List.of(MEMBER), 20, 1_700_000_000_000L).addTo(AgreedValues.NONE);
        assertEquals(STORED, DisposalSteps.WRITTEN_OFF.with(founded, MEMBER.storeId(), MEMBER.node()));
    }
}
