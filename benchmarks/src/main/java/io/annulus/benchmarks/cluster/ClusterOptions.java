package io.annulus.benchmarks.cluster;

import io.annulus.rig.options.Options;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The options of {@code benchmarks/cluster}. */
record ClusterOptions(
        List<Contender> contenders,
        List<Part> parts,
        List<Step> steps,
        List<Integer> scalingNodes,
        int keys,
        int valueBytes,
        Network network,
        Timing timing,
        Optional<Path> checkout,
        Optional<Path> out) {

    static final String USAGE = """
            usage: benchmarks/cluster [OPTION]...

            Measures three-node clusters of Annulus and other stores on this machine, one after another, and prints the results with
            their ratios to Hazelcast. Takes about 50 minutes with the defaults. docs/performance.md describes the method.

              --short            only Annulus and Hazelcast, only the part 'rates', no step 'mix-serial', only the
                                 first three variants, and half the warm-up: about 8 minutes
              --stores A,B       annulus, hazelcast, cassandra, ignite, etcd (default: all but etcd, which must be on the path)
              --parts A,B        rates    throughput, latency and CPU per operation
                                 kill     failures and latency when a node is killed at 300 operations per second
                                 idle     CPU use of idle Karaf nodes
                                 scaling  CPU per operation for each cluster size in --nodes
                                 busy     latency under overload, a backup, a return and a join; about 8 minutes
                                          for each of the variants 'default' and 'linearizable'
                                 jobs     the duration of those three without load, for the same variants
                                 locks    lock and unlock by one thread, for the variant 'linearizable'
                                 (default: rates,kill,idle)
              --variants A,B     configurations of Annulus, each on a cluster of its own (default: all)
                                 default    plain puts and gets with the default settings; also for 'kill' and 'scaling'
                                 one        the step 'reads' at R = 1, last-write-wins
                                 causal     the step 'writes' with update() and the default settings
                                 quorum     as 'default', with quorum reads and writes, last-write-wins
                                 cas        the step 'uncontended' with compare-and-set on a linearizable keyspace
                                 linearizable  the steps 'writes' and 'uncontended' with puts on such a keyspace
              --steps A,B        mix, writes, reads, mix-serial, mix-1000, uncontended; Cassandra runs the last with
                                 lightweight transactions, and the part 'scaling' has only mix and mix-1000 (default: all)
              --nodes A,B        cluster sizes of the part 'scaling', 3 to 9 (default: 3,5,7,9)
              --value BYTES      value size, for example 100 or 100000 (default: 1024)
              --keys N           number of keys (default: 100000, or fewer to stay within 100 MiB)
              --network NAME     loopback, or ethernet for datagrams of 1,408 bytes; ethernet needs the commands
                                 unshare and ip (default: loopback)
              --checkout DIR     measure the Annulus jars of another built checkout
              --against DIR      compare with the built checkout in DIR and with Hazelcast, in turns; this has
                                 its own options, which --against --help lists
              --warm-up SECONDS  length of each warm-up step (default: 20; 10 with --short)
              --seconds SECONDS  length of each measurement window (default: 5; 4 with --short)
              --windows N        windows per step; the report shows their median (default: 3)
              --out DIR          new or empty directory for all files (default: one in benchmarks/target/results)
            """;

    private static final int DEFAULT_KEYS = 100_000;

    /** Hazelcast holds all data in its heap, so larger values get fewer keys. */
    private static final int DEFAULT_DATA_BYTES = 100 << 20;

    private static final int MAX_RAMP_SECONDS = 3;
    private static final List<Step> SHORT_STEPS = List.of(Step.MIX, Step.WRITES, Step.READS, Step.MIX_1000);

    /** A group of measurements. */
    enum Part {
        /** Throughput, latency and CPU per operation. */
        RATES,
        /** The effect of killing one node. */
        KILL,
        /** CPU use of idle Karaf nodes. */
        IDLE,
        /** CPU per operation by cluster size. */
        SCALING,
        /** Latency through a {@link BusyDay}. */
        BUSY,
        /** The duration of its jobs without load. */
        JOBS,
        /** Locks and unlocks by one thread. */
        LOCKS
    }

    /** A configuration of Annulus. */
    enum Variant {
        /** Plain puts and gets with the default settings. */
        DEFAULT(Contender.ANNULUS),
        /** Reads at R = 1. */
        ONE(Contender.ANNULUS_ONE),
        /** Updates in a causal keyspace. */
        CAUSAL(Contender.ANNULUS_CAUSAL),
        /** Quorum reads and writes in a last-write-wins keyspace. */
        QUORUM(Contender.ANNULUS_LWW),
        /** Compare-and-set in a linearizable keyspace. */
        CAS(Contender.ANNULUS_CAS),
        /** Puts in a linearizable keyspace. */
        LINEARIZABLE(Contender.ANNULUS_LINEARIZABLE);

        private final Contender contender;

        Variant(Contender contender) {
            this.contender = contender;
        }
    }

    static ClusterOptions parse(List<String> words) {
        Options arguments = Options.parse(USAGE, words);
        boolean isShort = arguments.has("--short");
        int valueBytes = arguments.number("--value", 1024, Dataset.MIN_VALUE_BYTES, Dataset.MAX_VALUE_BYTES);
        int warmUpSeconds = arguments.number("--warm-up", isShort ? 10 : 20, 0, 600);
        Timing timing = new Timing(
                warmUpSeconds,
                Math.min(MAX_RAMP_SECONDS, warmUpSeconds),
                arguments.number("--seconds", isShort ? 4 : 5, 1, 600),
                arguments.number("--windows", 3, 1, 100));
        ClusterOptions options = new ClusterOptions(
                parseContenders(arguments, isShort),
                arguments.choices(
                        "--parts",
                        Part.values(),
                        isShort ? List.of(Part.RATES) : List.of(Part.RATES, Part.KILL, Part.IDLE)),
                arguments.choices("--steps", Step.values(), isShort ? SHORT_STEPS : List.of(Step.values())),
                arguments.numbers("--nodes", List.of(3, 5, 7, 9), 3, 9),
                arguments.number("--keys", Math.min(DEFAULT_KEYS, DEFAULT_DATA_BYTES / valueBytes), 10, 10_000_000),
                valueBytes,
                arguments.choice("--network", Network.LOOPBACK),
                timing,
                arguments.path("--checkout"),
                arguments.path("--out"));
        if (arguments.has("--against")) {
            throw new IllegalArgumentException(
                    "--against takes its directory as the next word, in benchmarks/cluster.");
        }
        if (arguments.has("--nodes") && !options.parts.contains(Part.SCALING)) {
            throw new IllegalArgumentException("--nodes applies only to '--parts scaling'.");
        }
        if (Run.plan(options).isEmpty() && !options.measuresIdle()) {
            throw new IllegalArgumentException(
                    "The chosen stores, parts, variants and steps leave nothing to measure.");
        }
        return options;
    }

    private static List<Contender> parseContenders(Options arguments, boolean isShort) {
        List<Product> all = Stream.of(Product.values())
                .filter(product -> product != Product.ETCD)
                .toList();
        List<Product> products = arguments.choices(
                "--stores", Product.values(), isShort ? List.of(Product.ANNULUS, Product.HAZELCAST) : all);
        List<Variant> variants = arguments.choices(
                "--variants",
                Variant.values(),
                isShort ? List.of(Variant.DEFAULT, Variant.ONE, Variant.CAUSAL) : List.of(Variant.values()));
        return Stream.of(Contender.values())
                .filter(contender -> products.contains(contender.product()))
                .filter(contender -> contender.product() != Product.ANNULUS
                        || variants.stream().anyMatch(variant -> variant.contender == contender))
                .toList();
    }

    boolean measuresIdle() {
        return parts.contains(Part.IDLE)
                && contenders.stream().anyMatch(contender -> contender.product() == Product.ANNULUS);
    }

    /** The chosen steps among the given ones, in the order of the given ones. */
    List<Step> chosenOf(Step... offered) {
        return Stream.of(offered).filter(steps::contains).toList();
    }
}
