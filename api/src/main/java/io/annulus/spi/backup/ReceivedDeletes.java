package io.annulus.spi.backup;

/**
 * The times of purge up to which an export has the deletes of other regions. {@code Long.MAX_VALUE} stands for all from before its start.
 *
 * @param linkedMillis for the regions that sent the keyspace then
 * @param separatedMillis for those with which its region had not caught up since a detachment or a restore
 */
public record ReceivedDeletes(long linkedMillis, long separatedMillis) {
    public static final ReceivedDeletes ALL = new ReceivedDeletes(Long.MAX_VALUE, Long.MAX_VALUE);

    public long earliestMillis() {
        return Math.min(linkedMillis, separatedMillis);
    }

    /** Whether a keyspace may have purged a delete that the export lacks. One that is still separated has not received those deletes either. */
    public boolean isBehind(PurgeHistory purges) {
        return linkedMillis < purges.announcedMillis() || separatedMillis < purges.sharedMillis();
    }
}
