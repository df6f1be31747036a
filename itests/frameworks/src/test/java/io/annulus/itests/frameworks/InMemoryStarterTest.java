package io.annulus.itests.frameworks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.annulus.api.map.Maps;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.boot.Banner;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.context.ConfigurableApplicationContext;

@Timeout(150)
@Tag("slow")
class InMemoryStarterTest {

    @Test
    void twoContextsCacheIndependentlyWithOneProperty() {
        try (ConfigurableApplicationContext one = start();
                ConfigurableApplicationContext other = start()) {
            StarterTest.Shop shop = one.getBean(StarterTest.Shop.class);
            assertEquals(shop.price("tea"), shop.price("tea"));
            assertNotEquals(
                    shop.price("tea"), other.getBean(StarterTest.Shop.class).price("tea"));
            assertEquals(
                    1L,
                    one.getBean(Maps.class)
                            .consistent("stock", String.class, Long.class)
                            .merge("tea", 1L, Long::sum));
            assertEquals(
                    Status.UP,
                    one.getBean("annulusHealthIndicator", HealthIndicator.class)
                            .health()
                            .getStatus());
        }
    }

    private static ConfigurableApplicationContext start() {
        return new SpringApplicationBuilder(StarterTest.Shop.class)
                .bannerMode(Banner.Mode.OFF)
                .run("--annulus.node.in-memory=true");
    }
}
