package io.annulus.maps.codec;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.map.Codec;
import java.math.BigDecimal;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Date;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** The texts in this class are a stored format. */
class DefaultCodecsTest {
    record Line(String article, int count) {}

    record Order(UUID id, List<Line> lines, Optional<String> note, BigDecimal total, Instant placed) {
        boolean isEmpty() {
            return lines.isEmpty();
        }
    }

    record Id(String value) {}

    record Loose(Object any) {}

    record Tags(Set<String> tags) {}

    static class Base {
        private long version = 7;
    }

    /** It has no getter, no {@code equals} and no constructor without parameters. */
    static class Cart extends Base {
        private final String owner;
        private final List<String> items = new ArrayList<>();
        private transient int cached = 5;

        Cart(String owner) {
            this.owner = owner;
        }
    }

    static final class GiftCart extends Cart {
        GiftCart() {
            super("ada");
        }
    }

    static final class Shelf {
        private final HashSet<Cart> carts = new HashSet<>();
    }

    static final class Labelled extends ArrayList<String> {
        private static final long serialVersionUID = 1L;
        private String label = "";
    }

    static final class Loop {
        private Loop next = this;
    }

    private final DefaultCodecs codecs = new DefaultCodecs();

    @Test
    void simpleTypesAreText() {
        assertStored("tea", String.class, "tea");
        assertStored("12", Long.class, 12L);
        assertStored("true", Boolean.class, true);
        assertStored("1.50", BigDecimal.class, new BigDecimal("1.50"));
        assertStored("x", Character.class, 'x');
        assertStored("MONDAY", DayOfWeek.class, DayOfWeek.MONDAY);
        assertStored("2027-01-08", LocalDate.class, LocalDate.of(2027, 1, 8));
        assertStored("PT1H", Duration.class, Duration.ofHours(1));
        assertStored("1970-01-01T00:00:00.000000001Z", Instant.class, Instant.ofEpochSecond(0, 1));
        String zoned = "2027-01-08T10:00:00+01:00[Europe/Berlin]";
        assertStored(zoned, ZonedDateTime.class, ZonedDateTime.parse(zoned));
    }

    @Test
    void aRecordIsTheJsonOfItsComponents() {
        assertStored(
                "{\"id\":\"00000000-0000-0001-0000-000000000002\",\"lines\":[{\"article\":\"tea\",\"count\":2}],\"note\":null,\"total\":3.10,\"placed\":\"1970-01-01T00:00:00Z\"}",
                Order.class,
                new Order(
                        new UUID(1, 2),
                        List.of(new Line("tea", 2)),
                        Optional.empty(),
                        new BigDecimal("3.10"),
                        Instant.EPOCH));
        assertStored("{\"value\":\"a\"}", Id.class, new Id("a"));
    }

    @Test
    void aPlainClassKeepsItsPrivateAndInheritedFields() {
        Cart cart = new Cart("ada");
        cart.items.add("tea");
        Codec<Cart> codec = codecs.ofValues(Cart.class);

        byte[] bytes = codec.encode(cart);

        assertEquals("{\"version\":7,\"owner\":\"ada\",\"items\":[\"tea\"]}", new String(bytes, UTF_8));
        assertEquals(List.of("tea"), codec.decode(bytes).items);
        assertEquals(0, codec.decode(bytes).cached);
    }

    @Test
    void setsMayComeBackInAnotherOrder() {
        Shelf shelf = new Shelf();
        "abcdefghij".chars().forEach(letter -> shelf.carts.add(new Cart("owner " + letter)));
        Codec<Shelf> codec = codecs.ofValues(Shelf.class);

        assertEquals(10, codec.decode(codec.encode(shelf)).carts.size());
    }

    @Test
    void anotherVersionOfAClassIsRead() {
        assertEquals(
                new Line("tea", 0),
                codecs.ofValues(Line.class).decode("{\"article\":\"tea\",\"colour\":1}".getBytes(UTF_8)));
    }

    @Test
    void whatWouldChangeIsRefusedWithTheField() {
        assertRefused(
                "value.any is a java.lang.Long, and would become a java.lang.Integer", Loose.class, new Loose(5L));
        assertRefused("value.any is a " + Line.class.getName(), Loose.class, new Loose(new Line("tea", 1)));
        assertRefused("value.any would have other keys", Loose.class, new Loose(Map.of(1, "a")));
        assertRefused("value.any is a java.util.Date", Loose.class, new Loose(new Date(0)));
        assertRefused("value is a " + GiftCart.class.getName(), Cart.class, new GiftCart());
        assertRefused("fields of its own", Labelled.class, new Labelled());
        assertRefused("self-reference", Loop.class, new Loop());
        assertRefused("would not be read back", Runnable.class, () -> {});
    }

    @Test
    void anErrorDoesNotQuoteAValue() {
        String message = assertThrows(
                        IllegalArgumentException.class,
                        () -> codecs.ofValues(Loose.class).encode(new Loose(new Id("secret"))))
                .getMessage();

        assertFalse(message.contains("secret"), message);
    }

    @Test
    void aKeyDoesNotDependOnAnyOrder() {
        assertEquals(
                "{\"any\":{\"a\":1,\"b\":2}}",
                new String(codecs.ofKeys(Loose.class).encode(new Loose(Map.of("b", 2, "a", 1))), UTF_8));
        assertEquals(
                "{\"items\":[],\"owner\":\"ada\",\"version\":7}",
                new String(codecs.ofKeys(Cart.class).encode(new Cart("ada")), UTF_8));
        assertEquals("{\"a\":2,\"z\":1}", new String(codecs.ofKeys(Pair.class).encode(new Pair(1, 2)), UTF_8));
        assertThrows(
                IllegalArgumentException.class, () -> codecs.ofKeys(Tags.class).encode(new Tags(Set.of("a", "b"))));
    }

    record Pair(int z, int a) {}

    @Test
    void theEmptyStringIsAKey() {
        Codec<String> keys = codecs.ofKeys(String.class);

        assertArrayEquals(new byte[] {-1}, keys.encode(""));
        assertEquals("", keys.decode(keys.encode("")));
    }

    @Test
    void aPrimitiveTypeIsRefusedWithItsWrapper() {
        assertThrows(IllegalArgumentException.class, () -> codecs.ofValues(long.class));
    }

    private <T> void assertStored(String text, Class<T> type, T value) {
        assertEquals(text, new String(codecs.ofValues(type).encode(value), UTF_8));
        assertEquals(value, codecs.ofValues(type).decode(text.getBytes(UTF_8)));
    }

    private <T> void assertRefused(String reason, Class<T> type, T value) {
        String message = assertThrows(
                        IllegalArgumentException.class,
                        () -> codecs.ofValues(type).encode(value))
                .getMessage();
        assertTrue(message.contains(reason), message);
    }
}
