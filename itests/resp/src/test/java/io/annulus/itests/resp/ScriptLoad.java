package io.annulus.itests.resp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;

/** A lock and a rate limit in Lua, with the checks that they are exact. Thread-safe. */
final class ScriptLoad {
    private static final int LIMIT = 20;
    private static final String ADMIT = "local n = tonumber(redis.call('get', KEYS[1]) or 0) + 1 if n > " + LIMIT
            + " then return 0 end redis.call('set', KEYS[1], n, 'ex', 3600) return n";
    private static final String LOCK =
            "local holder = redis.call('get', KEYS[1]) if not holder then redis.call('setex', KEYS[1], 3600, ARGV[1]) end return holder or ARGV[1]";
    private static final String UNLOCK =
            "return redis.call('get', KEYS[1]) == ARGV[1] and redis.call('del', KEYS[1]) or 0";

    private record Window(Set<Long> admitted, AtomicInteger denied, AtomicInteger unknown) {}

    private final Map<String, Window> windows = new ConcurrentHashMap<>();
    private final Set<String> abandoned = ConcurrentHashMap.newKeySet();
    private final AtomicLong calls = new AtomicLong();
    private final AtomicInteger holders = new AtomicInteger();
    private final AtomicInteger grants = new AtomicInteger();

    /** Returns whether the node answered. */
    boolean call(Jedis jedis) {
        long call = calls.incrementAndGet();
        try {
            if (call % 2 == 0) {
                admit(jedis, "window" + call / (4 * LIMIT));
            } else {
                lock(jedis, "token" + call);
            }
            return true;
        } catch (JedisDataException e) {
            assertTrue(
                    e.getMessage().matches("(TRYAGAIN|UNKNOWN) (?!The command failed unexpectedly).*"), e.getMessage());
            return false;
        }
    }

    private void admit(Jedis jedis, String key) {
        Window window = windows.computeIfAbsent(
                key, any -> new Window(ConcurrentHashMap.newKeySet(), new AtomicInteger(), new AtomicInteger()));
        try {
            long place = (Long) jedis.eval(ADMIT, 1, key);
            window.denied.addAndGet(place == 0 ? 1 : 0);
            assertTrue(place == 0 || window.admitted.add(place), key + " gave out place " + place + " twice");
        } catch (JedisDataException | JedisConnectionException e) {
            window.unknown.addAndGet(e.getMessage().startsWith("TRYAGAIN") ? 0 : 1);
            throw e;
        }
    }

    /** Others release a lock whose owner has given up, in place of an expiry. */
    private void lock(Jedis jedis, String token) {
        try {
            String holder = (String) jedis.eval(LOCK, 1, "lock", token);
            if (holder.equals(token)) {
                hold(jedis, token);
                assertEquals(1L, jedis.eval(UNLOCK, 1, "lock", token));
            } else {
                jedis.eval(UNLOCK, 1, "lock", abandoned.contains(holder) ? holder : token);
            }
        } catch (JedisDataException | JedisConnectionException e) {
            abandoned.add(token);
            throw e;
        }
    }

    private void hold(Jedis jedis, String token) {
        grants.incrementAndGet();
        try {
            assertEquals(1, holders.incrementAndGet(), "holders of the lock");
            assertEquals(token, jedis.get("lock"));
        } finally {
            holders.decrementAndGet();
        }
    }

    void check(Jedis jedis) {
        windows.forEach((key, window) -> {
            int count = Integer.parseInt(Objects.requireNonNullElse(jedis.get(key), "0"));
            int unseen = count - window.admitted.size();
            assertTrue(unseen >= 0 && unseen <= window.unknown.get(), key + " is at " + count + ": " + window);
            assertTrue(count == LIMIT || window.denied.get() == 0, key + " denied at " + count);
        });
        long full = windows.values().stream()
                .filter(window -> window.denied.get() > 0)
                .count();
        assertTrue(full > 0 && grants.get() > 0);
        System.out.println(
                windows.size() + " exact windows, " + full + " of them full; " + grants + " exclusive locks");
    }
}
