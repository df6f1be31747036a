package io.annulus.api;

import java.util.Objects;

/**
 * A user of a node's keyspaces; in Karaf, a bundle.
 *
 * @param name the bundle's symbolic name
 * @param version its version
 * @param id its bundle id, as {@code bundle:list} shows it
 */
public record Client(String name, String version, long id) {

    public Client {
        Objects.requireNonNull(name, "name");
        Objects.requireNonNull(version, "version");
    }

    @Override
    public String toString() {
        return name + " " + version + " [" + id + "]";
    }
}
