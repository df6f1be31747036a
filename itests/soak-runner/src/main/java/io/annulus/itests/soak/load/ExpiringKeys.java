package io.annulus.itests.soak.load;

import io.annulus.itests.soak.check.Ending;
import io.annulus.itests.soak.check.KeyModel;
import io.annulus.itests.soak.check.Moment;
import io.annulus.itests.soak.cluster.Cluster;
import io.annulus.itests.soak.cluster.Reply;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** Writes keys that expire and never recur. It remembers only those that may be alive; every lower number must read as absent. */
final class ExpiringKeys implements Workload {
    private static final long TTL_MILLIS = Cluster.MAX_TTL_MILLIS;
    private static final int VALUE_BYTES = 100;

    /** For the cluster's confirmed time, and for a write that is applied after its call has failed. */
    private static final long SLACK_MILLIS = 5_000;

    private record Put(int number, Ending ending, Moment start, Moment end) {}

    private final Caller caller;
    private final String keyspace;
    private final String prefix;
    private final Deque<Put> alive = new ArrayDeque<>();
    private int next;

    ExpiringKeys(Caller caller, String keyspace, String prefix) {
        this.caller = caller;
        this.keyspace = keyspace;
        this.prefix = prefix;
    }

    @Override
    public void step() {
        Moment start = now();
        Reply reply = caller.call("put", keyspace, prefix + next, 1, VALUE_BYTES, TTL_MILLIS);
        alive.add(new Put(next++, reply.ending(), start, now()));
        int expired = countExpired(start);
        if (expired > 0 && caller.draw(2) == 0) {
            checkExpired(caller.draw(expired));
        } else {
            checkAlive(List.copyOf(alive).get(caller.draw(alive.size())));
        }
    }

    @Override
    public void readBack() {
        int expired = countExpired(now());
        if (expired > 0) {
            checkExpired(expired - 1);
        }
        alive.forEach(this::checkAlive);
    }

    private Moment now() {
        return new Moment(caller.millis(), System.currentTimeMillis());
    }

    private int countExpired(Moment now) {
        while (!alive.isEmpty() && now.leastMillisSince(alive.element().end) > TTL_MILLIS + SLACK_MILLIS) {
            alive.remove();
        }
        return next - alive.size();
    }

    private void checkExpired(int number) {
        Reply read = caller.call("get", keyspace, prefix + number);
        if (read.ending().succeeded()) {
            caller.judge(
                    "expired keys", read, keyspace + "/" + prefix + number, new KeyModel().read(read.numbers(), 0));
        }
    }

    private void checkAlive(Put put) {
        long delivered = caller.deliveredMillis();
        Reply read = caller.call("get", keyspace, prefix + put.number);
        if (read.ending() == Ending.STRICT && now().mostMillisSince(put.start) < TTL_MILLIS - SLACK_MILLIS) {
            KeyModel key = new KeyModel();
            key.wrote(1, put.ending, put.end.steadyMillis());
            caller.judge(
                    "unexpired keys", read, keyspace + "/" + prefix + put.number, key.read(read.numbers(), delivered));
        }
    }
}
