package io.annulus.exam;

import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.CodeSource;
import org.ops4j.pax.exam.Option;

/**
 * The local Maven repository that the tests were resolved from: the one that Pax Exam's own jar lies in, wherever a build or an
 * editor keeps it.
 *
 * @param directory absolute
 */
record LocalRepository(Path directory) {

    /** The folders of {@code org/ops4j/pax/exam/pax-exam/4.14.0} and the jar. */
    private static final int DEPTH = 7;

    static LocalRepository find() {
        CodeSource source = Option.class.getProtectionDomain().getCodeSource();
        Path jar = Path.of(URI.create(source.getLocation().toString()));
        Path directory = jar;
        for (int i = 0; i < DEPTH; i++) {
            directory = directory.getParent();
            if (directory == null) {
                throw notFrom(jar);
            }
        }
        if (!directory
                .resolve("org/ops4j/pax/exam")
                .equals(jar.getParent().getParent().getParent())) {
            throw notFrom(jar);
        }
        return new LocalRepository(directory);
    }

    private static IllegalStateException notFrom(Path jar) {
        return new IllegalStateException(
                "Pax Exam was loaded from " + jar + ", which is not in a local Maven repository."
                        + " Karaf is installed from that repository, so run the tests with Maven.");
    }

    /** Where an artifact lies, whose end is its classifier and type. */
    Path file(String group, String artifact, String version, String end) {
        Path file = directory
                .resolve(group.replace('.', '/'))
                .resolve(artifact)
                .resolve(version)
                .resolve(artifact + "-" + version + end);
        if (!Files.isRegularFile(file)) {
            throw new IllegalStateException(
                    file + " is missing. Add the dependency annulus-pax-exam, which provides it.");
        }
        return file;
    }
}
