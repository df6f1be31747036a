package io.annulus.spi.version;

import io.annulus.api.KeyspaceKind;
import io.annulus.api.version.RecordKind;
import io.annulus.api.version.Versioning;

/** Checks records that come from outside the ring. A record of another kind would be taken for corruption in every later join. Pure. */
public final class RecordKinds {

    private RecordKinds() {}

    /**
     * Whether a keyspace of a kind can hold a record.
     *
     * @throws io.annulus.api.version.CorruptRecordException if the record is corrupt
     */
    public static boolean fits(KeyspaceKind kind, Versioning versioning, byte[] record) {
        if (versioning.view(record).kind() == RecordKind.CAUSAL) {
            return kind == KeyspaceKind.CAUSAL;
        }
        boolean isAcceptorState = versioning.rank(record) == Versioning.NO_RANK;
        return kind == (isAcceptorState ? KeyspaceKind.LINEARIZABLE : KeyspaceKind.LAST_WRITE_WINS);
    }
}
