package org.example.orders;

import io.annulus.api.map.Maps;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.Supplier;

/** Orders and stock. Every step of an order can be repeated, so any node can finish what another has begun. */
final class Orders {

    /** {@code delivered} is empty until the order is finished. */
    record Order(String customer, Cart cart, Map<String, Long> delivered) {
        boolean isFinished() {
            return !delivered.isEmpty();
        }
    }

    private final ConcurrentMap<String, Order> orders;
    private final ConcurrentMap<String, Stock> stock;

    Orders(Maps maps) {
        orders = maps.consistent("orders", String.class, Order.class);
        stock = maps.consistent("stock", String.class, Stock.class);
    }

    Stock stock(String item) {
        return stock.getOrDefault(item, Stock.NONE);
    }

    void restock(String item, long quantity) {
        stock.merge(item, Stock.NONE.plus(quantity), (old, added) -> old.plus(quantity));
    }

    /** The first attempt with an id fixes what is ordered. */
    Order begin(String id, String customer, Supplier<Cart> cart) {
        return orders.computeIfAbsent(id, absent -> new Order(customer, cart.get(), Map.of()));
    }

    Order finish(String id) {
        Order order = orders.get(id);
        if (order.isFinished()) {
            return order;
        }
        Map<String, Long> delivered = new TreeMap<>();
        order.cart().items().forEach((item, quantity) -> delivered.put(item, take(id, item, quantity)));
        Order finished = new Order(order.customer(), order.cart(), delivered);
        orders.put(id, finished); // All attempts write the same.
        return finished;
    }

    private long take(String id, String item, long quantity) {
        while (true) {
            // Only finished orders are settled. So if the order is unfinished after this read, no settlement so far has removed it.
            long settlements = stock(item).settlements();
            Order order = orders.get(id);
            if (order.isFinished()) {
                return order.delivered().get(item);
            }
            Stock now = stock.compute(
                    item, (key, old) -> (old == null ? Stock.NONE : old).take(id, quantity, settlements));
            if (now.taken().containsKey(id)) {
                return now.taken().get(id);
            }
        }
    }

    /** Finishes the orders that have taken stock, and removes them from it so that its values stay small. */
    void settle() {
        stock.forEach((item, seen) -> {
            Set<String> ids = seen.taken().keySet();
            if (!ids.isEmpty()) {
                ids.forEach(this::finish);
                stock.computeIfPresent(item, (key, now) -> now.settle(ids));
            }
        });
    }
}
