package io.annulus.embedded;

import com.google.common.collect.testing.ConcurrentMapTestSuiteBuilder;
import com.google.common.collect.testing.MapTestSuiteBuilder;
import com.google.common.collect.testing.TestStringMapGenerator;
import com.google.common.collect.testing.features.CollectionFeature;
import com.google.common.collect.testing.features.CollectionSize;
import com.google.common.collect.testing.features.MapFeature;
import com.google.common.collect.testing.testers.MapPutIfAbsentTester;
import com.google.common.collect.testing.testers.MapRemoveEntryTester;
import com.google.common.collect.testing.testers.MapReplaceEntryTester;
import com.google.common.collect.testing.testers.MapReplaceTester;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import junit.framework.TestCase;
import junit.framework.TestSuite;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** Guava's tests of the JDK's contracts, for both kinds of map on a real node. */
@Tag("slow")
class MapContractTest {
    private static AnnulusNode node;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        node = AnnulusConfig.in(directory)
                .withAddress("127.0.0.1", AnnulusNodeTest.freePorts(1).get(0))
                .start();
    }

    @AfterAll
    static void close() {
        node.close();
    }

    @TestFactory
    Stream<DynamicTest> aConsistentMapIsAConcurrentMap() {
        return testsOf(withFeatures(ConcurrentMapTestSuiteBuilder.using(
                        filling(node.maps().consistent("consistent", String.class, String.class))))
                .createTestSuite());
    }

    /** Only the testers of the four calls that it always refuses are left out. */
    @TestFactory
    Stream<DynamicTest> anAvailableMapIsAMap() {
        Map<String, String> map = node.maps()
                .available("available", String.class, String.class, options -> options.withMerge((one, other) -> one));
        List<Method> refused = Stream.<Class<?>>of(
                        MapPutIfAbsentTester.class,
                        MapRemoveEntryTester.class,
                        MapReplaceEntryTester.class,
                        MapReplaceTester.class)
                .flatMap(tester -> Stream.of(tester.getDeclaredMethods()))
                .toList();
        return testsOf(withFeatures(MapTestSuiteBuilder.using(filling(map)))
                .suppressing(refused)
                .createTestSuite());
    }

    private static MapTestSuiteBuilder<String, String> withFeatures(MapTestSuiteBuilder<String, String> builder) {
        return builder.named("map")
                .withFeatures(
                        MapFeature.GENERAL_PURPOSE, CollectionFeature.SUPPORTS_ITERATOR_REMOVE, CollectionSize.ANY);
    }

    private static TestStringMapGenerator filling(Map<String, String> map) {
        return new TestStringMapGenerator() {
            @Override
            protected Map<String, String> create(Map.Entry<String, String>[] entries) {
                map.clear();
                for (Map.Entry<String, String> entry : entries) {
                    map.put(entry.getKey(), entry.getValue());
                }
                return map;
            }
        };
    }

    private static Stream<DynamicTest> testsOf(junit.framework.Test test) {
        if (test instanceof TestSuite suite) {
            return Collections.list(suite.tests()).stream().flatMap(MapContractTest::testsOf);
        }
        return Stream.of(DynamicTest.dynamicTest(test.toString(), ((TestCase) test)::runBare));
    }
}
