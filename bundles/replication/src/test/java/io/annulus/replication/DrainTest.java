package io.annulus.replication;

import static io.annulus.replication.Cluster.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.Annulus;
import io.annulus.api.Client;
import io.annulus.api.DrainStatus;
import io.annulus.api.DrainStatus.Phase;
import io.annulus.api.Keyspace;
import io.annulus.api.KeyspaceMode;
import io.annulus.api.StoreClosedException;
import io.annulus.api.WriteOptions;
import io.annulus.api.WriteResult;
import io.annulus.api.admin.ClusterProblem;
import io.annulus.api.admin.Problem;
import io.annulus.replication.admin.Drain;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

/** A node that is made ready to be stopped. */
final class DrainTest {

    private static final byte[] KEY = bytes("key");

    private final Cluster cluster =
            new Cluster(1, 3, Cluster.settings(KeyspaceMode.CAUSAL), ReplicationConfig.defaults());
    private final Host host = cluster.owner(KEY, 0);
    private final Annulus annulus = host.replication.annulus();
    private final Keyspace shop = host.replication.newHandle(host.keyspace(), new Client("com.acme.shop", "1.0.0", 7));
    private final List<String> told = new ArrayList<>();
    private final CompletableFuture<Boolean> released = new CompletableFuture<>();
    private final Drain.Services services = new Drain.Services() {
        @Override
        public CompletableFuture<?> withdraw() {
            told.add("withdraw");
            return released;
        }

        @Override
        public void restore() {
            told.add("restore");
        }
    };

    @Test
    void callsWorkUntilTheUsersOfTheServicesHaveLetGo() {
        host.replication.withdrawOnDrain(services);

        CompletionStage<DrainStatus> drain = annulus.drain(10_000);
        cluster.runMillis(1_000);

        assertEquals(List.of("withdraw"), told);
        assertFalse(annulus.status().serving());
        cluster.await(shop.put(KEY, bytes("last")));
        released.complete(true);
        assertEquals(new DrainStatus(Phase.DONE, 0, 0, ""), cluster.await(drain));
        cluster.failure(StoreClosedException.class, shop.get(KEY));
    }

    @Test
    void aUserThatNeverLetsGoIsReportedAndRefused() {
        host.replication.withdrawOnDrain(services);

        DrainStatus end = cluster.await(annulus.drain(2_000));

        assertEquals(new DrainStatus(Phase.DONE, 0, 0, "a bundle did not release its services in time"), end);
        cluster.failure(StoreClosedException.class, shop.get(KEY));
    }

    @Test
    void operationsInFlightEndWhileNewOnesAreRefused() {
        cluster.owner(KEY, 2).node.pause(Duration.ofMillis(500));
        CompletionStage<WriteResult> put = shop.put(KEY, bytes("a"), WriteOptions.acks(3));
        cluster.runMillis(10);
        CompletionStage<DrainStatus> drain = annulus.drain(10_000);
        cluster.runMillis(100);
        assertEquals(Phase.OPERATIONS, annulus.drainStatus().phase());
        assertEquals(1, annulus.drainStatus().operations());
        cluster.failure(StoreClosedException.class, shop.get(KEY));
        cluster.await(host.keyspace().get(KEY));

        cluster.await(put);
        DrainStatus end = cluster.await(drain);

        assertEquals(new DrainStatus(Phase.DONE, 0, 0, ""), end);
        assertFalse(annulus.status().serving());
        cluster.failure(StoreClosedException.class, host.keyspace().get(KEY));
        cluster.await(cluster.owner(KEY, 1).keyspace().put(KEY, bytes("b"), WriteOptions.acks(3)));
    }

