package org.example.orders;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * The stock of one item. There are no transactions across keys, so the value that loses the units also records which order took them.
 *
 * @param taken the units that each unsettled order has got
 * @param settlements how often orders were removed from {@code taken}
 */
record Stock(long left, Map<String, Long> taken, long settlements) {

    static final Stock NONE = new Stock(0, Map.of(), 0);

    Stock plus(long quantity) {
        return new Stock(Math.addExact(left, quantity), taken, settlements);
    }

    /** Gives an order what is left of its quantity, once. It does nothing after a later settlement, which may have removed this order. */
    Stock take(String orderId, long quantity, long settlementsSeen) {
        if (taken.containsKey(orderId) || settlements != settlementsSeen) {
            return this;
        }
        long units = Math.min(quantity, left);
        Map<String, Long> more = new HashMap<>(taken);
        more.put(orderId, units);
        return new Stock(left - units, more, settlements);
    }

    Stock settle(Set<String> finishedOrders) {
        Map<String, Long> rest = new HashMap<>(taken);
        rest.keySet().removeAll(finishedOrders);
        return new Stock(left, rest, settlements + 1);
    }
}
