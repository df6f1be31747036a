package io.annulus.jcache;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.Serializable;
import java.math.BigDecimal;
import java.net.URI;
import java.sql.Timestamp;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.util.Date;
import java.util.EnumSet;
import java.util.HexFormat;
import java.util.LinkedList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.IntStream;
import javax.cache.Cache;
import javax.cache.CacheException;
import org.hibernate.cache.internal.CacheKeyImplementation;
import org.hibernate.cache.internal.NaturalIdCacheKey;
import org.junit.jupiter.api.Test;
import org.springframework.cache.interceptor.SimpleKey;

/** Equal keys find one entry, and unequal keys do not. */
class KeysTest {
    private final CacheRing ring = new CacheRing(1);

    record Pair(Object first, Object second) implements Serializable {}

    record Checksum(int hash) implements Serializable {}

    record Coded(DayOfWeek day, int code) implements Serializable {
        @Override
        public boolean equals(Object other) {
            return other instanceof Coded coded && day == coded.day && code == coded.code;
        }

        @Override
        public int hashCode() {
            return code;
        }
    }

    record Login(String name, String label) implements Serializable {
        @Override
        public boolean equals(Object other) {
            return other instanceof Login login && name.equalsIgnoreCase(login.name);
        }

        @Override
        public int hashCode() {
            return name.length();
        }
    }

    /** Its hash code stands for that of some JVM. */
    static class Shift implements Serializable {
        private static final long serialVersionUID = 1;
        private final DayOfWeek day;
        private final int hash;
        private final boolean comparesHash;
        private transient int tenant;

        Shift(DayOfWeek day, int hash, boolean comparesHash) {
            this.day = day;
            this.hash = hash;
            this.comparesHash = comparesHash;
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Shift shift
                    && day == shift.day
                    && tenant == shift.tenant
                    && (!comparesHash || hash == shift.hash);
        }

        @Override
        public int hashCode() {
            return hash;
        }
    }

    static final class Friday extends Shift {
        private static final long serialVersionUID = 1;

        Friday() {
            super(DayOfWeek.FRIDAY, 2, false);
        }
    }

    @Test
    void eachGroupOfEqualKeysHasAnEntryOfItsOwn() {
        List<List<Object>> groups = groups();
        Cache<Object, Object> one = ring.cache(0);
        Cache<Object, Object> other = ring.cache(1);
        IntStream.range(0, groups.size()).forEach(i -> one.put(groups.get(i).get(0), i));

        IntStream.range(0, groups.size())
                .forEach(i -> groups.get(i).forEach(key -> assertEquals(i, other.get(key), key.toString())));
        other.forEach(
                entry -> assertEquals(groups.get((Integer) entry.getValue()).get(0), entry.getKey()));
    }

    @Test
    void digestsAreStoredAndStayAsTheyAre() {
        assertEquals(
                "479dfb4d71eba7c5556114f9142feb2182d5a347469103e305dc44eea6ce481a",
                HexFormat.of().formatHex(CanonicalForm.digestOf(groups())));
    }

    @Test
    void aKeyThatMightMissItsEntryIsRefusedWithTheReason() {
        Shift ofTenant = new Shift(DayOfWeek.MONDAY, 1, false);
        ofTenant.tenant = 7;
        Object[] cycle = new Object[1];
        cycle[0] = cycle;

        Map.of(
                        "not serialized",
                        ofTenant,
                        "differs between JVMs",
                        new Shift(DayOfWeek.MONDAY, 1, true),
                        "compares a hash code",
                        new Coded(DayOfWeek.MONDAY, Objects.hash(DayOfWeek.MONDAY)),
                        "refers to itself",
                        cycle)
                .forEach((reason, key) -> {
                    String message = assertThrows(
                                    CacheException.class, () -> ring.cache(0).put(new Pair(key, 1), 1))
                            .getMessage();
                    assertTrue(message.contains(reason), message);
                });
    }

    private static List<List<Object>> groups() {
        LocalDate day = LocalDate.of(2026, 1, 1);
        LocalDate same = LocalDate.parse("2026-01-01");
        Object[] id = {DayOfWeek.MONDAY, 1L};
        return List.of(
                List.of(new Pair(day, day), new Pair(day, same)),
                List.of(new Pair(day, day.plusDays(1))),
                List.of(new SimpleKey(day, day), new SimpleKey(day, same)),
                List.of(new SimpleKey((Object[]) new String[] {"a", "b"}), new SimpleKey("a", "b")),
                List.of(
                        new SimpleKey(new int[] {1}, Locale.UK),
                        new SimpleKey(new int[] {1}, Locale.forLanguageTag("en-GB"))),
                List.of(new SimpleKey(new int[] {2}, Locale.UK)),
                List.of(new Pair(List.of(1, 2), 0), new Pair(new LinkedList<>(List.of(1, 2)), 0)),
                List.of(new Pair(List.of(2, 1), 0)),
                List.of(new Pair(List.of(1L, 2L), 0)),
                List.of(new Pair(EnumSet.allOf(DayOfWeek.class), 0), new Pair(Set.of(DayOfWeek.values()), 0)),
                List.of(Map.of("a", 1, "b", 2), new TreeMap<>(Map.of("a", 1, "b", 2)).descendingMap()),
                List.of(Map.of("a", 2, "b", 1)),
                List.of(new Date(5), new java.sql.Date(5), new Timestamp(5)),
                List.of(URI.create("app://HOST/A"), URI.create("APP://host/A")),
                List.of(URI.create("app://host/a")),
                List.of(new Pair(new BigDecimal("1.0"), new UUID(1, 2))),
                List.of(new Pair(new BigDecimal("1.00"), new UUID(1, 2))),
                List.of(new Checksum(1)),
                List.of(new Checksum(2)),
                List.of(new Login("Ann", "at work"), new Login("ANN", "at home")),
                List.of(new Login("Bob", "at work")),
                List.of(new Shift(DayOfWeek.MONDAY, 1, false), new Shift(DayOfWeek.MONDAY, 2, false)),
                List.of(new Shift(DayOfWeek.FRIDAY, 1, false), new Friday()),
                List.of(
                        new CacheKeyImplementation(id, "Item", null, 1),
                        new CacheKeyImplementation(id, "Item", null, 2)),
                List.of(new CacheKeyImplementation(id, "Item", "tenant", 1)),
                List.of(new NaturalIdCacheKey(id, "Item", null, 1), new NaturalIdCacheKey(id, "Item", null, 2)));
    }
}
