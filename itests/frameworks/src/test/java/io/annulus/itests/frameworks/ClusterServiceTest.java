package io.annulus.itests.frameworks;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.lock.Leadership;
import io.annulus.api.lock.Locks;
import io.annulus.camel.AnnulusClusterService;
import io.annulus.rig.process.Await;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.camel.CamelContext;
import org.apache.camel.Processor;
import org.apache.camel.component.timer.TimerEndpoint;
import org.apache.camel.impl.cluster.ClusteredRoutePolicy;
import org.apache.camel.spi.RouteController;
import org.apache.camel.support.DefaultConsumer;
import org.apache.camel.support.DefaultExchange;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class ClusterServiceTest extends OnThreeNodes {
    private final AnnulusClusterService first = new AnnulusClusterService(keyspace(1), "one", LEASE);
    private final AnnulusClusterService second = new AnnulusClusterService(keyspace(2), "two", LEASE);

    @Test
    void masterRouteMovesWithAHigherToken() throws Exception {
        CompletableFuture<Long> before = new CompletableFuture<>();
        CompletableFuture<Long> after = new CompletableFuture<>();
        CamelContext leader = master(first, before);
        cluster.advance(LEASE);
        CamelContext follower = master(second, after);
        cluster.advance(LEASE);
        long token = before.get();
        assertThrows(IllegalStateException.class, () -> second.fence("job").process(new DefaultExchange(follower)));
        leader.stop();
        cluster.advance(Duration.ofSeconds(1));
        assertTrue(second.isLeader("job"));
        assertTrue(after.get() > token);
    }

    @Test
    void policyStopsTheRouteOfAnIsolatedLeader() throws Exception {
        RouteController one = withPolicy(first);
        cluster.advance(LEASE);
        RouteController two = withPolicy(second);
        cluster.advance(LEASE);
        assertTrue(one.getRouteStatus("job").isStarted());
        assertFalse(two.getRouteStatus("job").isStarted());
        cluster.isolate(1);
        cluster.advance(LEASE.multipliedBy(2));
        assertFalse(one.getRouteStatus("job").isStarted());
        assertTrue(two.getRouteStatus("job").isStarted());
    }

    @Test
    void consumerThatCamelStartsAfterTheLossIsStopped() throws Exception {
        CountDownLatch lost = new CountDownLatch(1);
        CountDownLatch stopped = new CountDownLatch(1);
        camel(
                routes -> {
                    routes.getContext()
                            .addEndpoint(
                                    "timer:late",
                                    new TimerEndpoint(
                                            "timer:late", routes.getContext().getComponent("timer"), "late") {
                                        @Override
                                        public org.apache.camel.Consumer createConsumer(Processor processor)
                                                throws InterruptedException {
                                            lost.await();
                                            return new DefaultConsumer(this, processor) {
                                                @Override
                                                protected void doStop() {
                                                    stopped.countDown();
                                                }
                                            };
                                        }
                                    });
                    routes.from("master:job:timer:late").stop();
                },
                first);
        cluster.advance(LEASE);
        cluster.isolate(1);
        cluster.advance(LEASE);
        lost.countDown();
        assertTrue(stopped.await(1, TimeUnit.MINUTES));
    }

    /** The kit's keyspace outlives a restart of its node, as a Blueprint proxy does. */
    @Test
    void followerRejoinsAfterItsKeyspaceWasReopened() throws Exception {
        Leadership leader = new Locks(keyspace(1), "one", LEASE).elect("job", any -> {});
        cluster.advance(LEASE);
        withPolicy(second);
        cluster.crash(2);
        cluster.restart(2);
        cluster.awaitAllUp();
        leader.close();
        Await.until("the follower leads", () -> {
            cluster.advance(Duration.ofMillis(100));
            return second.isLeader("job");
        });
    }

    private CamelContext master(AnnulusClusterService service, CompletableFuture<Long> token) throws Exception {
        return camel(
                routes -> routes.from("master:job:timer:job?delay=0")
                        .process(service.fence("job"))
                        .process(exchange -> token.complete(
                                exchange.getMessage().getHeader(AnnulusClusterService.TOKEN, Long.class))),
                service);
    }

    private RouteController withPolicy(AnnulusClusterService service) throws Exception {
        return camel(
                        routes -> routes.from("direct:job")
                                .routeId("job")
                                .routePolicy(ClusteredRoutePolicy.forNamespace("job"))
                                .stop(),
                        service)
                .getRouteController();
    }
}
