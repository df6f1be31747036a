package io.annulus.spring;

import java.time.Duration;
import java.util.Map;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.context.properties.bind.handler.NoUnboundElementsBindHandler;
import org.springframework.boot.context.properties.source.UnboundElementsSourceFilter;
import org.springframework.core.env.Environment;

/** The properties under {@code annulus.spring}. {@code src/main/metadata/starter.json} describes them. */
record StarterProperties(
        @DefaultValue("60s") Duration startTimeout,
        @DefaultValue("10s") Duration leaseTime,
        @DefaultValue("1h") Duration cacheTtl,
        @DefaultValue Map<String, Duration> cacheTtls,
        @DefaultValue Map<String, MapProperties> maps) {

    record MapProperties(
            @DefaultValue("java.lang.String") String keyType,
            @DefaultValue("java.lang.String") String valueType,
            @DefaultValue(Keyspaces.SPRING) String keyspace) {}

    StarterProperties {
        if (startTimeout.toSeconds() < 1 || startTimeout.compareTo(Duration.ofDays(1)) > 0) {
            throw new IllegalArgumentException(
                    "annulus.spring.start-timeout = " + startTimeout + " is out of range. Use 1s to 1d.");
        }
        checkTtl("cache-ttl", cacheTtl);
        cacheTtls.forEach((cache, ttl) -> checkTtl("cache-ttls." + cache, ttl));
    }

    static StarterProperties of(Environment environment) {
        return Binder.get(environment)
                .bindOrCreate(
                        "annulus.spring",
                        Bindable.of(StarterProperties.class),
                        new NoUnboundElementsBindHandler(BindHandler.DEFAULT, new UnboundElementsSourceFilter()));
    }

    private static void checkTtl(String key, Duration ttl) {
        if (!ttl.isZero() && ttl.toMillis() < 1) {
            throw new IllegalArgumentException(
                    "annulus.spring." + key + " = " + ttl + " is out of range. Use at least 1ms, or 0 for no expiry.");
        }
    }
}
