package io.annulus.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.annulus.api.map.Codec;
import java.time.Instant;
import java.util.Set;
import org.junit.jupiter.api.Test;

class JsonValuesTest {
    static final class Account {
        public String owner = "ada";
        private int balance;
    }

    record Order(Instant placed, Set<String> items, Account account) {}

    @Test
    void aValueThatWouldLoseAFieldIsRefused() {
        Codec<Order> codec = new JsonValues().codec(Order.class);
        Order order = new Order(Instant.EPOCH, Set.of("tea", "jam", "salt"), new Account());
        assertEquals(order.items(), codec.decode(codec.encode(order)).items());

        order.account().balance = 7;

        assertThrows(IllegalArgumentException.class, () -> codec.encode(order));
    }
}
