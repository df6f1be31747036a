package io.annulus.support.config;

import io.annulus.api.cluster.Endpoint;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads hosts and endpoints. Resolves no names. */
public final class Addresses {

    public static final int DEFAULT_PORT = 7800;

    private static final int MAX_LENGTH = 263;
    private static final String IPV6 = "\\p{XDigit}*:\\p{XDigit}*:[\\p{XDigit}:.]*(?:%[\\w.-]+)?";
    private static final String NAME = "[\\p{L}\\d_][\\p{L}\\d_.-]{0,254}";
    private static final Pattern HOST = Pattern.compile("\\[(" + IPV6 + "|" + NAME + ")]|(" + IPV6 + "|" + NAME + ")");
    private static final Pattern WITH_PORT = Pattern.compile("(\\[.*]|[^:]*):([^:]*)");

    private Addresses() {}

    /** A host name or an IP address; brackets around an IPv6 address are dropped. */
    static String host(String text) {
        Matcher host = HOST.matcher(text);
        if (!host.matches() || text.matches("\\d+")) {
            throw new IllegalArgumentException("'" + text + "' is not a host name or an IP address");
        }
        return host.group(1) != null ? host.group(1) : host.group(2);
    }

    /**
     * Reads {@code host} or {@code host:port}. An IPv6 address needs brackets to take a port.
     *
     * @throws IllegalArgumentException if the text is neither
     */
    public static Endpoint endpoint(String text, int defaultPort) {
        if (text.length() > MAX_LENGTH) {
            throw new IllegalArgumentException("an address is longer than " + MAX_LENGTH + " characters");
        }
        Matcher parts = WITH_PORT.matcher(text);
        if (!parts.matches()) {
            if (text.matches(".*:.*:\\d{4,5}")) {
                throw new IllegalArgumentException(
                        "'" + text + "' is ambiguous: put an IPv6 address in brackets, as in [::1]:7800");
            }
            return new Endpoint(host(text), defaultPort);
        }
        long port = Unit.COUNT.parse(parts.group(2));
        if (port < 1 || port > 65_535) {
            throw new IllegalArgumentException("the port of '" + text + "' is not 1 to 65535");
        }
        return new Endpoint(host(parts.group(1).strip()), (int) port);
    }

    /** Entries are separated by commas, semicolons or spaces. Each may be quoted, and the list may be in brackets. */
    static List<Endpoint> endpoints(String text) {
        boolean inBrackets = text.matches("(?s)\\[(?!" + IPV6 + "]).*]|\\(.*\\)");
        String list = inBrackets ? text.substring(1, text.length() - 1) : text;
        return Arrays.stream(
                        list.replaceAll("(?<=[\\w\\]])\\h*+:\\h*+(?=\\d)", ":").split("[,;\\s\\h]+"))
                .map(Texts::bare)
                .filter(entry -> !entry.isEmpty())
                .map(entry -> endpoint(entry, DEFAULT_PORT))
                .distinct()
                .toList();
    }
}
