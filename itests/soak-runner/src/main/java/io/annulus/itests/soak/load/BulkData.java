package io.annulus.itests.soak.load;

import io.annulus.itests.soak.check.Ending;
import io.annulus.itests.soak.check.KeyModel;
import io.annulus.itests.soak.cluster.Cluster;
import io.annulus.itests.soak.cluster.Reply;
import io.annulus.itests.soak.cluster.Target;
import io.annulus.itests.soak.report.RunRecord;
import java.io.IOException;
import java.util.Random;
import java.util.stream.IntStream;

/** Incompressible values in all keyspaces that are written once, so that only handovers can keep them alive. One thread. */
public final class BulkData {

    private static final int VALUE_BYTES = 20_000;
    private static final long VERSION = 1;

    private final Caller caller;
    private final int keys;

    public BulkData(Target target, RunRecord run, int megabytes) {
        caller = new Caller(target, run, new Random(0));
        keys = megabytes * (1_000_000 / VALUE_BYTES);
    }

    public void write() throws IOException {
        for (int i = 0; i < keys; i++) {
            Reply reply = caller.call("put", keyspace(i), "bulk-" + i, VERSION, VALUE_BYTES, 0);
            if (!reply.ending().succeeded()) {
                throw new IOException("The bulk data could not be written: " + reply);
            }
        }
    }

    public void readBack() {
        IntStream.range(0, keys).forEach(i -> caller.insist("bulk-" + i, () -> check(i)));
    }

    private boolean check(int number) {
        Reply read = caller.call("get", keyspace(number), "bulk-" + number);
        if (read.ending() != Ending.STRICT) {
            return false;
        }
        KeyModel key = new KeyModel();
        key.wrote(VERSION, Ending.STRICT, 0);
        caller.judge("bulk keys", read, keyspace(number) + "/bulk-" + number, key.read(read.numbers(), 0));
        return true;
    }

    private static String keyspace(int number) {
        return Cluster.KEYSPACES.get(number % Cluster.KEYSPACES.size());
    }
}
