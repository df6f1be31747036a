package org.example.cart;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.annulus.api.Keyspace;
import io.annulus.testkit.AnnulusExtension;
import io.annulus.testkit.InKeyspace;
import io.annulus.testkit.TestCluster;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class CartsTest {

    @RegisterExtension
    final AnnulusExtension annulus = AnnulusExtension.cluster(3).withProjectBundle();

    @Test
    void numbersAreSetAndArticlesTakenOut(Keyspace carts) {
        set(carts, "milk", 2);
        set(carts, "bread", 1);
        set(carts, "milk", 3);
        set(carts, "bread", 0);
        assertEquals(Map.of("milk", 3), cart(carts));
    }

    /** The customer's requests reach node 1 first, and another one later, while these cannot reach each other. */
    @Test
    void nothingIsLostWhileTheNodesAreCutOff(
            TestCluster cluster, @InKeyspace(node = 1) Keyspace here, @InKeyspace(node = 2) Keyspace there) {
        set(here, "milk", 1);
        cluster.isolate(1);
        set(here, "bread", 2);
        set(there, "eggs", 6);
        assertEquals(Map.of("milk", 1, "bread", 2), cart(here));

        cluster.heal();
        cluster.awaitAllUp();
        cluster.advance(Duration.ofSeconds(30));

        assertEquals(Map.of("milk", 1, "bread", 2, "eggs", 6), cart(here));
        assertEquals(cart(here), cart(there));
    }

    private static void set(Keyspace carts, String article, int number) {
        new Carts(carts).set("ada", article, number).toCompletableFuture().join();
    }

    private static Map<String, Integer> cart(Keyspace carts) {
        return new Carts(carts).of("ada").toCompletableFuture().join().pieces();
    }
}
