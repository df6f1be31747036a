package io.annulus.internal;

import io.annulus.api.KeyspaceSettings;

/** The advice for a value that exceeds its keyspace's limit. Pure. */
public final class ValueLimit {

    private ValueLimit() {}

    /** Ends a sentence that has named another remedy. */
    public static String orRaise(KeyspaceSettings keyspace) {
        return keyspace.maxValueBytes() == KeyspaceSettings.MAX_VALUE_BYTES
                ? "because maxValueBytes is at its maximum."
                : "or raise maxValueBytes in annulus.keyspace-" + keyspace.name() + ".cfg on every node.";
    }
}
