package io.annulus.itests.soak.load;

import io.annulus.itests.soak.check.LockModel;
import io.annulus.itests.soak.cluster.Cluster;
import io.annulus.itests.soak.cluster.Node;
import io.annulus.itests.soak.cluster.Reply;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Tries a lock that other lanes want too, and holds it briefly. */
record Locking(Caller caller, String name, String holder, LockModel lock) implements Workload {
    private static final long HOLD_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    @Override
    public void step() {
        Node node = caller.anyNode();
        long before = lock.highest();
        Reply grant = caller.call(node, "lock", Cluster.LINEARIZABLE, name, holder);
        if (!grant.ending().succeeded() || grant.fields().isEmpty()) {
            return;
        }
        long token = Long.parseLong(grant.fields().get(0));
        caller.judge("locks", grant, name, lock.granted(before, token));
        LockSupport.parkNanos(HOLD_NANOS);
        long meanwhile = lock.highest();
        Reply release = caller.call(node, "unlock", Cluster.LINEARIZABLE, name, holder);
        if (release.fields().equals(List.of("true"))) {
            caller.judge("locks", release, name, lock.stillValid(meanwhile, token));
        }
    }

    @Override
    public void readBack() {
        step();
    }
}
