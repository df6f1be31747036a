package io.annulus.spi.backup;

import java.util.List;
import java.util.Optional;

/**
 * The times of purge up to which an export has the deletes of other regions. {@code Long.MAX_VALUE} stands for all from before its start.
 *
 * @param linkedMillis for the regions that sent the keyspace then
 * @param separatedMillis for those with which its region had not caught up since a detachment or a restore
 * @param sourceId by which the exported keyspace recognizes its own file
 */
public record ReceivedDeletes(long linkedMillis, long separatedMillis, long sourceId) {
    public static final ReceivedDeletes ALL = new ReceivedDeletes(Long.MAX_VALUE, Long.MAX_VALUE, 0);

    public static final ReceivedDeletes NONE = new ReceivedDeletes(0, 0, 0);

    /** @param values as texts; none for a file that does not say */
    public static Optional<ReceivedDeletes> parse(List<String> values) {
        return values.isEmpty()
                ? Optional.empty()
                : Optional.of(new ReceivedDeletes(
                        Long.parseLong(values.get(0)), Long.parseLong(values.get(1)), Long.parseLong(values.get(2))));
    }

    /** In the order in which files and messages have them. */
    public List<Long> values() {
        return List.of(linkedMillis, separatedMillis, sourceId);
    }

    /** For a file whose parts began at different times. */
    public ReceivedDeletes until(ReceivedDeletes later) {
        long linked = Math.min(linkedMillis, later.linkedMillis);
        long separated = Math.min(separatedMillis, later.separatedMillis);
        return new ReceivedDeletes(linked, separated, sourceId == later.sourceId ? sourceId : 0);
    }

    public long earliestMillis() {
        return Math.min(linkedMillis, separatedMillis);
    }
}
