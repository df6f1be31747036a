package io.annulus.replication.osgi;

/** The reasons for which Declarative Services deactivates a component, from its {@code ComponentConstants}. */
final class Deactivation {

    private static final int REFERENCE = 2;
    private static final int DISPOSED = 5;
    private static final int BUNDLE_STOPPED = 6;

    private Deactivation() {}

    /** Whether the request path closes too. It may do so later, and its users must find it unchanged until they have let go. */
    static boolean endsRequestPath(int reason) {
        return reason == REFERENCE || reason == DISPOSED || reason == BUNDLE_STOPPED;
    }
}
