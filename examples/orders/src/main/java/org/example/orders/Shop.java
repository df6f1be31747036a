package org.example.orders;

import io.annulus.api.map.Maps;
import java.util.Map;
import java.util.TreeMap;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** The order service. Each public method is a console command, and any node can serve any call. */
@Component(
        service = Shop.class,
        immediate = true,
        property = {
            "osgi.command.scope=orders",
            "osgi.command.function=login",
            "osgi.command.function=session",
            "osgi.command.function=add",
            "osgi.command.function=place",
            "osgi.command.function=restock",
            "osgi.command.function=stock"
        })
public final class Shop {

    private final Sessions sessions;
    private final Map<String, Cart> carts;
    private final Orders orders;

    @Activate
    public Shop(@Reference Maps maps) {
        sessions = new Sessions(maps);
        carts = maps.available("carts", String.class, Cart.class);
        orders = new Orders(maps);
    }

    /** Returns the token of a new session. */
    public String login(String customer) {
        return sessions.open(customer);
    }

    public String session(String token) {
        return sessions.get(token).toString();
    }

    /** Of two concurrent changes to one customer's cart, the later one wins. */
    public void add(String token, String item, long quantity) {
        String customer = sessions.get(token).customer();
        carts.put(customer, carts.getOrDefault(customer, Cart.EMPTY).plus(item, positive(quantity)));
    }

    /** Orders the cart, and returns the units that were in stock. After a failure, repeat it with the same id on any node. */
    public String place(String token, String orderId) {
        String customer = sessions.get(token).customer();
        Orders.Order order = orders.begin(orderId, customer, () -> cartOf(customer));
        if (!order.customer().equals(customer)) {
            throw new IllegalArgumentException("The order " + orderId + " is another customer's. Use a new id.");
        }
        if (!order.isFinished()) {
            carts.remove(customer);
            order = orders.finish(orderId);
        }
        return new TreeMap<>(order.delivered()).toString();
    }

    public void restock(String item, long quantity) {
        orders.restock(item, positive(quantity));
    }

    public String stock(String item) {
        Stock stock = orders.stock(item);
        return stock.left() + " left, " + stock.taken().size() + " unsettled";
    }

    private Cart cartOf(String customer) {
        Cart cart = carts.get(customer);
        if (cart == null) {
            throw new IllegalStateException("The cart of " + customer + " is empty, so nothing was ordered.");
        }
        return cart;
    }

    private static long positive(long quantity) {
        if (quantity < 1) {
            throw new IllegalArgumentException("The quantity is " + quantity + ", but must be at least 1.");
        }
        return quantity;
    }
}
