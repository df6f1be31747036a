package io.annulus.support.config.keys;

import io.annulus.support.config.Schema;
import io.annulus.support.config.Setting;
import io.annulus.support.config.Types;
import io.annulus.support.config.Unit;

/** The keys of {@code annulus.repair.cfg}. */
public final class RepairKeys {

    public static final Schema FILE = Schema.single(
            "annulus.repair",
            "annulus-repair",
            "Streaming, anti-entropy and scrub. Nodes may differ. A change restarts them, and streaming "
                    + "resumes where it was.");

    public static final Setting<Integer> PAGE_BYTES = FILE.declare(
            "page.bytes",
            Types.ints(Unit.BYTES, 4096, 4 << 20),
            "262144",
            "Size of the records in one streaming message. A larger record is sent by itself.");

    public static final Setting<Integer> PARALLEL_RANGES = FILE.declare(
            "parallel.ranges",
            Types.ints(Unit.COUNT, 1, 64),
            "4",
            "Number of ranges that are streamed to this node at a time. It is multiplied by the round trip "
                    + "to the sources in units of 5 ms, up to 64 ranges."
                    + " Small keyspaces get four times as many, and a former owner hands over this many at a time.");

    public static final Setting<Integer> SERVED_PAGES = FILE.declare(
            "served.pages",
            Types.ints(Unit.COUNT, 1, 64),
            "4",
            "Number of pages that this node reads for other nodes at a time. Up to 64 further requests "
                    + "wait for half a second, and others are retried.");

    public static final Setting<Integer> ABSENT_MILLIS = FILE.declare(
            "absent.millis",
            Types.ints(Unit.MILLIS, 0, 3_600_000),
            "30000",
            "Time that a former owner must be down before streaming skips it, provided that enough other "
                    + "replicas remain.");

    public static final Setting<Integer> BYTES_PER_SECOND = FILE.declare(
            "bytes.per.second",
            Types.ints(Unit.BYTES_PER_SECOND, 64 << 10, Integer.MAX_VALUE),
            "16777216",
            "Rate limit for data that this node receives through anti-entropy and the repair of "
                    + "corruption. Streaming to new owners has its own limit; see kv:job.");

    public static final Setting<Integer> COMPARE_SECONDS = FILE.declare(
            "compare.seconds",
            Types.ints(Unit.SECONDS, 0, 2_592_000),
            "86400",
            "Anti-entropy period: time in which the Merkle tree of each arc is checked once against each "
                    + "other owner. 0 disables anti-entropy.");

    public static final Setting<Long> SCRUB_SECONDS = FILE.declare(
            "scrub.seconds",
            Types.zeroOr(Unit.SECONDS, 3_600, 31_536_000),
            "1209600",
            "Scrub period: time in which all data on disk is read and its checksums are verified. 0 "
                    + "disables the scrub.");

    private RepairKeys() {}
}
