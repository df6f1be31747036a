package io.annulus.replication.keyspace.keys;

import io.annulus.api.Context;
import io.annulus.api.WriteOptions;
import io.annulus.api.ring.Token;
import io.annulus.internal.PriorRead;
import io.annulus.internal.session.Floor;
import io.annulus.internal.session.SessionLog;
import io.annulus.replication.node.context.KeyspaceState;
import io.annulus.replication.quorum.write.Acks;
import io.annulus.replication.quorum.write.PutCommand;
import io.annulus.replication.quorum.write.Replacement;
import io.annulus.replication.quorum.write.WriteIntent;
import io.annulus.spi.message.AckDemand;
import java.util.Optional;

/**
 * A validated put or delete, as the consumer requested it.
 *
 * @param token token of the key, computed on the consumer's thread
 * @param key the key
 * @param value the value, empty for a delete
 * @param replacement what it replaces
 * @param options the preferred options, with their fallbacks
 * @param firstOwners the number of owners to use, 0 for all
 * @param generation the keyspace's wire name at the time when the value was read, if the write must not outlast a truncation
 *
 */
public record PutRequest(
        Token token,
        byte[] key,
        Optional<byte[]> value,
        Replacement replacement,
        WriteOptions options,
        int firstOwners,
        Optional<String> generation) {

    public PutRequest(byte[] key, Optional<byte[]> value, WriteOptions options, int firstOwners) {
        this(
                Token.of(key),
                key,
                value,
                options.isOverwriting()
                        ? PriorRead.seenIn(options.context())
                                .map(Replacement::afterRead)
                                .orElse(Replacement.OVERWRITE)
                        : new Replacement(WriteIntent.REPLACE, options.context().toBytes()),
                options,
                firstOwners,
                Optional.empty());
    }

    /**
     * The command for one attempt.
     *
     * @param level the preferred options or one of their fallbacks
     * @param expiryMillis wall time at which the value expires, 0 for never
     */
    PutCommand command(KeyspaceState keyspace, WriteOptions level, long leftMillis, long expiryMillis, Floor floor) {
        boolean isCausal = level.session()
                .filter(session -> SessionLog.of(session).floors().isCausal())
                .isPresent();
        boolean sloppy = level.writeId().isEmpty()
                && firstOwners == 0
                && !keyspace.rules().isBounded()
                && level.sloppy().orElse(keyspace.settings().sloppy() && !isCausal);
        AckDemand demand = new AckDemand(Acks.of(level), sloppy, level.spread());
        return new PutCommand(
                token, key, replacement, value, demand, (int) leftMillis, expiryMillis, floor, level.writeId());
    }

    WriteIntent intent() {
        return replacement.intent();
    }

    public PutRequest with(WriteIntent other, byte[] context) {
        return new PutRequest(token, key, value, new Replacement(other, context), options, firstOwners, generation);
    }

    /** The same overwrite, if its caller's read is not to be used. Its options then equal those of others, which can share its write. */
    PutRequest withoutRead() {
        WriteOptions current = options.withContext(Context.CURRENT);
        return new PutRequest(token, key, value, Replacement.OVERWRITE, current, firstOwners, generation);
    }

    public PutRequest onlyIn(String wireName) {
        return new PutRequest(token, key, value, replacement, options, firstOwners, Optional.of(wireName));
    }

    /** The memory that the request holds. */
    long bytes() {
        return (long) key.length + replacement.seen().length + (value.isPresent() ? value.get().length : 0);
    }
}
