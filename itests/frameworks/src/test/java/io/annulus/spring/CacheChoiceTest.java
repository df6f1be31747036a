package io.annulus.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.github.benmanes.caffeine.cache.Caffeine;
import io.annulus.embedded.AnnulusNode;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.CacheManager;

/** Caffeine is on the class path. */
@Timeout(150)
@ExtendWith(OutputCaptureExtension.class)
class CacheChoiceTest {
    @ParameterizedTest
    @CsvSource({
        "spring.cache.caffeine.spec=expireAfterWrite=1s,CaffeineCacheManager",
        "spring.cache.caffeine.spec=maximumSize=1 annulus.spring.cache-enabled=true,SharedCaches",
        "spring.cache.type=none,NoOpCacheManager",
        "annulus.spring.cache-enabled=false,CaffeineCacheManager"
    })
    void propertiesChooseTheManager(String properties, String manager) {
        assertManager(manager, Catalog.runner().withPropertyValues(properties.split(" ")));
    }

    @Test
    void aBeanChoosesItsProviderAndTheStartersPropertiesAreReported(CapturedOutput log) {
        assertManager(
                "CaffeineCacheManager",
                Catalog.runner()
                        .withBean(Caffeine.class, Caffeine::newBuilder)
                        .withPropertyValues("annulus.spring.cache-ttl=1s"));
        assertTrue(log.getAll().contains("annulus.spring.cache-ttl is ignored"));
    }

    @Test
    void aLibraryAloneIsReported(CapturedOutput log) {
        assertManager("SharedCaches", Catalog.runner());
        assertTrue(log.getAll().contains("spring.cache.type=caffeine"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "annulus.enabled=false",
                "spring.autoconfigure.exclude=io.annulus.spring.AnnulusAutoConfiguration"
            })
    void withoutTheStarterThereIsNoNodeAndCachesWork(String property) {
        new ApplicationContextRunner()
                .withUserConfiguration(Catalog.class)
                .withPropertyValues(property)
                .run(context -> {
                    assertEquals(Map.of(), context.getBeansOfType(AnnulusNode.class));
                    context.getBean(Catalog.class).item(1, () -> "first");
                    assertEquals("first", context.getBean(Catalog.class).item(1, () -> "miss"));
                });
    }

    private static void assertManager(String name, ApplicationContextRunner runner) {
        runner.withUserConfiguration(Catalog.Simulated.class)
                .run(context -> assertEquals(
                        name, context.getBean(CacheManager.class).getClass().getSimpleName()));
    }
}
