package io.annulus.resp;

import io.annulus.api.WriteOptions;

/** The keyspace behind a database number. */
record Database(Store store, Edits edits) {
    boolean isLinearizable() {
        return store.settings().linearizable();
    }

    /** Refuses a command that reads and writes a key in one step, unless that is atomic. */
    Database atomic(Call call) {
        if (!isLinearizable()) {
            throw new Refusal("ERR This " + call.command.name()
                    + " reads and writes in one step, so it needs a linearizable keyspace, but '"
                    + store.settings().name() + "' is " + store.settings().modeText()
                    + ". Select a database whose keyspace has mode = linearizable.");
        }
        WriteOptions.Level level = call.client.write.level();
        if (level != WriteOptions.Level.KEYSPACE && level != WriteOptions.Level.QUORUM) {
            throw new Refusal(
                    "ERR A linearizable keyspace always uses a majority. Send ANNULUS.CONSISTENCY DEFAULT DEFAULT.");
        }
        return this;
    }
}
