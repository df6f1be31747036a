package io.annulus.jcache;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.reflect.Constructor;
import java.util.UUID;
import javax.cache.Cache;
import javax.cache.configuration.MutableConfiguration;
import org.hibernate.cache.spi.support.AbstractReadWriteAccess.Item;
import org.hibernate.cache.spi.support.AbstractReadWriteAccess.Lockable;
import org.hibernate.cache.spi.support.AbstractReadWriteAccess.SoftLockImpl;
import org.hibernate.cache.spi.support.SimpleTimestamper;
import org.junit.jupiter.api.Test;

/** The gets and puts of Hibernate's read-write strategy, interleaved on two nodes. */
class HibernatePutsTest {
    private final CacheRing ring = new CacheRing(1);
    private final Cache<String, Lockable> one = ring.cache(0, new MutableConfiguration<>());
    private final Cache<String, Lockable> other = ring.cache(1, new MutableConfiguration<>());

    @Test
    void aLoadDoesNotOverwriteAnUpdateThatOvertookIt() throws Exception {
        one.get("k");
        other.get("k");
        other.put("k", lock(1));
        other.get("k");
        other.put("k", item("new"));

        one.put("k", item("old"));

        assertEquals("new", one.get("k").getValue());
    }

    @Test
    void twoLocksAtOnceBecomeOneThatBothCanUnlock() throws Exception {
        SoftLockImpl first = lock(1);
        SoftLockImpl second = lock(2);
        one.get("k");
        other.get("k");

        one.put("k", first);
        other.put("k", second);

        SoftLockImpl stored = (SoftLockImpl) one.get("k");
        assertTrue(stored.wasLockedConcurrently() && stored.isUnlockable(first) && stored.isUnlockable(second));
    }

    @Test
    void onlyALoadThatBeganAfterAnUnlockReplacesTheLock() throws Exception {
        Item early = item("old");
        SoftLockImpl lock = lock(1);
        lock.unlock(ticks());
        other.get("k");
        other.put("k", lock);

        one.get("k");
        one.put("k", early);
        assertNull(one.get("k").getValue());

        ring.host.pass(2);
        one.put("k", item("new"));
        assertEquals("new", other.get("k").getValue());
    }

    private SoftLockImpl lock(long id) throws ReflectiveOperationException {
        return item("any").lock(ticks() + SimpleTimestamper.timeOut(), new UUID(0, id), id);
    }

    private Item item(String value) throws ReflectiveOperationException {
        Constructor<Item> constructor = Item.class.getDeclaredConstructor(Object.class, Object.class, long.class);
        constructor.setAccessible(true);
        return constructor.newInstance(value, null, ticks());
    }

    private long ticks() {
        return ring.host.millis() * SimpleTimestamper.ONE_MS;
    }
}
