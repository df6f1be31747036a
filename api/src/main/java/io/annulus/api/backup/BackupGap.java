package io.annulus.api.backup;

import io.annulus.api.admin.KeyspaceRange;
import java.util.List;
import java.util.Objects;

/**
 * A range in which an incomplete backup may lack acknowledged writes.
 *
 * @param cause one of the constants; later releases may add others
 * @param nodes the names of the nodes that may have the missing writes
 */
public record BackupGap(KeyspaceRange range, String cause, List<String> nodes) {
    /** Too many owners of these arcs were down or had lost their data. */
    public static final String ABSENT_OWNERS = "absent-owners";

    /** The range was in doubt or corrupt on too many owners. */
    public static final String IN_DOUBT = "in-doubt";

    /** W or more nodes were unreachable or lacked hints. They may have acknowledged writes of any key as stand-ins. Strict quorum writes are not affected. */
    public static final String STAND_INS = "stand-ins";

    public BackupGap {
        Objects.requireNonNull(range, "range");
        Objects.requireNonNull(cause, "cause");
        nodes = List.copyOf(nodes);
    }
}
