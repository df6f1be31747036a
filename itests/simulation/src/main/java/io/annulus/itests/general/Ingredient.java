package io.annulus.itests.general;

import java.util.List;
import java.util.Locale;

/** What a seed can draw: a feature, a group of faults, or an action of the operator. */
public enum Ingredient {
    CAUSAL(Kind.FEATURE, 70),
    LAST_WRITE_WINS(Kind.FEATURE, 35),
    LINEARIZABLE(Kind.FEATURE, 40),
    VERSION_BOUND(Kind.FEATURE, 15),
    CRDTS(Kind.FEATURE, 40, CAUSAL),
    WRITE_IDS(Kind.FEATURE, 50),
    SESSIONS(Kind.FEATURE, 40, CAUSAL),
    LEASES(Kind.FEATURE, 25, LINEARIZABLE),
    FEEDS(Kind.FEATURE, 25),
    WATCHES(Kind.FEATURE, 20),
    ITERATION(Kind.FEATURE, 30),
    PURGE(Kind.FEATURE, 15),
    /** Origins are retired from the contexts of keys that many incarnations have written. */
    RETIREMENT(Kind.FEATURE, 10, PURGE, CAUSAL),
    REGIONS(Kind.FEATURE, 7, CAUSAL),
    /** The production storage engine on simulated files, instead of maps. */
    LSM(Kind.FEATURE, 4),

    NETWORK_FAULTS(Kind.FAULT, 55),
    PROCESS_FAULTS(Kind.FAULT, 40),
    DISK_FAULTS(Kind.FAULT, 20),
    CLOCK_FAULTS(Kind.FAULT, 20),
    /** Moved directories, new file owners and new addresses. */
    RELOCATIONS(Kind.FAULT, 15),
    /** Corrupt, replaced and rolled-back disks, and nodes that die. */
    DATA_LOSS(Kind.FAULT, 20),
    LINK_CUTS(Kind.FAULT, 6, REGIONS),

    /** More time than {@code tombstone.hours} passes. */
    LEAP(Kind.ACTION, 25, PURGE),
    ROLLING_RESTART(Kind.ACTION, 25),
    /** A setting is edited, and some or all nodes are restarted one by one. */
    EDIT_SETTING(Kind.ACTION, 25),
    ALTER_COPIES(Kind.ACTION, 25),
    JOIN(Kind.ACTION, 35),
    LEAVE(Kind.ACTION, 30),
    /** A node is stopped or cut off until a later step brings it back. */
    ABSENCE(Kind.ACTION, 30),
    /** An absent node is removed or replaced, although it may still run. */
    REMOVE_ABSENT(Kind.ACTION, 20, ABSENCE),
    /** Two owners die and are removed, and the loss is accepted later. */
    LOSE_MAJORITY(Kind.ACTION, 12),
    RESTORE_NODE(Kind.ACTION, 15),
    /** All nodes of a cluster, or of one region, are restored from their snapshots. */
    RESTORE_RING(Kind.ACTION, 15),
    TRUNCATE(Kind.ACTION, 15),
    DROP_AND_CREATE(Kind.ACTION, 12),
    /** Exports are taken, and later merged into any region, with pauses. */
    IMPORT(Kind.ACTION, 20),
    /** Links are paused, detached and added again. */
    RELINK(Kind.ACTION, 8, REGIONS),
    /** Another region becomes the home of the linearizable keyspace. */
    FAIL_OVER(Kind.ACTION, 3, REGIONS, LINEARIZABLE),
    /** Each ring begins at feature level 4, which most reach from a stored ring of level 2 or 3, and is upgraded node by node. */
    UPGRADE(Kind.ACTION, 12),

    /** All nodes update one causal key, or change one counter, at the same moment. */
    CONTENTION(Kind.FEATURE, 20, CAUSAL),
    /** The first ring has two or three zones and little space for optional hints. One zone is lost for a while, and at times one more node. */
    ZONE_LOSS(Kind.ACTION, 10),
    /** Nodes get {@code join = auto}, at times beside an open plan or without the files of the keyspaces. */
    AUTO_JOIN(Kind.ACTION, 15),
    /** The nodes take scheduled backups, on disks that are slow and at times full. The operator restores them in place and into a new cluster, and starts clones. */
    BACKUPS(Kind.FEATURE, 8),
    /** Values get a TTL or an instant, or keep their expiry. */
    EXPIRY(Kind.FEATURE, 30),
    /** Nodes start with a wrong clock, cut off or among the others. */
    WRONG_BOOT(Kind.ACTION, 15, EXPIRY),
    /** The file or bundle of a keyspace is away on some or all nodes, or one node has a further one for a moment. */
    KEYSPACE_AWAY(Kind.ACTION, 15),
    /** The operator changes any setting of a keyspace with {@code kv:keyspace-set}. */
    KEYSPACE_SET(Kind.ACTION, 15),
    /** Most voters are lost, and the operator runs {@code kv:recover}. A lost node may start again afterwards. */
    RECOVER(Kind.ACTION, 8),
    /** One member is restored with {@code --all-nodes}, and the others are not. */
    PARTIAL_RESTORE(Kind.ACTION, 8),

    BATCHES(Kind.FEATURE, 25),
    FIRST_OWNERS(Kind.FEATURE, 15, CAUSAL),
    /** A keyspace whose siblings a function merges, which some nodes lack. */
    MERGE_FUNCTION(Kind.FEATURE, 15),
    /** Fallbacks, demands on racks and syncs, bounded and conditional reads, and calls without options. */
    RARE_OPTIONS(Kind.FEATURE, 20),
    TYPED_MAP(Kind.FEATURE, 15),
    JCACHE(Kind.FEATURE, 10, LINEARIZABLE),
    /** Locks and leader elections. */
    LOCKS(Kind.FEATURE, 8, LEASES),
    /** Drains, maintenance, repair rounds, flushes and scrubs. */
    CHORES(Kind.ACTION, 20),
    /** A new keyspace is exported to a file, changed, imported from that file and dropped. */
    ROUND_TRIP(Kind.ACTION, 10),
    /** Some or all disks fill to their reserve. Data is deleted, truncated or dropped, or the disks stay full during later steps. */
    FILLING_DISKS(Kind.ACTION, 15),
    /** The keyspaces without siblings have a greatest TTL, which may be raised, and the clients rest until their keys are dropped. */
    GREATEST_TTL(Kind.ACTION, 2, LAST_WRITE_WINS, LINEARIZABLE, EXPIRY),
    /** In the end the first ring becomes disposable, and its nodes are replaced, killed and scaled during faults. */
    REDEPLOY(Kind.FEATURE, 5),
    /** To the end of the run, all background work is held to at most a quarter of its guaranteed rates. In half of the seeds, calls queue too. */
    FULL_LOAD(Kind.FEATURE, 20),
    /** Clients that use the causal keyspace as a map, without options. */
    DEFAULT_CALLS(Kind.FEATURE, 35, CAUSAL),
    /** A consistent and an available map, which their first callers create during the run. */
    MAPS(Kind.FEATURE, 15, LINEARIZABLE);

    enum Kind {
        FEATURE,
        FAULT,
        ACTION
    }

    final Kind kind;

    /** The share of seeds that draw it, in percent. More get it as a need of another. */
    final int percent;

    final List<Ingredient> needs;

    Ingredient(Kind kind, int percent, Ingredient... needs) {
        this.kind = kind;
        this.percent = percent;
        this.needs = List.of(needs);
    }

    /** The name on the command line and in reports. */
    public String text() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
