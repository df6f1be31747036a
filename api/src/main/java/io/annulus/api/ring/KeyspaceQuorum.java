package io.annulus.api.ring;

import io.annulus.api.KeyspaceSettings;
import java.util.Objects;

/**
 * N, R and W of a keyspace as the ring records them. They override the configured values.
 *
 * @param keyspace its name
 * @param copies the replication factor N, 1 to 16
 * @param reads the default R, 1 to N
 * @param writes the default W, 1 to N
 */
public record KeyspaceQuorum(String keyspace, int copies, int reads, int writes) {

    public KeyspaceQuorum {
        Objects.requireNonNull(keyspace, "keyspace");
        if (copies < 1 || copies > KeyspaceSettings.MAX_COPIES) {
            throw new IllegalArgumentException("Keyspace '" + keyspace + "': N = " + copies + " is out of range (1 to "
                    + KeyspaceSettings.MAX_COPIES + ").");
        }
        if (reads < 1 || reads > copies || writes < 1 || writes > copies) {
            throw new IllegalArgumentException("Keyspace '" + keyspace + "': R = " + reads + " and W = " + writes
                    + " must both be between 1 and N = " + copies + ".");
        }
    }
}
