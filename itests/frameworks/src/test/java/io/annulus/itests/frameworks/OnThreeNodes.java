package io.annulus.itests.frameworks;

import io.annulus.api.Keyspace;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.map.Codecs;
import io.annulus.testkit.TestCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.camel.CamelContext;
import org.apache.camel.builder.LambdaRouteBuilder;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.impl.DefaultCamelContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Timeout;

/** A simulated cluster with one linearizable keyspace. */
@Timeout(150)
abstract class OnThreeNodes {
    static final Duration LEASE = Duration.ofSeconds(4);
    static final List<KeyspaceSettings> KEYSPACES = List.of(KeyspaceSettings.ofLinearizable("shared", 3));

    final TestCluster cluster = TestCluster.start(3, KEYSPACES, 1);
    private final List<CamelContext> contexts = new ArrayList<>();

    Keyspace keyspace(int node) {
        return cluster.keyspace("shared", node);
    }

    Optional<byte[]> read(String key) {
        return keyspace(3)
                .get(Codecs.STRING.encode(key))
                .toCompletableFuture()
                .join()
                .value();
    }

    void write(String key, byte[] value) {
        keyspace(3).put(Codecs.STRING.encode(key), value).toCompletableFuture().join();
    }

    CamelContext camel(LambdaRouteBuilder routes, Object... services) throws Exception {
        CamelContext camel = new DefaultCamelContext();
        contexts.add(camel);
        for (Object service : services) {
            camel.addService(service);
        }
        RouteBuilder.addRoutes(camel, routes);
        camel.start();
        return camel;
    }

    @AfterEach
    void stop() {
        try (cluster) {
            contexts.forEach(CamelContext::stop);
        }
    }
}