    @Test
    void aLongStopRaisesAnAlarmOnlyIfClientsKeepCalling() {
        cluster.await(host.replication.drainToStop(10_000));
        cluster.runMillis(15_000);
        assertFalse(annulus.clusterProblems().stream().anyMatch(ClusterProblem::isAlarm));

        for (int second = 0; second < 10; second++) {
            cluster.failure(StoreClosedException.class, host.keyspace().get(KEY));
            cluster.runMillis(1_000);
        }

        assertTrue(annulus.clusterProblems().stream().anyMatch(ClusterProblem::isAlarm));
    }

    @Test
    void callsThatADrainRefusedRaiseNoAlarmOnceItIsUndone() {
        cluster.await(annulus.drain(10_000));
        for (int second = 0; second < 15; second++) {
            cluster.failure(StoreClosedException.class, host.keyspace().get(KEY));
            cluster.runMillis(1_000);
        }

        annulus.undoDrain();

        for (int step = 0; step < 60; step++) {
            cluster.runMillis(250);
            assertTrue(annulus.clusterProblems().stream()
                    .noneMatch(problem -> problem.kind().equals(ClusterProblem.CALLS)));
        }
    }

    @Test
    void aNodeThatStopsSaysSoAndOffersNoUndo() {
        cluster.await(host.replication.drainToStop(10_000));
        annulus.undoDrain();
        cluster.runMillis(10);
        assertEquals(Problem.STOPPING, annulus.diagnose().get(0).kind());
        String refusal = cluster.failure(
                        StoreClosedException.class, host.keyspace().get(KEY))
                .getMessage();
        assertTrue(refusal.startsWith("The node is stopping, or restarting"), refusal);
    }

    /** As the keyspaces of an embedded node are used. */
    @Test
    void whatIsUnderWayWithoutAClientEndsToo() {
        cluster.owner(KEY, 2).node.pause(Duration.ofMillis(500));
        CompletionStage<WriteResult> put = host.keyspace().put(KEY, bytes("a"), WriteOptions.acks(3));
        cluster.runMillis(10);
        CompletionStage<DrainStatus> drain = annulus.drain(10_000);
        cluster.runMillis(100);
        assertEquals(Phase.OPERATIONS, annulus.drainStatus().phase());
        cluster.await(put);
        assertEquals(new DrainStatus(Phase.DONE, 0, 0, ""), cluster.await(drain));
    }

    @Test
    void ownersAreBroughtWhatWasKeptForThem() {
        Host behind = cluster.owner(KEY, 2);
        cluster.world.network().isolate(behind.node);
        cluster.await(shop.put(KEY, bytes("a"), WriteOptions.acks(2).withTimeoutMillis(300)));
        cluster.runMillis(400);
        assertEquals(1, host.path().hints.status().records());
        cluster.world.network().heal();

        DrainStatus end = cluster.await(annulus.drain(10_000));

        assertEquals(new DrainStatus(Phase.DONE, 0, 0, ""), end);
        assertEquals(List.of("a"), cluster.heldValues(behind, KEY));
    }

    @Test
    void whatTakesTooLongStaysForTheNextStart() {
        Host behind = cluster.owner(KEY, 2);
        cluster.world.network().isolate(behind.node);
        cluster.await(shop.put(KEY, bytes("a"), WriteOptions.acks(2).withTimeoutMillis(300)));
        cluster.runMillis(400);

        DrainStatus end = cluster.await(annulus.drain(1_000));

        assertEquals(Phase.DONE, end.phase());
        assertEquals(1, end.hints());
        assertTrue(end.problem().startsWith("1 undelivered hints"), end.problem());
    }

    @Test
    void itIsTakenBack() {
        host.replication.withdrawOnDrain(services);
        released.complete(true);
        cluster.await(annulus.drain(1_000));
        annulus.undoDrain();
        cluster.runMillis(10);
        assertEquals(List.of("withdraw", "restore"), told);
        assertEquals(DrainStatus.NONE, annulus.drainStatus());
        assertTrue(annulus.status().serving());
        cluster.await(shop.put(KEY, bytes("a")));
        assertEquals(Phase.DONE, cluster.await(annulus.drain(1_000)).phase(), "and may be done again");
    }
}
