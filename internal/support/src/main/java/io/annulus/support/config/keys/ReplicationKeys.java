package io.annulus.support.config.keys;

import io.annulus.support.config.Schema;
import io.annulus.support.config.Setting;
import io.annulus.support.config.Types;
import io.annulus.support.config.Unit;
import java.util.Optional;

/** The keys of {@code annulus.replication.cfg}. */
public final class ReplicationKeys {

    public static final Schema FILE = Schema.single(
            "annulus.replication",
            "annulus-replication",
            "Requests, hinted handoff and tombstones. Nodes may differ unless a key says otherwise. A "
                    + "change restarts the request path, and requests in flight fail.");

    public static final Setting<Integer> MAX_IN_FLIGHT = FILE.declare(
            "max.in.flight",
            Types.ints(Unit.COUNT, 1, 1_000_000),
            "4096",
            "Maximum number of reads that this node coordinates at a time, and likewise of writes. Further ones wait.");

    public static final Setting<Optional<Long>> MAX_IN_FLIGHT_BYTES = FILE.declare(
            "max.in.flight.bytes",
            Types.autoOr(Types.longs(Unit.BYTES, 8 << 20, 1L << 38)),
            "auto",
            "Memory for the requests that run or wait. Each counts its key, value and context, and 256 bytes. "
                    + "Further requests are rejected. auto derives it from the heap size.");

    public static final Setting<Integer> HEDGE_PERCENT = FILE.declare(
            "hedge.percent",
            Types.ints(Unit.PERCENT, 0, 100),
            "5",
            "Budget for hedged reads (speculative retries): extra requests per 100 reads, sent to one "
                    + "more replica when a read is slower than most.");

    public static final Setting<Integer> HEDGE_MILLIS = FILE.declare(
            "hedge.millis",
            Types.ints(Unit.MILLIS, 1, 600_000),
            "250",
            "Time after which a read asks one more replica, even if the hedging budget is used up.");

    public static final Setting<Long> MAX_HINT_BYTES = FILE.declare(
            "max.hint.bytes",
            Types.longs(Unit.BYTES, 0, 1L << 50),
            "34359738368",
            "Maximum size of all hints stored for owners that are down. At the limit, this node is no stand-in, and a write tries up to 8 further nodes.");

    public static final Setting<Long> MAX_OPTIONAL_HINT_BYTES = FILE.declare(
            "max.optional.hint.bytes",
            Types.longs(Unit.BYTES, 0, 1L << 50),
            "1073741824",
            "Size of all hints above which the node stores only those that a write needs to reach W. At most half of max.hint.bytes applies. "
                    + "The journal repairs the other writes; without a journal, anti-entropy does.");

    public static final Setting<Long> MAX_HINT_HOURS = FILE.declare(
            "max.hint.hours",
            Types.longs(Unit.HOURS, 0, 87_600),
            "0",
            "Hint window: time after which no more hints are stored for an owner that stays down. "
                    + "The journal or anti-entropy repairs the rest. 0 means no limit.");

    public static final Setting<Long> MAX_FEED_BYTES = FILE.declare(
            "max.feed.bytes",
            Types.longs(Unit.BYTES, 1024, 1L << 40),
            "1073741824",
            "Maximum size of this node's change log, which serves the keyspaces with feed = true and is the backlog of the links to other regions. A write takes its key, the keyspace's name "
                    + "and 12 bytes. A reader that is further behind gets a gap, and a link a full sync.");

    public static final Setting<Long> MAX_JOURNAL_BYTES = FILE.declare(
            "max.journal.bytes",
            Types.longs(Unit.BYTES, 0, 1L << 40),
            "1073741824",
            "Maximum size of the journal of changed keys, from which this node repairs the writes that another owner missed. "
                    + "A write takes its key and 11 bytes. An owner that missed more runs anti-entropy. 0 turns the journal off.");

    public static final Setting<Long> HINT_BYTES_PER_SECOND = FILE.declare(
            "hint.bytes.per.second",
            Types.longs(Unit.BYTES_PER_SECOND, 1 << 10, 1L << 40),
            "8388608",
            "Maximum rate at which this node accepts hinted handoff and repairs from journals.");

    public static final Setting<Optional<Long>> MAX_RECENT_BYTES = FILE.declare(
            "max.recent.bytes",
            Types.autoOr(Types.longs(Unit.BYTES, 0, 1L << 40)),
            "auto",
            "Size of the cache of recent results for reads with bounded staleness. auto derives it from "
                    + "the heap size.");

    public static final Setting<Optional<Long>> MAX_WRITE_ID_BYTES = FILE.declare(
            "max.write.id.bytes",
            Types.autoOr(Types.longs(Unit.BYTES, 1 << 13, 1L << 32)),
            "auto",
            "Maximum size of the table in which the write ids of each key continue, at 9 bytes per key. When it is full, it is cleared, "
                    + "and each key's next write with an id adds 16 bytes to its record. auto derives it from the heap size.");

    public static final Setting<Long> TOMBSTONE_HOURS = FILE.declare(
            "tombstone.hours",
            Types.zeroOr(Unit.HOURS, 48, 87_600),
            "240",
            "Minimum time that a tombstone is kept. After that it is purged once all owners have it. 0 "
                    + "keeps tombstones forever. Write ids older than half this time are no "
                    + "longer accepted, and values of that age on a removed or restored node are checked with the owners. The cluster agrees on one value, and a change applies once the files of all members have it.");

    private ReplicationKeys() {}
}
