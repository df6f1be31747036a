package io.annulus.support.config.system;

import io.annulus.support.config.ConfigFile;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads {@code .cfg} files from the disk. */
public final class DiskFiles {

    private static final String ENVIRONMENT = "env:";

    private DiskFiles() {}

    /** @throws UncheckedIOException if the file cannot be read */
    public static ConfigFile read(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            return ConfigFile.parse(
                    file.getFileName().toString(), in.readNBytes(ConfigFile.MAX_BYTES + 1), DiskFiles::variable);
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read the configuration file " + file + ": " + e, e);
        }
    }

    /** The file itself, or the files {@code annulus*.cfg} of a directory in order of name. */
    public static List<ConfigFile> readAll(Path fileOrDirectory) {
        if (!Files.isDirectory(fileOrDirectory)) {
            return List.of(read(fileOrDirectory));
        }
        try (Stream<Path> files = Files.list(fileOrDirectory)) {
            List<ConfigFile> found = files.filter(
                            file -> file.getFileName().toString().matches("(?i)annulus.*\\.cfg"))
                    .sorted()
                    .map(DiskFiles::read)
                    .toList();
            if (found.isEmpty()) {
                throw new IllegalArgumentException("The directory " + fileOrDirectory + " has no annulus.*.cfg file.");
            }
            return found;
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot list the configuration in " + fileOrDirectory + ": " + e, e);
        }
    }

    /** A system property, or for {@code env:NAME} an environment variable. */
    public static Optional<String> variable(String name) {
        if (name.startsWith(ENVIRONMENT)) {
            return Optional.ofNullable(System.getenv(name.substring(ENVIRONMENT.length())));
        }
        return name.isEmpty() ? Optional.empty() : Optional.ofNullable(System.getProperty(name));
    }
}
