package io.annulus.replication.keyspace.keys;

import io.annulus.api.Session;
import io.annulus.api.ring.Token;
import io.annulus.internal.session.Floor;
import io.annulus.internal.session.Floors;
import io.annulus.internal.session.SessionLog;
import io.annulus.replication.node.context.KeyspaceState;
import io.annulus.replication.node.context.NodeContext;
import java.util.Optional;

/**
 * What a client's session knows of the key of one operation. A token has room for some dozens of keys, and nothing is dropped from it.
 * What is seen of a further key is seen only once a majority of its owners holds it, and so every later operation of the session looks
 * at a majority first: of a listed key, too, something later may not have fitted. Owned by the event loop.
 */
public final class SessionKey {

    private final SessionLog session;
    private final long hash;
    private final Floor floor;
    private final long outlivedTimestamp;
    private final boolean mayBeUnlisted;
    private final boolean isCausal;

    private final int region;

    private SessionKey(Session session, String keyspace, Token token, int region, long outlivedTimestamp) {
        this.outlivedTimestamp = outlivedTimestamp;
        this.region = region;
        Floors floors = SessionLog.of(session).floors();
        this.session = SessionLog.of(session);
        this.hash = Floors.hash(keyspace, token);
        this.floor = floors.floor(hash);
        this.mayBeUnlisted = !floors.isWhole();
        this.isCausal = floors.isCausal();
    }

    static Optional<SessionKey> of(Optional<Session> session, String keyspace, Token token) {
        return session.isEmpty() ? Optional.empty() : Optional.of(new SessionKey(session.get(), keyspace, token, 0, 0));
    }

    /** For an operation that may see something which the token cannot list. */
    static Optional<SessionKey> of(Optional<Session> session, NodeContext node, KeyspaceState keyspace, Token token) {
        return session.map(given -> new SessionKey(
                given,
                keyspace.name(),
                token,
                SessionMigration.regionOf(node, keyspace.name()),
                keyspace.rules()
                        .maxTtl()
                        .highest()
                        .outlivedTimestamp(node.time().millis())));
    }

    /** A new session that has seen only this. Any thread. */
    public static Session sessionAfter(String keyspace, Token token, Floor seen) {
        Session session = Session.begin();
        new SessionKey(session, keyspace, token, 0, 0).saw(seen, true);
        return session;
    }

    /** What the session has seen of the key, as far as it is listed. Under a greatest TTL an old floor guards only against expired values, and its record may be gone. */
    Floor floor() {
        return Long.compareUnsigned(floor.timestamp(), outlivedTimestamp) < 0 ? Floor.NONE : floor;
    }

    /** Whether the session may have seen more of the key than is listed: then a majority of the owners holds what was seen. */
    boolean mayBeUnlisted() {
        return mayBeUnlisted;
    }

    /** Whether a majority must hold everything that the session sees, before the operation completes. */
    boolean isCausal() {
        return isCausal;
    }

    /**
     * Notes what the operation showed or wrote.
     *
     * @param held whether a majority of the owners is known to hold it
     * @return false when it could not be noted, and a majority has to hold it first
     */
    boolean saw(Floor seen, boolean held) {
        if (seen.isNone() || !isCausal && session.saw(hash, floor, seen)) {
            return true;
        }
        if (held && region != 0) {
            session.sawMoreIn(region);
        } else if (held) {
            session.sawMore();
        }
        return held;
    }
}
