package io.annulus.api;

/**
 * Requirements on the acknowledgements of a write, in addition to W.
 *
 * @param domains the minimum number of distinct racks, or 0
 * @param synced the minimum number of replicas that have synced their commit log, or 0
 */
public record Spread(int domains, int synced) {

    /** No further requirement. */
    public static final Spread ANY = new Spread(0, 0);

    public Spread {
        if (domains < 0
                || domains > KeyspaceSettings.MAX_COPIES
                || synced < 0
                || synced > KeyspaceSettings.MAX_COPIES) {
            throw new IllegalArgumentException("Cannot require acknowledgements from " + domains + " racks with "
                    + synced + " synced. Both numbers must be 0 to " + KeyspaceSettings.MAX_COPIES + ".");
        }
    }

    /** The text that follows the number of acknowledgements in a message; empty if there is no requirement. */
    @Override
    public String toString() {
        return (domains == 0 ? "" : " in " + domains + " racks")
                + (synced == 0 ? "" : ", " + synced + " of them synced,");
    }
}
