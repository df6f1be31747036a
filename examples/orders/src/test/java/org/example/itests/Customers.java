package org.example.itests;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/** Four customers who order one item without a pause. They send each order twice, and any failed request fails the test. */
final class Customers implements AutoCloseable {

    private final Balancer balancer;
    private final String item;
    private final AtomicInteger placed = new AtomicInteger();
    private final List<CompletableFuture<Void>> threads;
    private volatile boolean stopped;

    Customers(Balancer balancer, String item) {
        this.balancer = balancer;
        this.item = item;
        threads = Stream.of("ada", "bob", "cy", "di")
                .map(name -> CompletableFuture.runAsync(() -> shop(name), task -> new Thread(task, name).start()))
                .toList();
    }

    private void shop(String name) {
        for (int number = 1; !stopped; number++) {
            String token = balancer.run("orders:login " + name);
            balancer.run("orders:add " + token + " " + item + " 2");
            String place = "orders:place " + token + " " + item + "-" + name + "-" + number;
            assertEquals(place, "{" + item + "=2}", balancer.run(place));
            assertEquals(place, "{" + item + "=2}", balancer.run(place));
            placed.incrementAndGet();
        }
    }

    int placed() {
        return placed.get();
    }

    void awaitMore(int orders) throws InterruptedException {
        int goal = placed() + orders;
        for (int polls = 0; placed() < goal; polls++) {
            threads.forEach(thread -> thread.getNow(null)); // Throws the failure of a customer.
            assertTrue("Only " + placed() + " of " + goal + " orders were placed in a minute.", polls < 600);
            Thread.sleep(100);
        }
    }

    /** Waits for the orders in flight. */
    void stop() {
        stopped = true;
        CompletableFuture.allOf(threads.toArray(CompletableFuture<?>[]::new)).join();
    }

    @Override
    public void close() {
        stopped = true;
    }
}
