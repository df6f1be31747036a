package io.annulus.benchmarks.cluster;

import io.annulus.benchmarks.harness.OutputDirectory;
import io.annulus.rig.options.Options;
import io.annulus.rig.process.JavaCommand;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** One cluster, described so that every process of a run derives the same configuration. Nodes are numbered from 1. */
public record ClusterSpec(Contender contender, int nodes, Network network, OutputDirectory output) {

    /** The number of words that {@link #toWords} returns. */
    public static final int WORDS = 4;

    /** Reads the start of a command line that begins with {@link #toWords}. */
    public static ClusterSpec fromWords(List<String> words) {
        return new ClusterSpec(
                Contender.valueOf(words.get(0)),
                Integer.parseInt(words.get(1)),
                Network.valueOf(words.get(2)),
                new OutputDirectory(Path.of(words.get(3))));
    }

    /** This description followed by more words, as the arguments of a child process. */
    public List<String> toWords(List<String> more) {
        Stream<String> own = Stream.of(
                contender.name(),
                Integer.toString(nodes),
                network.name(),
                output.root().toString());
        return Stream.concat(own, more.stream()).toList();
    }

    /** The command of a JVM that generates load and may host node 1. */
    public List<String> generatorCommand(String classPath, Class<?> main, List<String> arguments) throws IOException {
        return JavaCommand.of(
                directory(1), contender.product().generatorOptions(), classPath, main.getName(), toWords(arguments));
    }

    public String host(int number) {
        return network.host(contender.product(), number);
    }

    /** The addresses of all nodes as {@code host:port}. */
    public List<String> endpoints(int port) {
        return IntStream.rangeClosed(1, nodes)
                .mapToObj(number -> host(number) + ":" + port)
                .toList();
    }

    /** One of three racks, in turn. */
    public String rack(int number) {
        return "rack" + ((number - 1) % 3 + 1);
    }

    public Path directory(int number) {
        return output.data().resolve("node" + number);
    }

    /** The log file of one of this cluster's processes. */
    public Path log(String process) {
        return output.log(Options.label(contender) + "-" + nodes + "-" + process);
    }
}
