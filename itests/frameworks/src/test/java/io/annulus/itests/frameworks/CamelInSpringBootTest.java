package io.annulus.itests.frameworks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.Keyspace;
import io.annulus.camel.AnnulusAggregationRepository;
import io.annulus.camel.AnnulusClusterService;
import io.annulus.camel.AnnulusIdempotentRepository;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.apache.camel.CamelContext;
import org.apache.camel.builder.AggregationStrategies;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.impl.DefaultCamelContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.Banner;
import org.springframework.boot.SpringBootVersion;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;

@Timeout(150)
@Tag("slow")
class CamelInSpringBootTest {

    @EnableAutoConfiguration
    static class Application {
        private final BlockingQueue<String> delivered = new LinkedBlockingQueue<>();

        @Bean(initMethod = "start")
        CamelContext camel(Keyspace camelKeyspace, RouteBuilder routes) throws Exception {
            CamelContext camel = new DefaultCamelContext();
            camel.addService(new AnnulusClusterService(camelKeyspace));
            camel.addRoutes(routes);
            return camel;
        }

        @Bean
        RouteBuilder routes(Keyspace camelKeyspace) {
            return new RouteBuilder() {
                @Override
                public void configure() {
                    from("master:orders:timer:orders?delay=0&repeatCount=1")
                            .split(constant("tea,tea,milk"), ",")
                            .idempotentConsumer(
                                    body(), new AnnulusIdempotentRepository(camelKeyspace, "ids", Duration.ofHours(1)))
                            .to("direct:items");
                    from("direct:items")
                            .aggregate(constant("order"), AggregationStrategies.string("+"))
                            .completionSize(2)
                            .optimisticLocking()
                            .aggregationRepository(new AnnulusAggregationRepository(camelKeyspace, "items", "java.**"))
                            .process(exchange ->
                                    delivered.add(exchange.getMessage().getBody(String.class)));
                }
            };
        }
    }

    @Test
    void theLeaderDropsARepeatAndAggregatesOnTheStartersNode() throws InterruptedException {
        CamelContext camel;
        try (ConfigurableApplicationContext context = new SpringApplicationBuilder(Application.class)
                .bannerMode(Banner.Mode.OFF)
                .run("--annulus.node.in-memory=true", "--annulus.keyspace.camel.mode=linearizable")) {
            camel = context.getBean(CamelContext.class);

            assertEquals(
                    "tea+milk", context.getBean(Application.class).delivered.take());
        }
        assertTrue(camel.isStopped());
    }

    @ParameterizedTest
    @ValueSource(strings = {"camel.md", "spring-boot.md"})
    void theManualNamesTheVersionsThatRunHere(String page) throws Exception {
        String pair = "Camel " + new DefaultCamelContext().getVersion() + " with Spring Boot "
                + SpringBootVersion.getVersion();

        assertTrue(Files.readString(Path.of("../../docs", page)).contains(pair), page + " must name " + pair);
    }
}
