package org.example.orders;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.AnnulusException;
import io.annulus.api.map.Maps;
import io.annulus.testkit.AnnulusExtension;
import io.annulus.testkit.TestCluster;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class ShopTest {

    @RegisterExtension
    final AnnulusExtension annulus = AnnulusExtension.cluster(3);

    private Shop first;
    private Shop second;
    private String ada;

    @BeforeEach
    void adaFillsHerCart(TestCluster cluster) {
        first = new Shop(cluster.maps(1));
        second = new Shop(cluster.maps(2));
        first.restock("cake", 3);
        first.restock("tea", 10);
        ada = first.login("ada");
        first.add(ada, "cake", 1);
        second.add(ada, "tea", 2);
    }

    @Test
    void aRepeatedOrderTakesStockOnce(TestCluster cluster) {
        assertEquals("{cake=1, tea=2}", first.place(ada, "o1"));
        new Orders(cluster.maps(3)).settle();

        assertEquals("{cake=1, tea=2}", second.place(ada, "o1"));
        assertEquals("8 left, 0 unsettled", second.stock("tea"));
        assertThrows(IllegalStateException.class, () -> second.place(ada, "o2"), "The cart is empty.");
        assertThrows(IllegalArgumentException.class, () -> second.place(second.login("bob"), "o1"));
    }

    @Test
    void anOrderGetsOnlyWhatIsLeft() {
        first.add(ada, "cake", 4);

        assertEquals("{cake=3, tea=2}", first.place(ada, "o1"));
        assertEquals("0 left, 1 unsettled", second.stock("cake"));
    }

    /** Each order's node dies a millisecond later than the one before, until an order is finished first. */
    @Test
    void anOrderTakesStockOnceWheneverItsNodeDies(TestCluster cluster) {
        first.restock("jam", 1000);
        first.restock("rice", 1000);
        String bob = first.login("bob");
        int diedBetweenItems = 0;
        boolean finishedFirst = false;
        for (int n = 1; !finishedFirst; n++) {
            second.add(bob, "jam", 1);
            second.add(bob, "rice", 1);
            cluster.after(Duration.ofMillis(n), () -> cluster.crash(1));
            try {
                first.place(bob, "o" + n);
                finishedFirst = true;
            } catch (AnnulusException e) {
                assertFalse(cluster.isRunning(1), e.toString());
                diedBetweenItems += second.stock("jam").equals(second.stock("rice")) ? 0 : 1;
            }

            assertEquals("{jam=1, rice=1}", second.place(bob, "o" + n));
            assertEquals((1000 - n) + " left, " + n + " unsettled", second.stock("jam"));
            assertEquals((1000 - n) + " left, " + n + " unsettled", second.stock("rice"));
            cluster.advance(Duration.ofSeconds(1));
            cluster.restart(1);
            cluster.awaitAllUp();
        }
        assertTrue(diedBetweenItems > 0);
    }

    @Test
    void settlingFinishesAnOrderThatNobodyRepeats(Maps maps) {
        Orders orders = new Orders(maps);
        orders.begin("o1", "ada", () -> new Cart(Map.of("cake", 1L, "tea", 2L)));
        maps.consistent("stock", String.class, Stock.class).compute("cake", (item, stock) -> stock.take("o1", 1, 0));

        orders.settle();

        assertEquals("2 left, 0 unsettled", second.stock("cake"));
        assertEquals(8, orders.stock("tea").left());
    }

    @Test
    void aSlowAttemptTakesNothingAfterItsOrderWasSettled() {
        Stock settled = Stock.NONE.plus(10).take("o1", 2, 0).settle(Set.of("o1"));

        assertEquals(8, settled.take("o1", 2, 0).left());
    }

    @Test
    void aSessionExpires(TestCluster cluster) {
        cluster.advance(Duration.ofMinutes(29));
        assertEquals("Session[customer=ada]", second.session(ada));

        cluster.advance(Duration.ofMinutes(2));
        assertThrows(IllegalArgumentException.class, () -> second.place(ada, "o1"));
    }
}
