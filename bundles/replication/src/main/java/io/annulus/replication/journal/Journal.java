package io.annulus.replication.journal;

import io.annulus.api.admin.FeatureLevel;
import io.annulus.api.ring.Ring;
import io.annulus.api.ring.Token;
import io.annulus.api.runtime.Completion;
import io.annulus.api.storage.Durability;
import io.annulus.api.storage.StorageEngine;
import io.annulus.api.version.Versioning;
import io.annulus.replication.context.KeyspaceState;
import io.annulus.replication.context.NodeContext;
import io.annulus.support.loop.Completions;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The journal of changed keys: the writes that this node takes as an owner, in order. It has no entries for streaming, anti-entropy or
 * its own repairs, and none while there is no other owner that could use them. Owned by the event loop.
 */
public final class Journal {
    private static final String TABLE = "_journal";

    private final NodeContext node;
    private final Versioning versioning;
    private final KeyLog log;
    private final ChangeLog changes;
    private final RecentHashes recent;
    private final long maxBytes;

    /** @param maxBytes how much is kept for owners that are behind; 0 turns the journal off */
    public Journal(NodeContext node, StorageEngine storage, Versioning versioning, long maxBytes, ChangeLog changes) {
        this.changes = changes;
        this.node = node;
        this.versioning = versioning;
        this.log = new KeyLog(node.loop(), storage, TABLE);
        this.recent = new RecentHashes(node.runtime().time());
        this.maxBytes = maxBytes;
    }

    /** Notes a write in the journal and the change log, and starts its append with the completion to use. */
    public void write(
            KeyspaceState keyspace,
            Token token,
            byte[] key,
            byte[] record,
            boolean isRelayed,
            Completion<Durability> done,
            Consumer<Completion<Durability>> append) {
        changes.around(keyspace, key, record.length, isRelayed, note(keyspace, token, key, record, done), append);
    }

    private Completion<Durability> note(
            KeyspaceState keyspace, Token token, byte[] key, byte[] record, Completion<Durability> done) {
        if (!isShared(keyspace)) {
            return done;
        }
        long hash = versioning.digest(record) ^ token.low();
        if (maxBytes > 0) {
            log.add(new LoggedKey(keyspace.name(), key, hash));
        }
        return Completions.then(done, durability -> {
            recent.add(hash);
            done.onResult(durability);
        });
    }

    /** Whether this node has recently stored the write with that hash. False proves nothing. */
    public boolean hasStored(long hash) {
        return recent.contains(hash);
    }

    public KeyLog log() {
        return log;
    }

    public long maxBytes() {
        return maxBytes;
    }

    private boolean isShared(KeyspaceState keyspace) {
        Optional<Ring> ring = node.ring().current();
        return keyspace.settings().copies() > 1
                && ring.isPresent()
                && ring.get().featureLevel() >= FeatureLevel.SECOND
                && ring.get().members().size() > 1;
    }
}
