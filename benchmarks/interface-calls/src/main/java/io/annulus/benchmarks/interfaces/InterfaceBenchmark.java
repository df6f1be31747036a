package io.annulus.benchmarks.interfaces;

import io.annulus.benchmarks.harness.Program;
import io.annulus.embedded.AnnulusNode;
import io.annulus.rig.process.LocalCluster;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The command {@code benchmarks/interfaces}. Each load gets a new cluster, and all calls go through its first node. */
public final class InterfaceBenchmark {

    private InterfaceBenchmark() {}

    public static void main(String[] arguments) throws InterruptedException {
        List<String> words = List.of(arguments);
        Program.runCommand(InterfaceOptions.USAGE, words, () -> run(InterfaceOptions.parse(words)));
    }

    private static int run(InterfaceOptions options) throws IOException, InterruptedException {
        List<Measurement> all = new ArrayList<>();
        for (int valueBytes : options.sizes()) {
            for (int callers : options.callers()) {
                List<Measurement> results = measure(options, new Load(valueBytes, callers));
                System.out.print(InterfaceReport.table(
                        "Bytes of a value: " + valueBytes + ". Callers: " + callers + ".", results));
                all.addAll(results);
            }
        }
        System.out.print(InterfaceReport.worstFirst(all));
        return all.stream().anyMatch(Measurement::hasFailed) ? 1 : 0;
    }

    private static List<Measurement> measure(InterfaceOptions options, Load load)
            throws IOException, InterruptedException {
        try (LocalCluster cluster = cluster().start();
                JCacheRows jcache = new JCacheRows(cluster.embedded(0));
                SpringRows spring = new SpringRows(cluster.embedded(0));
                CamelRows camel = new CamelRows(cluster.embedded(0).keyspace("camel"));
                RedisRows redis = new RedisRows(cluster.embedded(0), load.callers())) {
            AnnulusNode node = cluster.embedded(0);
            PlainCalls causal = new PlainCalls(node.keyspace("causal"));
            PlainCalls linearizable = new PlainCalls(node.keyspace("linearizable"));
            List<Row> rows = Stream.of(
                            KeyspaceRows.ofCalls(causal, linearizable),
                            KeyspaceRows.ofIteration(node.keyspace("iterated"), load.valueBytes()),
                            KeyspaceRows.ofLocks(linearizable),
                            KeyspaceRows.ofCounters(causal, load.callers()),
                            KeyspaceRows.ofSets(causal),
                            MapRows.ofTypedMap(causal),
                            MapRows.ofService(node.maps(), causal, linearizable),
                            jcache.against(linearizable),
                            spring.against(linearizable),
                            camel.against(linearizable),
                            redis.against(linearizable))
                    .flatMap(List::stream)
                    .toList();
            return new Turns(load, options.turn())
                    .measure(options.select(rows, load), options.warmUp(), options.rounds());
        }
    }

    private static LocalCluster cluster() throws IOException {
        LocalCluster cluster = LocalCluster.temporary(3).withClusterKey();
        List.of("default", "causal", "iterated").forEach(name -> cluster.withKeyspace(name, "causal"));
        List.of("linearizable", "jcache", "spring", "camel", "redis")
                .forEach(name -> cluster.withKeyspace(name, "linearizable"));
        return cluster;
    }
}
