package io.annulus.embedded;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.annulus.api.StoreClosedException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class EmbeddedMapsTest {
    record City(String name, int people) {}

    @Test
    @Timeout(60)
    void aMapAndItsTypesOutliveARestartAndAClosedNodeRefusesCalls(@TempDir Path directory) throws IOException {
        AnnulusConfig config = AnnulusConfig.in(directory)
                .withAddress("127.0.0.1", AnnulusNodeTest.freePorts(1).get(0));
        Map<String, City> cities;
        try (AnnulusNode node = config.start()) {
            cities = node.maps().consistent("cities", String.class, City.class);
            cities.put("capital", new City("Lisbon", 545_000));
        }
        assertThrows(StoreClosedException.class, () -> cities.get("capital"));

        try (AnnulusNode node = config.start()) {
            assertThrows(
                    IllegalArgumentException.class, () -> node.maps().consistent("cities", String.class, Long.class));
            assertEquals(
                    Map.of("capital", new City("Lisbon", 545_000)),
                    node.maps().consistent("cities", String.class, City.class));
        }
    }
}
