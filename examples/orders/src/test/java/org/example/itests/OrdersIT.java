package org.example.itests;

import static io.annulus.exam.AnnulusOptions.annulus;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertNotEquals;
import static org.ops4j.pax.exam.CoreOptions.options;
import static org.ops4j.pax.exam.CoreOptions.systemProperty;
import static org.ops4j.pax.exam.CoreOptions.vmOptions;

import io.annulus.exam.Peer;
import io.annulus.exam.Peers;
import java.nio.file.Path;
import java.util.List;
import javax.inject.Inject;
import org.example.itests.Balancer.Node;
import org.junit.Before;
import org.junit.Test;
import org.junit.runner.RunWith;
import org.ops4j.pax.exam.Configuration;
import org.ops4j.pax.exam.Option;
import org.ops4j.pax.exam.junit.PaxExam;
import org.ops4j.pax.exam.spi.reactors.ExamReactorStrategy;
import org.ops4j.pax.exam.spi.reactors.PerClass;

/** The tests share three Karafs. They use console commands, because an injected service would not outlive an update of its bundle. */
@RunWith(PaxExam.class)
@ExamReactorStrategy(PerClass.class)
public class OrdersIT {

    private static final int STOCK = 1_000_000;

    @Inject
    private Peers peers;

    private List<Node> nodes;
    private Balancer balancer;

    @Configuration
    public static Option[] threeKarafs() {
        return options(
                annulus().withProjectBundle().withPeers(2),
                systemProperty("orders.v2").value(Path.of("target/v2/orders-1.0-v2.jar").toUri().toString()),
                vmOptions("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
    }

    @Before
    public void balanceOverAllNodes() {
        nodes = List.of(new Node(peers::runHere), new Node(peers.peer(1)::run), new Node(peers.peer(2)::run));
        balancer = new Balancer(nodes);
    }

    @Test
    public void anyNodeContinuesAnOrder() throws InterruptedException {
        nodes.get(0).run("orders:restock cake 3");
        String token = nodes.get(1).run("orders:login eve");
        nodes.get(2).run("orders:add " + token + " cake 5");

        for (Node node : nodes) {
            assertEquals("{cake=3}", node.run("orders:place " + token + " birthday"));
        }
        awaitSettled("cake", 0);
    }

    @Test
    public void ordersAndTheSingletonOutliveItsNode() throws InterruptedException {
        balancer.run("orders:restock rice " + STOCK);
        Peer settler = peers.running("jobs", "settler");
        Node node = nodes.get(settler.name().equals(peers.peer(1).name()) ? 1 : 2);

        Customers customers = new Customers(balancer, "rice");
        try (customers) {
            customers.awaitMore(30);
            balancer.withdraw(node);
            settler.kill();
            try {
                customers.awaitMore(30);
                customers.stop();
                awaitSettled("rice", STOCK - 2 * customers.placed());
                assertNotEquals(settler.name(), peers.running("jobs", "settler").name());
            } finally {
                settler.restart();
            }
        }

        assertEquals(balancer.run("orders:stock rice"), node.run("orders:stock rice"));
        System.out.println(customers.placed() + " orders around the kill, and none failed");
    }

    @Test
    public void version2IsDeployedNodeByNodeUnderLoad() throws InterruptedException {
        balancer.run("orders:restock tea " + STOCK);
        String oldSession = balancer.run("orders:login fay");

        Customers customers = new Customers(balancer, "tea");
        try (customers) {
            customers.awaitMore(50);
            for (Node node : nodes) {
                assertEquals("Session[customer=fay]", node.run("orders:session " + oldSession));
                balancer.withdraw(node);

                node.run("bundle:update orders " + System.getProperty("orders.v2"));

                assertEquals("Session[customer=fay, visit=0]", node.run("orders:session " + oldSession));
                assertEquals("", node.run("bundle:diag"));
                node.run("kv:status --check");
                balancer.admit(node);
                customers.awaitMore(50);
            }
            customers.stop();
        }

        awaitSettled("tea", STOCK - 2 * customers.placed());
        assertEquals("Session[customer=gus, visit=1]", balancer.run("orders:session " + balancer.run("orders:login gus")));
        System.out.println(customers.placed() + " orders around the deployment, and none failed");
    }

    /** Only the singleton settles orders, so this also shows that it runs. */
    private void awaitSettled(String item, long left) throws InterruptedException {
        String stock = "orders:stock " + item;
        for (int polls = 0; polls < 200 && !balancer.run(stock).endsWith(" 0 unsettled"); polls++) {
            Thread.sleep(200);
        }
        assertEquals(left + " left, 0 unsettled", balancer.run(stock));
    }
}
