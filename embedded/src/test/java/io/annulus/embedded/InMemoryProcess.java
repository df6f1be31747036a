package io.annulus.embedded;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Runs {@link SingleNodeContract} in memory in a new JVM, and fails if the kernel then lists a new socket, file or library for the process. */
final class InMemoryProcess {

    private InMemoryProcess() {}

    public static void main(String[] arguments) throws Exception {
        Set<String> before = resources();
        System.setProperty("os.name", "Mac OS X");
        SingleNodeContract contract = new InMemoryTest();
        contract.start(Path.of("data").toAbsolutePath());
        try {
            for (Method method : SingleNodeContract.class.getDeclaredMethods()) {
                if (method.isAnnotationPresent(Test.class)) {
                    method.invoke(contract);
                }
            }
            Set<String> added = resources();
            added.removeAll(before);
            assertEquals(Set.of(), added);
        } finally {
            contract.stop();
        }
    }

    private static Set<String> resources() throws IOException {
        Set<String> all = new TreeSet<>();
        Files.readAllLines(Path.of("/proc/self/maps")).stream()
                .filter(line -> line.contains("/"))
                .forEach(line -> all.add(line.substring(line.indexOf('/'))));
        try (Stream<Path> descriptors = Files.list(Path.of("/proc/self/fd"))) {
            descriptors.forEach(descriptor -> target(descriptor).ifPresent(all::add));
        }
        // The JVM's own code, classes, randomness and container limits.
        all.removeIf(name -> name.startsWith(System.getProperty("java.home"))
                || name.matches(".*\\.(jar|class)|/dev/u?random|/(proc|sys)/.*"));
        return all;
    }

    private static Optional<String> target(Path descriptor) {
        try {
            return Optional.of(Files.readSymbolicLink(descriptor).toString());
        } catch (NoSuchFileException closedMeanwhile) {
            return Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
