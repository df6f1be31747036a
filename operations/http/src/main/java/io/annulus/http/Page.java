package io.annulus.http;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Optional;

/**
 * A file of the ring page.
 *
 * @param type its content type
 * @param bytes what is in it
 */
public record Page(String type, byte[] bytes) {

    /** What a browser may do with the page: load its files and data from here, and nothing from anywhere else. */
    public static final String POLICY =
            "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self'; img-src 'self'; frame-ancestors 'none'";

    private static final String SCRIPT = "text/javascript; charset=utf-8";

    private static final Map<String, String> TYPES = Map.of(
            "index.html", "text/html; charset=utf-8",
            "page.js", SCRIPT,
            "draw.js", SCRIPT,
            "ring.js", SCRIPT,
            "charts.js", SCRIPT,
            "banner.js", SCRIPT,
            "live.js", SCRIPT,
            "tables.js", SCRIPT,
            "page.css", "text/css; charset=utf-8",
            "icon.svg", "image/svg+xml");

    /** The file of a path behind {@code /annulus/}; empty when there is none. */
    public static Optional<Page> at(String path) {
        String name = path.isEmpty() ? "index.html" : path;
        return Optional.ofNullable(TYPES.get(name)).map(type -> new Page(type, read(name)));
    }

    private static byte[] read(String name) {
        try (InputStream file = Page.class.getResourceAsStream("page/" + name)) {
            return file.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read the bundle resource " + name + ".", e);
        }
    }
}
