package io.annulus.api;

/**
 * The limits of one client on a node, across all keyspaces. Operations beyond them are rejected and not applied. 0 means no limit.
 *
 * @param operations the maximum number of operations in flight
 * @param bytes the maximum size of their keys, values and contexts
 * @param perSecond the maximum number of operations started per second
 */
public record ClientLimits(int operations, long bytes, int perSecond) {

    /** No limits. */
    public static final ClientLimits NONE = new ClientLimits(0, 0, 0);

    public ClientLimits {
        if (operations < 0 || bytes < 0 || perSecond < 0) {
            throw new IllegalArgumentException("Client limits must not be negative: " + operations + " operations, "
                    + bytes + " bytes, " + perSecond + " operations per second. Use 0 for no limit.");
        }
    }
}
