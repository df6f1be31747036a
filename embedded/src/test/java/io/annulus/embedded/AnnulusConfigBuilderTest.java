package io.annulus.embedded;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.annulus.api.DiscardListener;
import io.annulus.api.KeyspaceMode;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.cluster.Endpoint;
import io.annulus.api.type.MergeFunction;
import io.annulus.support.config.Configuration;
import io.annulus.support.config.keys.KeyspaceKeys;
import io.annulus.support.config.keys.TransportKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AnnulusConfigBuilderTest {
    private static final KeyspaceSettings CARTS = KeyspaceSettings.of("carts", KeyspaceMode.CAUSAL, 5);
    private static final DiscardListener LISTENER = write -> {};

    record Largest(String name) implements MergeFunction {
        @Override
        public byte[] merge(byte[] left, byte[] right) {
            return left[0] >= right[0] ? left : right;
        }

        @Override
        public byte[] sample(RandomGenerator random) {
            return new byte[] {(byte) random.nextInt()};
        }
    }

    @TempDir
    Path directory;

    @Test
    void noOrderOfCallsOrCopiesLosesASetting() throws IOException {
        Path file = Files.writeString(directory.resolve("annulus.storage.cfg"), "memtable.bytes = 16MB");
        List<UnaryOperator<AnnulusConfigBuilder>> calls = new ArrayList<>(List.of(
                builder -> builder.name("one"),
                builder -> builder.address("127.0.0.2", 7801),
                builder -> builder.seeds("127.0.0.3"),
                builder -> builder.clusterKey(directory.resolve("key")),
                builder -> builder.set("cluster.name", "shop"),
                builder -> builder.set("reserve.bytes", "64MB"),
                builder -> builder.set("annulus.keyspace-carts/merge", "largest"),
                builder -> builder.files(file),
                builder -> builder.keyspace(CARTS),
                builder -> builder.keyspace(KeyspaceSettings.ofLinearizable("locks", 3)),
                builder -> builder.withoutKeyspace("default"),
                builder -> builder.mergeFunction(new Largest("largest")),
                builder -> builder.discardListener(LISTENER),
                builder -> builder.build().toBuilder()));
        Random random = new Random(1);
        for (int order = 0; order < 30; order++) {
            Collections.shuffle(calls, random);
            AnnulusConfigBuilder builder = AnnulusConfig.builder(directory);
            for (UnaryOperator<AnnulusConfigBuilder> call : calls) {
                builder = call.apply(builder);
            }
            assertComplete(builder.build());
        }
    }

    private void assertComplete(AnnulusConfig config) {
        Configuration keys = Components.toKeys(config);
        assertEquals("one", config.node().node().name());
        assertEquals(new Endpoint("127.0.0.2", 7801), config.node().endpoint());
        assertEquals(List.of(new Endpoint("127.0.0.3", 7800)), config.node().seeds());
        assertEquals(Optional.of(directory.resolve("key")), config.clusterKey());
        assertEquals("shop", keys.values(TransportKeys.FILE).get(TransportKeys.CLUSTER_NAME));
        assertEquals(16 << 20, config.limits().memtableBytes());
        assertEquals(64 << 20, config.limits().reserveBytes());
        assertEquals(Set.of(CARTS, KeyspaceSettings.ofLinearizable("locks", 3)), Set.copyOf(config.keyspaces()));
        assertEquals(
                Optional.of("largest"),
                keys.instances(KeyspaceKeys.FILE).get("carts").get(KeyspaceKeys.MERGE));
        assertEquals(List.of(new Largest("largest")), config.extras().mergeFunctions());
        assertEquals(List.of(LISTENER), config.extras().listeners());
    }

    @Test
    void aKeyspaceIsFoundByItsNameAndMayChangeItsMode() {
        KeyspaceSettings agreed = KeyspaceSettings.ofLinearizable("carts", 3);
        AnnulusConfigBuilder builder = AnnulusConfig.builder(directory).set("annulus.keyspace-default/name", "carts");

        assertEquals(List.of(agreed), builder.keyspace(agreed).build().keyspaces());
        assertEquals(List.of(CARTS), builder.keyspace(CARTS).build().keyspaces());
    }

    @Test
    void aChosenNameStaysEvenIfItIsThatOfTheOldAddress() {
        String name = AnnulusConfig.in(directory).node().node().name();

        assertEquals(
                name,
                AnnulusConfig.builder(directory)
                        .name(name)
                        .address("127.0.0.2", 7001)
                        .build()
                        .node()
                        .node()
                        .name());
        assertEquals(
                name,
                AnnulusConfig.builder(directory)
                        .name(name)
                        .set("port", "7001")
                        .build()
                        .node()
                        .node()
                        .name());
    }

    @Test
    void aRefusedCallChangesNothing() {
        AnnulusConfigBuilder builder = AnnulusConfig.builder(directory).set("annulus.keyspace-carts/name", "baskets");
        AnnulusConfig before = builder.build();

        assertThrows(IllegalArgumentException.class, () -> builder.set("memtable.byte", "16MB"));
        assertThrows(IllegalArgumentException.class, () -> builder.withoutKeyspace("carts"));
        assertThrows(IllegalArgumentException.class, () -> builder.keyspace(CARTS));

        assertEquals(before, builder.build());
    }
}
