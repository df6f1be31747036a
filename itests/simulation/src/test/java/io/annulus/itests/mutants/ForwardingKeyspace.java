package io.annulus.itests.mutants;

import io.annulus.api.Keyspace;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.Merge;
import io.annulus.api.ReadOptions;
import io.annulus.api.ReadResult;
import io.annulus.api.WriteFate;
import io.annulus.api.WriteId;
import io.annulus.api.WriteOptions;
import io.annulus.api.WriteResult;
import io.annulus.api.type.Change;
import io.annulus.api.type.DataType;
import io.annulus.api.type.Field;
import io.annulus.api.type.Reading;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** A keyspace that passes everything on; bugs override what they change. */
public abstract class ForwardingKeyspace implements Keyspace {

    final Keyspace real;

    protected ForwardingKeyspace(Keyspace real) {
        this.real = real;
    }

    @Override
    public CompletionStage<ReadResult> get(byte[] key, ReadOptions options) {
        return real.get(key, options);
    }

    @Override
    public CompletionStage<WriteResult> put(byte[] key, byte[] value, WriteOptions options) {
        return real.put(key, value, options);
    }

    @Override
    public CompletionStage<WriteResult> delete(byte[] key, WriteOptions options) {
        return real.delete(key, options);
    }

    @Override
    public final CompletionStage<WriteResult> update(byte[] key, Merge merge, ReadOptions read, WriteOptions write) {
        return real.update(key, merge, read, write);
    }

    @Override
    public CompletionStage<WriteResult> change(
            byte[] key, DataType type, Change change, ReadOptions read, WriteOptions write) {
        return real.change(key, type, change, read, write);
    }

    @Override
    public final CompletionStage<Reading<List<Field>>> read(byte[] key, DataType type, ReadOptions options) {
        return real.read(key, type, options);
    }

    @Override
    public WriteId newWriteId(byte[] key) {
        return real.newWriteId(key);
    }

    @Override
    public CompletionStage<WriteFate> outcome(byte[] key, WriteId id) {
        return real.outcome(key, id);
    }

    @Override
    public final KeyspaceSettings settings() {
        return real.settings();
    }
}
