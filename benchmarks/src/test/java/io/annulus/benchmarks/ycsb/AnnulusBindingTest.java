package io.annulus.benchmarks.ycsb;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.benchmarks.harness.Result;
import io.annulus.rig.process.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import site.ycsb.ByteIterator;
import site.ycsb.DBException;
import site.ycsb.Status;
import site.ycsb.StringByteIterator;

@Tag("slow")
class AnnulusBindingTest {

    private static final String TABLE = "usertable";

    @TempDir
    private Path directory;

    @Test
    void threadsShareANodeAndUpdatesKeepTheOtherFields() throws IOException, DBException {
        Properties properties = singleNode();
        AnnulusBinding first = open(properties);
        try {
            AnnulusBinding second = open(properties);
            assertEquals(Status.OK, second.insert(TABLE, "user1", fields(Map.of("name", "Ada", "city", "London"))));
            assertEquals(Status.OK, second.update(TABLE, "user1", fields(Map.of("city", "Zurich"))));
            second.cleanup();

            assertEquals(Map.of("name", "Ada", "city", "Zurich"), read(first, null));
            assertEquals(Map.of("name", "Ada"), read(first, Set.of("name")));
            assertEquals(Status.OK, first.delete(TABLE, "user1"));
            assertEquals(Status.NOT_FOUND, first.read(TABLE, "user1", null, new HashMap<>()));
            assertEquals(
                    "LimitExceededException",
                    first.insert(TABLE, "user2", fields(Map.of("name", "x".repeat(2 << 20))))
                            .getName());
        } finally {
            first.cleanup();
        }
    }

    @Test
    void missingPropertyIsNamed() {
        String message =
                assertThrows(DBException.class, () -> open(new Properties())).getMessage();

        assertTrue(message.contains("annulus.data is not set"), message);
    }

    @Test
    void foreignValueIsRefused() {
        assertThrows(IllegalArgumentException.class, () -> Fields.decode(List.of(new byte[] {0, 0, 0, 9, 1})));
    }

    @Test
    void summaryCountsEveryStatusOtherThanOk() {
        Result result = YcsbOutput.parse("""
                [OVERALL], Throughput(ops/sec), 1234.5
                [READ], 99thPercentileLatency(us), 870
                [READ], Return=OK, 100
                [READ], Return=NOT_FOUND, 2
                [UPDATE], Return=OverloadedException, 3
                """);

        assertEquals(1234.5, result.number("ops_per_s"));
        assertEquals(870, result.number("read_p99_us"));
        assertEquals(5, result.number("failed"));
    }

    private Properties singleNode() throws IOException {
        Path config = Files.createDirectory(directory.resolve("etc"));
        Files.writeString(config.resolve("annulus.node.cfg"), "port = " + Ports.free());
        Files.writeString(config.resolve("annulus.keyspace-usertable.cfg"), "copies = 1\nreads = 1\nwrites = 1\n");
        Properties properties = new Properties();
        properties.setProperty("annulus.config", config.toString());
        properties.setProperty("annulus.data", directory.resolve("data").toString());
        return properties;
    }

    private static AnnulusBinding open(Properties properties) throws DBException {
        AnnulusBinding binding = new AnnulusBinding();
        binding.setProperties(properties);
        binding.init();
        return binding;
    }

    private static Map<String, ByteIterator> fields(Map<String, String> values) {
        return StringByteIterator.getByteIteratorMap(values);
    }

    private static Map<String, String> read(AnnulusBinding binding, Set<String> names) {
        Map<String, ByteIterator> result = new HashMap<>();
        assertEquals(Status.OK, binding.read(TABLE, "user1", names, result));
        return StringByteIterator.getStringMap(result);
    }
}
