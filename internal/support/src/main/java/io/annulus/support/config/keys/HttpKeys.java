package io.annulus.support.config.keys;

import io.annulus.support.config.Schema;
import io.annulus.support.config.Setting;
import io.annulus.support.config.Types;
import io.annulus.support.config.ValueType;
import java.util.Optional;

/** The keys of {@code annulus.http.cfg}. */
public final class HttpKeys {

    private static final ValueType<String> NAME =
            Types.matching("[\\p{L}\\d_.-]{1,128}", "one name of 1 to 128 letters, digits, '_', '.' or '-'");

    public static final Schema FILE = Schema.single(
            "annulus.http",
            "annulus-http",
            "Access to the status page and the metrics (Karaf feature annulus-http). Nodes may differ. A change applies at once. "
                    + "While this file has an invalid value or an unknown key, both answer 503.");

    public static final Setting<Optional<String>> ROLE = FILE.declare(
            "role",
            Types.optional(NAME),
            "",
            "Karaf role, such as viewer, that a user needs for the status page and the metrics. Users log in with HTTP Basic "
                    + "authentication. If empty, no login is required. Health checks never require a login.");

    public static final Setting<String> REALM =
            FILE.declare("realm", NAME, "karaf", "JAAS realm that authenticates users if a role is set.");

    private HttpKeys() {}
}
