package io.annulus.spi.backup;

/**
 * The times of purge up to which an export has the deletes of other regions. {@code Long.MAX_VALUE} stands for all from before its start.
 *
 * @param linkedMillis for the regions that sent the keyspace then
 * @param separatedMillis for those with which its region had not caught up since a detachment or a restore
 * @param sourceId by which the exported keyspace recognizes its own file
 */
public record ReceivedDeletes(long linkedMillis, long separatedMillis, long sourceId) {
    public static final ReceivedDeletes ALL = new ReceivedDeletes(Long.MAX_VALUE, Long.MAX_VALUE, 0);

    public long earliestMillis() {
        return Math.min(linkedMillis, separatedMillis);
    }
}
