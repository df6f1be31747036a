package io.annulus.support.config.keys;

import io.annulus.support.config.Schema;
import io.annulus.support.config.Setting;
import io.annulus.support.config.Types;
import io.annulus.support.config.Unit;
import io.annulus.support.config.Values;

/** The keys of {@code annulus.membership.cfg}. */
public final class MembershipKeys {

    public static final Schema FILE = Schema.single(
            "annulus.membership",
            "annulus-membership",
            "Gossip and failure detection. The file must be the same on all nodes. A change restarts this"
                    + " node's gossip.");

    public static final Setting<Integer> PROBE_INTERVAL_MILLIS = FILE.declare(
            "probe.interval.millis",
            Types.ints(Unit.MILLIS, 50, 10_000),
            "250",
            "Time between gossip rounds. Each round probes a few members.");

    public static final Setting<Integer> SUSPECT_MILLIS = FILE.declare(
            "suspect.millis",
            Types.ints(Unit.MILLIS, 100, 1_000_000),
            "1250",
            "Time without a reply after which a member is marked suspect, 2 to 100 probe intervals. Reads"
                    + " try suspects last.");

    public static final Setting<Integer> DOWN_MILLIS = FILE.declare(
            "down.millis",
            Types.ints(Unit.MILLIS, 150, 2_000_000),
            "2500",
            "Time without a reply after which a member is marked down: at least one probe interval more "
                    + "than suspect.millis, and at most 200 intervals.");

    public static final Setting<Integer> PAUSE_LIMIT_MILLIS = FILE.declare(
            "pause.limit.millis",
            Types.ints(Unit.MILLIS, 50, 60_000),
            "1000",
            "If a gossip round starts this much too late, the node concludes that it was paused itself, "
                    + "and does not blame other members for the silence.");

    static {
        FILE.require(MembershipKeys::checkTogether);
    }

    private MembershipKeys() {}

    private static void checkTogether(Values values) {
        int interval = values.get(PROBE_INTERVAL_MILLIS);
        requireBetween(values, SUSPECT_MILLIS, 2 * interval, 100 * interval);
        requireBetween(values, DOWN_MILLIS, values.get(SUSPECT_MILLIS) + interval, 200 * interval);
    }

    private static void requireBetween(Values values, Setting<Integer> setting, int min, int max) {
        if (values.get(setting) < min || values.get(setting) > max) {
            throw values.invalid(
                    setting, "does not fit the other times. Allowed with them: " + min + " to " + max + ".");
        }
    }
}
