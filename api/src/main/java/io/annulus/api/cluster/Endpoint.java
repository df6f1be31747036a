package io.annulus.api.cluster;

import java.util.Objects;

/**
 * The address at which a node receives messages.
 *
 * @param host an IP address or a host name
 * @param port UDP port, 1 to 65535
 */
public record Endpoint(String host, int port) implements Comparable<Endpoint> {

    public Endpoint {
        Objects.requireNonNull(host, "host");
        if (host.isBlank() || host.length() > 255) {
            throw new IllegalArgumentException(
                    "Host '" + host + "' must have 1 to 255 characters. Use the form host:port.");
        }
        if (port < 1 || port > 65535) {
            throw new IllegalArgumentException(
                    "Port " + port + " of host '" + host + "' is out of range (1 to 65535).");
        }
    }

    /**
     * Parses {@code host:port}, with an IPv6 address in brackets.
     *
     * @throws IllegalArgumentException if the text has another form; the message quotes it
     */
    public static Endpoint parse(String text) {
        int colon = text.lastIndexOf(':');
        if (colon < 1 || text.indexOf(':') != colon && !text.startsWith("[")) {
            throw new IllegalArgumentException("Address '" + text + "' is not host:port, for example 127.0.0.1:7800.");
        }
        String host = text.substring(0, colon).trim();
        if (host.startsWith("[") && host.endsWith("]")) {
            host = host.substring(1, host.length() - 1);
        }
        try {
            return new Endpoint(host, Integer.parseInt(text.substring(colon + 1).trim()));
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException(
                    "Address '" + text + "' has no port number after its last colon. Use the form host:port.", e);
        }
    }

    @Override
    public int compareTo(Endpoint other) {
        int byHost = host.compareTo(other.host);
        return byHost != 0 ? byHost : Integer.compare(port, other.port);
    }

    // Called for every message. The generated methods are slow until C2 has compiled them, and costly to compile.
    @Override
    public final boolean equals(Object other) {
        return other instanceof Endpoint that && port == that.port && host.equals(that.host);
    }

    @Override
    public final int hashCode() {
        return 31 * host.hashCode() + port;
    }

    @Override
    public String toString() {
        return host.indexOf(':') >= 0 ? "[" + host + "]:" + port : host + ":" + port;
    }
}
