package io.annulus.itests.soak.load;

import io.annulus.itests.soak.check.Ending;
import io.annulus.itests.soak.check.KeyModel;
import io.annulus.itests.soak.cluster.Deployment;
import io.annulus.itests.soak.cluster.Reply;
import io.annulus.itests.soak.report.RunRecord;
import java.io.IOException;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/** Incompressible values in all keyspaces that are written once, so that only handovers can keep them alive. One thread. */
public final class BulkData {

    private static final int VALUE_BYTES = 20_000;
    private static final long VERSION = 1;

    private final Caller caller;
    private final List<String> keyspaces;
    private final int keys;

    public BulkData(Deployment deployment, RunRecord run, int megabytes) {
        caller = new Caller(deployment, run, new Random(0));
        keyspaces = deployment.keyspaces();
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

    private String keyspace(int number) {
        return keyspaces.get(number % keyspaces.size());
    }
}
