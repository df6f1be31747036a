package io.annulus.benchmarks.ycsb;

import io.annulus.benchmarks.cluster.AnnulusBackend;
import io.annulus.benchmarks.cluster.ClusterSpec;
import io.annulus.benchmarks.cluster.Contender;
import io.annulus.benchmarks.cluster.Network;
import io.annulus.benchmarks.harness.OutputDirectory;
import io.annulus.rig.options.Options;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The options of {@code benchmarks/ycsb}. */
record YcsbOptions(
        List<CoreWorkload> workloads,
        int records,
        int threads,
        int seconds,
        int warmUpSeconds,
        Contender contender,
        boolean writesAllFields,
        Optional<Path> checkout,
        Optional<Path> out) {

    static final String USAGE = """
            usage: benchmarks/ycsb [OPTION]...

            Starts three Annulus nodes on this machine, loads records of 10 fields with 100 bytes each, and runs YCSB's core
            workloads with synced quorum writes and quorum reads. docs/performance.md describes the method.

              --workloads A,B     a, b, c, f (default: all)
              --records N         number of records (default: 100000)
              --threads N         YCSB client threads (default: 64)
              --seconds SECONDS   duration of each workload (default: 60)
              --warm-up SECONDS   unmeasured load before each workload (default: 30)
              --causal            use a causal keyspace instead of last-write-wins
              --write-all-fields  an update replaces the record, and needs no read
              --checkout DIR      measure the Annulus jars of another built checkout
              --out DIR           new or empty directory for all files (default: one in benchmarks/target/results)
            """;

    static YcsbOptions parse(List<String> words) {
        Options arguments = Options.parse(USAGE, words);
        return new YcsbOptions(
                arguments.subset("--workloads", List.of(CoreWorkload.values()), Options::label),
                arguments.number("--records", 100_000, 10, 100_000_000),
                arguments.number("--threads", 64, 1, 1024),
                arguments.number("--seconds", 60, 1, 86_400),
                arguments.number("--warm-up", 30, 0, 600),
                arguments.has("--causal") ? Contender.ANNULUS_CAUSAL : Contender.ANNULUS_LWW,
                arguments.has("--write-all-fields"),
                arguments.path("--checkout"),
                arguments.path("--out"));
    }

    ClusterSpec cluster(OutputDirectory output) {
        return new ClusterSpec(contender, 3, Network.LOOPBACK, output);
    }

    /** The arguments of YCSB's client for writing the records. */
    List<String> loadArguments() {
        return clientArguments("-load", List.of());
    }

    /** The arguments of YCSB's client for a workload. The client requires an operation count, but the time limit ends the run. */
    List<String> runArguments(CoreWorkload workload) {
        List<String> properties = new ArrayList<>(workload.properties());
        properties.addAll(List.of("operationcount=" + Integer.MAX_VALUE, "maxexecutiontime=" + seconds));
        return clientArguments("-t", properties);
    }

    private List<String> clientArguments(String phase, List<String> phaseProperties) {
        List<String> arguments = new ArrayList<>(
                List.of(phase, "-db", AnnulusBinding.class.getName(), "-threads", Integer.toString(threads)));
        Stream<String> common = Stream.of(
                "workload=site.ycsb.workloads.CoreWorkload",
                "table=" + AnnulusBackend.KEYSPACE,
                "recordcount=" + records,
                "writeallfields=" + writesAllFields);
        Stream.concat(common, phaseProperties.stream()).forEach(property -> arguments.addAll(List.of("-p", property)));
        return arguments;
    }
}
