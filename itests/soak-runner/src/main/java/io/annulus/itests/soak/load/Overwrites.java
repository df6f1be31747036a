package io.annulus.itests.soak.load;

import io.annulus.itests.soak.check.Ending;
import io.annulus.itests.soak.check.KeyModel;
import io.annulus.itests.soak.cluster.Reply;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Overwrites and deletes a fixed set of keys. It reads a key before each write, so no write hides the loss of the one before. */
final class Overwrites implements Workload {
    private static final int WRITES_PER_DELETE = 5;

    private final Caller caller;
    private final String keyspace;
    private final String prefix;
    private final int valueBytes;
    private final List<KeyModel> keys;
    private long version;

    Overwrites(Caller caller, String keyspace, String prefix, int count, int valueBytes) {
        this.caller = caller;
        this.keyspace = keyspace;
        this.prefix = prefix;
        this.valueBytes = valueBytes;
        keys = Stream.generate(KeyModel::new).limit(count).toList();
    }

    @Override
    public void step() {
        // Low indexes are drawn more often, so that other keys rest through flushes and events.
        int index = caller.draw(1 + caller.draw(keys.size()));
        KeyModel key = keys.get(index);
        if (!check(index) || !key.hasRoom()) {
            return;
        }
        if (caller.draw(WRITES_PER_DELETE) == 0) {
            key.wrote(
                    KeyModel.ABSENT,
                    caller.call("delete", keyspace, prefix + index).ending(),
                    caller.millis());
        } else {
            version++;
            key.wrote(
                    version,
                    caller.call("put", keyspace, prefix + index, version, valueBytes, 0)
                            .ending(),
                    caller.millis());
        }
    }

    @Override
    public void readBack() {
        IntStream.range(0, keys.size())
                .forEach(index -> caller.insist(keyspace + "/" + prefix + index, () -> check(index)));
    }

    private boolean check(int index) {
        long delivered = caller.deliveredMillis();
        Reply read = caller.call("get", keyspace, prefix + index);
        if (read.ending() != Ending.STRICT) {
            return false;
        }
        caller.judge(
                keyspace + " keys",
                read,
                keyspace + "/" + prefix + index,
                keys.get(index).read(read.numbers(), delivered));
        return true;
    }
}
