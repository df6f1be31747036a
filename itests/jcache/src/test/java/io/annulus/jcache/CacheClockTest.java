package io.annulus.jcache;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import javax.cache.Cache;
import javax.cache.configuration.MutableConfiguration;
import javax.cache.expiry.CreatedExpiryPolicy;
import javax.cache.expiry.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CacheClockTest {

    @ParameterizedTest
    @ValueSource(longs = {10, 3_600})
    void anEntryEndsAtTheGreatestTtlOfItsKeyspace(long policySeconds) {
        CacheRing ring = new CacheRing(1);
        Cache<String, String> cache = ring.cache(
                0,
                new MutableConfiguration<String, String>()
                        .setExpiryPolicyFactory(
                                CreatedExpiryPolicy.factoryOf(new Duration(TimeUnit.SECONDS, policySeconds))));
        cache.put("a", "0");
        ring.emptyAndChange("maxTtlMillis", "10000");
        // The lease ends, so the pause after the truncation comes before the put.
        ring.host.pass(1_000);

        cache.put("a", "1");

        ring.host.pass(9_000);
        assertEquals("1", cache.get("a"));
        ring.host.pass(2_000);
        assertNull(cache.get("a"));
    }

    @ParameterizedTest
    @ValueSource(longs = {-3_600_000, 3_600_000})
    void aWrongHostClockNeitherShortensNorExtendsAnEntry(long wrongMillis) {
        CacheRing ring = new CacheRing(1);
        MutableConfiguration<String, String> brief = new MutableConfiguration<String, String>()
                .setExpiryPolicyFactory(CreatedExpiryPolicy.factoryOf(new Duration(TimeUnit.SECONDS, 5)));
        Cache<String, String> early = ring.cache(0, brief);
        early.put("a", "1");

        ring.host.setClockWrongBy(wrongMillis);
        Cache<String, String> late = ring.cache(1, brief);
        late.put("b", "2");
        assertEquals("1", late.get("a"));
        assertEquals("1", early.get("a"));

        ring.host.setClockWrongBy(0);
        assertEquals("2", early.get("b"));
        ring.host.pass(5_000);
        assertEquals(Map.of(), late.getAll(Set.of("a", "b")));
    }
}
