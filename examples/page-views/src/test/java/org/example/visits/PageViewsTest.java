package org.example.visits;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.annulus.api.Keyspace;
import io.annulus.testkit.AnnulusExtension;
import io.annulus.testkit.InKeyspace;
import io.annulus.testkit.TestCluster;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class PageViewsTest {

    @RegisterExtension
    final AnnulusExtension annulus = AnnulusExtension.cluster(3).withProjectBundle();

    @Test
    void pageThatNobodyViewedHasNone(Keyspace visits) {
        assertEquals(0, viewsOf(visits));
    }

    @Test
    void viewsOnBothSidesOfACutAddUp(
            TestCluster cluster, @InKeyspace(node = 1) Keyspace here, @InKeyspace(node = 2) Keyspace there) {
        view(here);
        cluster.isolate(1);
        view(here);
        view(there);
        view(there);
        assertEquals(2, viewsOf(here));

        cluster.heal();
        cluster.awaitAllUp();
        cluster.advance(Duration.ofSeconds(30));

        assertEquals(4, viewsOf(here));
        assertEquals(4, viewsOf(there));
    }

    private static void view(Keyspace visits) {
        new PageViews(visits).add("/index").toCompletableFuture().join();
    }

    private static long viewsOf(Keyspace visits) {
        return new PageViews(visits).of("/index").toCompletableFuture().join();
    }
}
