package io.annulus.itests.mutants;

import io.annulus.api.ring.Token;
import io.annulus.api.storage.Durability;
import io.annulus.internal.file.SpaceClaim;
import io.annulus.internal.transfer.TokenPrefix;
import io.annulus.spi.runtime.Cancellable;
import io.annulus.spi.runtime.Completion;
import io.annulus.spi.storage.DeadKeys;
import io.annulus.spi.storage.Entry;
import io.annulus.spi.storage.MerkleLeaves;
import io.annulus.spi.storage.StorageEngine;
import io.annulus.spi.storage.Table;
import io.annulus.spi.storage.TableSpec;
import io.annulus.spi.storage.TokenSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** A table that passes everything on; bugs override what they change. */
abstract class ForwardingTable implements Table, MerkleLeaves {

    final Table real;

    /** That of the current append, so that bugs need to override only the plain one. */
    private SpaceClaim claim = SpaceClaim.ORDINARY;

    ForwardingTable(Table real) {
        this.real = real;
    }

    /** An engine whose tables of replicated data are wrapped. */
    static StorageEngine data(StorageEngine engine, UnaryOperator<Table> wrap) {
        return engine(engine, false, wrap);
    }

    /** An engine whose table of hints is wrapped. */
    static StorageEngine hints(StorageEngine engine, UnaryOperator<Table> wrap) {
        return engine(engine, true, wrap);
    }

    private static StorageEngine engine(StorageEngine engine, boolean own, UnaryOperator<Table> wrap) {
        return new ForwardingStorage(engine) {
            @Override
            public Table openTable(TableSpec spec) {
                Table table = super.openTable(spec);
                return (own ? spec.name().equals("_hints") : !spec.name().startsWith("_")) ? wrap.apply(table) : table;
            }
        };
    }

    @Override
    public final String name() {
        return real.name();
    }

    @Override
    public void append(Token token, byte[] key, byte[] record, Completion<Durability> completion) {
        real.append(token, key, record, claim, completion);
    }

    @Override
    public final void append(
            Token token, byte[] key, byte[] record, SpaceClaim given, Completion<Durability> completion) {
        claim = given;
        append(token, key, record, completion);
        claim = SpaceClaim.ORDINARY;
    }

    @Override
    public void leaveOut(DeadKeys keys) {
        real.leaveOut(keys);
    }

    @Override
    public long mostRank() {
        return real.mostRank();
    }

    @Override
    public void read(Token token, byte[] key, Completion<Optional<byte[]>> completion) {
        real.read(token, key, completion);
    }

    @Override
    public void scan(
            TokenSet wanted,
            Token from,
            Token to,
            Optional<byte[]> afterKey,
            int limit,
            Completion<List<Entry>> completion) {
        real.scan(wanted, from, to, afterKey, limit, completion);
    }

    @Override
    public Cancellable listen(Consumer<Token> listener) {
        return real.listen(listener);
    }

    @Override
    public void remove(Token token, byte[] key, Completion<Durability> completion) {
        real.remove(token, key, completion);
    }

    @Override
    public MerkleLeaves leaves() {
        return this;
    }

    @Override
    public void keepLeaves(int bits) {
        real.leaves().keepLeaves(bits);
    }

    @Override
    public void readParts(TokenPrefix prefix, int maxBytes, Completion<PartSums> completion) {
        real.leaves().readParts(prefix, maxBytes, completion);
    }

    @Override
    public void invalidateLeaves(TokenPrefix prefix) {
        real.leaves().invalidateLeaves(prefix);
    }

    @Override
    public void replace(Token token, byte[] key, byte[] record, Completion<Durability> completion) {
        real.replace(token, key, record, completion);
    }
}
