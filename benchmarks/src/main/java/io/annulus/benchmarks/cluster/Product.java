package io.annulus.benchmarks.cluster;

import io.annulus.benchmarks.harness.Program;
import io.annulus.rig.process.JavaCommand;
import java.util.ArrayList;
import java.util.List;

/** A product that the benchmark can start, with the class of its {@link Backend} and the options of its JVMs. */
enum Product {
    /** The embedded node of Annulus. */
    ANNULUS("io.annulus.benchmarks.cluster.AnnulusBackend", "1g"),
    /** Hazelcast, the baseline of the ratios. */
    HAZELCAST("io.annulus.benchmarks.peers.cluster.HazelcastBackend", "1g"),
    /** Apache Cassandra. */
    CASSANDRA("io.annulus.benchmarks.peers.cluster.CassandraBackend", "1g"),
    /** Apache Ignite 2, which keeps its data outside the heap. */
    IGNITE("io.annulus.benchmarks.peers.cluster.IgniteBackend", "512m"),
    /** etcd, whose members are not JVMs. */
    ETCD("io.annulus.benchmarks.peers.cluster.EtcdBackend", "1g");

    private static final String GENERATOR_HEAP = "768m";

    /** On two cores the common pool has one worker, and CompletableFuture then starts a thread for every task. */
    private static final String COMMON_POOL = "-Djava.util.concurrent.ForkJoinPool.common.parallelism=2";

    /** The packages that Hazelcast and Ignite need on Java 17. */
    private static final List<String> PEER_OPENS = JavaCommand.opens(
            "java.base/java.io",
            "java.base/java.lang",
            "java.base/java.lang.invoke",
            "java.base/java.lang.reflect",
            "java.base/java.math",
            "java.base/java.net",
            "java.base/java.nio",
            "java.base/java.security",
            "java.base/java.text",
            "java.base/java.time",
            "java.base/java.util",
            "java.base/java.util.concurrent",
            "java.base/java.util.concurrent.atomic",
            "java.base/java.util.concurrent.locks",
            "java.base/jdk.internal.misc",
            "java.base/jdk.internal.ref",
            "java.base/sun.nio.ch",
            "java.base/sun.reflect.generics.reflectiveObjects",
            "java.management/com.sun.jmx.mbeanserver",
            "java.management/sun.management",
            "java.sql/java.sql",
            "jdk.internal.jvmstat/sun.jvmstat.monitor",
            "jdk.management/com.sun.management.internal");

    private final String backendClass;
    private final String nodeHeap;

    Product(String backendClass, String nodeHeap) {
        this.backendClass = backendClass;
        this.nodeHeap = nodeHeap;
    }

    Backend newBackend() {
        return Program.instantiate(backendClass, Backend.class);
    }

    List<String> nodeOptions() {
        return options(nodeHeap);
    }

    List<String> generatorOptions() {
        return options(GENERATOR_HEAP);
    }

    private List<String> options(String heap) {
        List<String> options = new ArrayList<>(List.of("-Xms" + heap, "-Xmx" + heap, COMMON_POOL));
        if (this == ANNULUS) {
            options.addAll(JavaCommand.opens("java.base/java.lang"));
        } else {
            options.addAll(List.of("--add-modules=java.se", "-Djava.net.preferIPv4Stack=true"));
            options.addAll(PEER_OPENS);
        }
        return options;
    }
}
