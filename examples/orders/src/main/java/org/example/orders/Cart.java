package org.example.orders;

import java.util.Map;
import java.util.TreeMap;

/** The quantity of each item. */
record Cart(Map<String, Long> items) {

    static final Cart EMPTY = new Cart(Map.of());

    Cart plus(String item, long quantity) {
        Map<String, Long> more = new TreeMap<>(items);
        more.merge(item, quantity, Math::addExact);
        return new Cart(more);
    }
}
