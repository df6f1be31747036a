package io.annulus.itests.soak.load;

import io.annulus.itests.soak.check.CounterModel;
import io.annulus.itests.soak.check.Ending;
import io.annulus.itests.soak.cluster.Cluster;
import io.annulus.itests.soak.cluster.Reply;

/** Increments and reads a CRDT counter that other lanes increment too. */
record Counting(Caller caller, String key, CounterModel counter) implements Workload {

    @Override
    public void step() {
        counter.begin();
        counter.end(caller.call("increment", Cluster.CAUSAL, key).ending(), caller.millis());
        check();
    }

    @Override
    public void readBack() {
        caller.insist(key, this::check);
    }

    private boolean check() {
        long floor = counter.floor(caller.deliveredMillis());
        Reply read = caller.call("count", Cluster.CAUSAL, key);
        if (read.ending() != Ending.STRICT) {
            return false;
        }
        caller.judge("counters", read, key, counter.read(floor, read.numbers().get(0)));
        return true;
    }
}
