package io.annulus.rig.sim;

import static io.annulus.rig.sim.TestData.texts;

import io.annulus.api.ring.Token;
import io.annulus.api.storage.Durability;
import io.annulus.spi.storage.Entry;
import io.annulus.spi.storage.Table;
import io.annulus.spi.storage.TableSpec;
import io.annulus.spi.storage.TokenSet;
import io.annulus.versioning.RecordVersioning;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** One running node's own records of the ring's keyspace. Unlike a client's read, a look at them repairs nothing. */
public record NodeTable(SimulatedRing ring, int node) {

    private static final int MOST_KEYS = 1_024;

    /** For calls on the node's loop. */
    public Table open() {
        return ring.node(node)
                .storage()
                .openTable(TableSpec.of(ring.keyspace(node).settings(), new RecordVersioning()));
    }

    public Optional<byte[]> read(byte[] key) {
        Table table = open();
        return ring.call(node, done -> table.read(Token.of(key), key, done));
    }

    /** Joins a record into the table, and waits until it is stored. */
    public Durability append(byte[] key, byte[] record) {
        Table table = open();
        return ring.call(node, done -> table.append(Token.of(key), key, record, done));
    }

    /** The first {@value #MOST_KEYS} keys as text, whether the node owns them or not. */
    public Set<String> keys() {
        List<Entry> entries = ring.call(
                node,
                done -> ring.node(node)
                        .storage()
                        .integrity()
                        .remains(
                                ring.keyspaceName(),
                                TokenSet.ALL,
                                new Token(0, 0),
                                new Token(-1, -1),
                                Optional.empty(),
                                MOST_KEYS,
                                done));
        return new TreeSet<>(texts(entries.stream().map(Entry::key).toList()));
    }
}
