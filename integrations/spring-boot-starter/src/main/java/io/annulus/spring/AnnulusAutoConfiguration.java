package io.annulus.spring;

import io.annulus.api.DiscardListener;
import io.annulus.api.lock.FencedLock;
import io.annulus.api.lock.Leadership;
import io.annulus.api.lock.Locks;
import io.annulus.api.map.Maps;
import io.annulus.api.type.MergeFunction;
import io.annulus.embedded.AnnulusConfig;
import io.annulus.embedded.AnnulusConfigBuilder;
import io.annulus.embedded.AnnulusNode;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.UUID;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.BeanFactoryInitializer;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.cache.autoconfigure.CacheManagerCustomizer;
import org.springframework.boot.cache.autoconfigure.CacheManagerCustomizers;
import org.springframework.boot.cache.metrics.CacheMeterBinderProvider;
import org.springframework.cache.CacheManager;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;
import org.springframework.integration.support.locks.LockRegistry;

/** Offers keyspaces, maps, locks, a leader and caches. Each bean method yields to a bean of the same type in the application. */
@AutoConfiguration(
        beforeName = "org.springframework.boot.cache.autoconfigure.CacheAutoConfiguration",
        afterName = {
            "org.springframework.boot.data.couchbase.autoconfigure.DataCouchbaseAutoConfiguration",
            "org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration",
            "org.springframework.boot.hazelcast.autoconfigure.HazelcastAutoConfiguration"
        })
@Conditional(StarterEnabled.class)
@Import(StoreBeans.class)
public final class AnnulusAutoConfiguration {
    AnnulusAutoConfiguration() {}

    /** Spring destroys beans in the reverse order of their creation, so these outlast beans that use them only through annotations. */
    @Bean
    static BeanFactoryInitializer<ListableBeanFactory> annulusFirst() {
        return beans -> {
            beans.getBean(Keyspaces.class);
            beans.getBeansOfType(SharedCaches.class);
        };
    }

    @Bean
    @ConditionalOnMissingBean
    AnnulusConfig annulusConfig(
            Environment environment,
            BeanFactory beans,
            ObjectProvider<MergeFunction> functions,
            ObjectProvider<DiscardListener> listeners) {
        AnnulusConfigBuilder config = NodeProperties.read(environment).toBuilder();
        functions.forEach(config::mergeFunction);
        listeners.forEach(config::discardListener);
        // Unlike spring.application.name, the package outlasts the loss of the properties.
        return AutoConfigurationPackages.has(beans) && !TestContexts.isStartingOne()
                ? config.build().withApplication(String.join(", ", AutoConfigurationPackages.get(beans)))
                : config.build();
    }

    @Bean
    @ConditionalOnMissingBean({AnnulusNode.class, Keyspaces.class})
    AnnulusNode annulusNode(AnnulusConfig config, Environment environment) {
        int seconds = (int) StarterProperties.of(environment).startTimeout().toSeconds();
        AnnulusNode node = config.start();
        try {
            awaitServingOrShutdown(node, seconds);
            return node;
        } catch (RuntimeException e) {
            try (node) {
                throw e;
            }
        }
    }

    /** Spring's own shutdown hook waits for the start to end. Adding or removing a hook throws during a shutdown, which also ends the start. */
    private static void awaitServingOrShutdown(AnnulusNode node, int seconds) {
        Thread hook = new Thread(node::close, "kv-start-shutdown");
        Runtime.getRuntime().addShutdownHook(hook);
        try {
            node.awaitServing(seconds);
        } finally {
            Runtime.getRuntime().removeShutdownHook(hook);
        }
    }

    @Bean
    @ConditionalOnMissingBean
    Keyspaces annulusKeyspaces(AnnulusNode node) {
        return node::keyspace;
    }

    @Bean
    @ConditionalOnBean(AnnulusNode.class)
    @ConditionalOnMissingBean
    Maps annulusMaps(AnnulusNode node) {
        return node.maps();
    }

    @Bean
    @ConditionalOnMissingBean
    Locks annulusLocks(Keyspaces keyspaces, AnnulusConfig config, Environment environment) {
        return new Locks(
                keyspaces.get(Keyspaces.SPRING),
                config.node().node().name(),
                StarterProperties.of(environment).leaseTime());
    }

    /** Lazy, so that only instances that use it can win. */
    @Bean
    @Lazy
    @ConditionalOnMissingBean
    Leadership annulusLeadership(Locks locks, Environment environment) {
        return locks.elect(
                "leader/" + environment.getProperty("spring.application.name", "application"), leadership -> {});
    }

    @Bean
    @ConditionalOnMissingBean(value = CacheManager.class, name = "cacheResolver")
    @Conditional(CacheChoice.OfStarter.class)
    SharedCaches cacheManager(
            Keyspaces keyspaces,
            ConfigurableListableBeanFactory beans,
            Environment environment,
            ObjectProvider<CacheManagerCustomizer<?>> customizers) {
        return new CacheManagerCustomizers(customizers.orderedStream().toList())
                .customize(SharedCaches.of(keyspaces.get(Keyspaces.CACHES), beans, environment));
    }

    @Bean
    @ConditionalOnBean(SharedCaches.class)
    static CacheAspects annulusCacheAspects(ConfigurableListableBeanFactory beans) {
        return new CacheAspects(beans);
    }

    @Bean
    SmartInitializingSingleton annulusFallThrough(ObjectProvider<CacheAspects> aspects) {
        return () -> aspects.ifAvailable(CacheAspects::wrapResolvers);
    }

    @Bean
    UnusedProperties annulusUnusedProperties(ConfigurableListableBeanFactory beans, Environment environment) {
        return new UnusedProperties(beans, environment);
    }

    @Bean
    TestContexts annulusTestContexts(ApplicationContext context, AnnulusConfig config) {
        return new TestContexts(context, config.node().dataDirectory());
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(MeterBinder.class)
    static final class Meters {
        /** Spring Boot binds only the caches that exist at the start. */
        @Bean
        SmartInitializingSingleton annulusCacheMeters(
                ObjectProvider<SharedCaches> caches, ObjectProvider<MeterRegistry> registries) {
            return () -> caches.ifAvailable(manager ->
                    registries.ifUnique(registry -> manager.observe(cache -> new CacheMeters(cache).bindTo(registry))));
        }

        /** Keeps Spring Boot from binding the same names to the JMX statistics of JCache, which are off. */
        @Bean
        CacheMeterBinderProvider<SharedCache> annulusCacheMeterBinderProvider() {
            return (cache, tags) -> registry -> {};
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(LockRegistry.class)
    static final class Integration {
        @Bean
        @ConditionalOnMissingBean(LockRegistry.class)
        LockRegistry<FencedLock> annulusLockRegistry(Locks locks) {
            return key -> {
                if (key instanceof CharSequence
                        || key instanceof Number
                        || key instanceof UUID
                        || key instanceof Enum<?>) {
                    return locks.get(key.toString());
                }
                throw new IllegalArgumentException("The lock key '" + key
                        + "' may have another text on another node. Use a string, a number, a UUID or an enum.");
            };
        }
    }
}
