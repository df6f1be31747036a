package io.annulus.support.config.keys;

import io.annulus.support.config.Schema;
import io.annulus.support.config.Setting;
import io.annulus.support.config.Types;
import io.annulus.support.config.Unit;

/** The keys of {@code annulus.client-NAME.cfg}. */
public final class ClientKeys {

    public static final Schema FILE = Schema.factory(
            "annulus.client",
            "annulus-replication",
            "Limits for one bundle that uses keyspaces; kv:clients shows what each uses. Nodes may "
                    + "differ. A change applies at once.");

    public static final Setting<String> BUNDLE = FILE.declare(
            "bundle",
            Types.text(1024),
            "*",
            "Symbolic name of the bundle, as bundle:list -s shows it. * stands for each client that has "
                    + "no file of its own.");

    public static final Setting<Integer> OPERATIONS = FILE.declare(
            "operations",
            Types.ints(Unit.COUNT, 0, 1_000_000),
            "0",
            "Maximum number of requests in flight. Further requests are rejected. 0 means no limit.");

    public static final Setting<Long> BYTES = FILE.declare(
            "bytes",
            Types.longs(Unit.BYTES, 0, 1L << 38),
            "0",
            "Maximum size of the keys, values and contexts of the requests in flight. Further requests "
                    + "are rejected. 0 means no limit.");

    public static final Setting<Integer> PER_SECOND = FILE.declare(
            "perSecond",
            Types.ints(Unit.COUNT, 0, 1_000_000),
            "0",
            "Maximum number of requests started per second. Further requests are rejected. 0 means no " + "limit.");

    private ClientKeys() {}
}
