package io.annulus.support.path;

import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Expands {@code ~}, and keeps relative paths out of a working directory that a launcher deletes.
 *
 * @param base where relative paths start, if not in the working directory
 * @param disposable the directory that the launcher deletes
 */
public record UserPaths(Path home, Path working, Optional<Path> base, Optional<Path> disposable) {

    /** @throws IllegalArgumentException if the text is no usable path; the message says why */
    public static Path of(String text) {
        String home = Optional.ofNullable(System.getenv("HOME"))
                .filter(set -> !set.isEmpty())
                .orElse(System.getProperty("user.home", ""));
        try {
            return new UserPaths(
                            Path.of(text.startsWith("~") ? home : ""),
                            Path.of(""),
                            variable("ANNULUS_LAUNCHER_ROOT"),
                            variable("ANNULUS_LAUNCHER_STATE"))
                    .resolve(Path.of(text));
        } catch (InvalidPathException e) {
            throw new IllegalArgumentException(
                    e.getReason() + "; a path with non-ASCII letters needs a UTF-8 locale, such as LC_ALL=C.UTF-8", e);
        }
    }

    /** Earlier releases took every path literally, so what exists under that reading stays in use. */
    Path resolve(Path typed) {
        if (typed.isAbsolute() || Files.isRegularFile(working.resolve(typed))) {
            return typed;
        }
        if (typed.toString().startsWith("~")) {
            return base.isEmpty() && Files.exists(working.resolve(typed)) ? typed : inHome(typed);
        }
        Path path = base.map(start -> start.resolve(typed).normalize()).orElse(typed);
        if (disposable.filter(path::startsWith).isPresent()) {
            throw new IllegalArgumentException("'" + typed + "' is inside " + disposable.get()
                    + ", where ./annulus deletes files; choose another place");
        }
        return path;
    }

    private Path inHome(Path typed) {
        if (typed.startsWith("~") && home.isAbsolute()) {
            return Path.of(home + typed.toString().substring(1));
        }
        throw new IllegalArgumentException("the ~ in '" + typed + "' cannot be expanded, because "
                + (typed.startsWith("~") ? "the node's user has no home directory" : "only ~/ is supported")
                + "; use an absolute path");
    }

    private static Optional<Path> variable(String name) {
        return Optional.ofNullable(System.getenv(name)).map(Path::of);
    }
}
