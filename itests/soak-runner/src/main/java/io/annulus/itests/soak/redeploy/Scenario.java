package io.annulus.itests.soak.redeploy;

/** A way to replace the instances. */
enum Scenario {
    /** An old instance gets SIGTERM when its successor is ready. The next successor starts at once, as in a Kubernetes Deployment. */
    NEW_FIRST,
    /** The successor starts when the old instance has exited. */
    OLD_FIRST,
    /** Rounds alternate between those two orders, and one instance in each is killed. */
    KILL,
    /** The number of instances goes from 3 to 1, 6, 0 and 3. */
    SCALE,
    /** Members with the default settings return under their names with empty disks. */
    SAME_NAMES
}
