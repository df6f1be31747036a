package io.annulus.api;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.annulus.api.ReadResult.Found;
import io.annulus.api.ReadResult.Tombstone;
import io.annulus.api.version.Dot;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Results carry their passed-over values within the components that they were released with. */
class PassedOverTest {
    private final Sibling winner = new Sibling(new byte[] {1}, new Dot(1, 1), 2);
    private final Sibling loser = new Sibling(new byte[] {2}, new Dot(2, 1), 1);
    private final Context context = Context.of(new byte[] {5, 6});
    private final Receipt receipt = Receipt.none(3);

    @Test
    void aFoundThatIsRebuiltFromItsComponentsKeepsThem() {
        Found found = new Found(List.of(winner), context, receipt, "", List.of(loser));
        Found copy = new Found(found.siblings(), found.context(), found.receipt(), found.unmerged());

        assertEquals(List.of(winner), copy.siblings());
        assertEquals(List.of(loser), copy.passedOver());
        assertEquals(List.of(winner.value(), loser.value()), copy.values());
        assertEquals(List.of(), new Found(found.siblings(), context, receipt, "", List.of()).passedOver());
    }

    @Test
    void aTombstoneThatIsRebuiltFromItsComponentsKeepsThem() {
        Tombstone tombstone = new Tombstone(context, receipt, List.of(loser));
        Tombstone copy = new Tombstone(tombstone.context(), tombstone.receipt());

        assertEquals(context, copy.context());
        assertEquals(List.of(loser), copy.passedOver());
        assertEquals(List.of(), new Tombstone(tombstone.context(), receipt, List.of()).passedOver());
    }
}
