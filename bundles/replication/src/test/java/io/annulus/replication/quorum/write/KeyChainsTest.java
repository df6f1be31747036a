package io.annulus.replication.quorum.write;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.annulus.api.ring.Token;
import io.annulus.api.storage.Durability;
import io.annulus.internal.file.SpaceClaim;
import io.annulus.spi.runtime.Cancellable;
import io.annulus.spi.runtime.Completion;
import io.annulus.spi.storage.CorruptDataException;
import io.annulus.spi.storage.DeadKeys;
import io.annulus.spi.storage.Entry;
import io.annulus.spi.storage.MerkleLeaves;
import io.annulus.spi.storage.Table;
import io.annulus.spi.storage.TokenSet;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Concurrent writes of one key at one owner. */
final class KeyChainsTest {

    private static final byte[] KEY = bytes("key");
    private static final Token TOKEN = Token.of(KEY);

    private final KeyChains chains = new KeyChains(new CarriedBytes(() -> Long.MAX_VALUE));
    private final StalledTable table = new StalledTable();
    private final List<String> log = new ArrayList<>();

    @Test
    void latestPassesFromWriteToWrite() {
        chains.enter(table, TOKEN, KEY, composer("a", true));
        chains.enter(table, TOKEN, KEY, composer("b", true));
        assertEquals(List.of(), log);
        table.reads.get(0).onResult(Optional.of(bytes("0")));
        chains.enter(table, TOKEN, KEY, composer("c", true));
        assertEquals(List.of("a on 0", "b on a", "c on b"), log);
        assertEquals(1, table.reads.size());
        for (int i = 0; i < 3; i++) {
            assertEquals(1, chains.size());
            chains.appendEnded(table, KEY);
        }
        assertEquals(0, chains.size());
    }

    @Test
    void writeThatEntersWhileAnotherIsComposedComesAfterIt() {
        KeyChains.Composer last = composer("c", true);
        chains.enter(table, TOKEN, KEY, composer("a", true));
        chains.enter(table, TOKEN, KEY, new KeyChains.Composer() {
            @Override
            public Optional<byte[]> compose(Optional<byte[]> latest) {
                chains.enter(table, TOKEN, KEY, composer("b", true));
                return latest;
            }

            @Override
            public void latestFailed(Throwable cause) {
                throw new AssertionError(cause);
            }
        });
        table.reads.get(0).onResult(Optional.of(bytes("0")));
        chains.enter(table, TOKEN, KEY, last);

        assertEquals(List.of("a on 0", "b on a", "c on b"), log);
    }

    @Test
    void writeThatIsRefusedLeavesTheLatestAsItWas() {
        chains.enter(table, TOKEN, KEY, composer("a", false));
        chains.enter(table, TOKEN, KEY, composer("b", true));
        table.reads.get(0).onResult(Optional.of(bytes("0")));
        assertEquals(List.of("a on 0", "b on 0"), log);
        chains.appendEnded(table, KEY);
        assertEquals(0, chains.size());
    }

    @Test
    void failedReadFailsAllThatWait() {
        chains.enter(table, TOKEN, KEY, composer("a", true));
        chains.enter(table, TOKEN, KEY, composer("b", true));
        table.reads.get(0).onFailure(new CorruptDataException("damaged"));
        assertEquals(List.of("a failed", "b failed"), log);
        assertEquals(0, chains.size());
        chains.enter(table, TOKEN, KEY, composer("c", true));
        assertEquals(2, table.reads.size());
    }

    @Test
    void writeThatLeftIsNotComposed() {
        KeyChains.Composer leaving = composer("a", true);
        chains.enter(table, TOKEN, KEY, leaving);
        chains.leave(table, KEY, leaving);
        table.reads.get(0).onResult(Optional.empty());
        assertEquals(List.of(), log);
        assertEquals(0, chains.size());
    }

    @Test
    void appendThatEndsAtOnceLeavesNoChain() {
        chains.enter(table, TOKEN, KEY, new KeyChains.Composer() {
            @Override
            public Optional<byte[]> compose(Optional<byte[]> latest) {
                chains.appendBegan(table, KEY);
                chains.appendEnded(table, KEY);
                chains.enter(table, TOKEN, KEY, composer("next", false));
                return latest;
            }

            @Override
            public void latestFailed(Throwable cause) {
                throw new AssertionError(cause);
            }
        });
        table.reads.get(0).onResult(Optional.empty());
        assertEquals(2, table.reads.size());
        assertEquals(1, chains.size());
        table.reads.get(1).onResult(Optional.empty());
        assertEquals(0, chains.size());
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private KeyChains.Composer composer(String name, boolean writes) {
        return new KeyChains.Composer() {
            @Override
            public Optional<byte[]> compose(Optional<byte[]> latest) {
                log.add(name + " on "
                        + latest.map(record -> new String(record, StandardCharsets.UTF_8))
                                .orElse("nothing"));
                if (!writes) {
                    return latest;
                }
                chains.appendBegan(table, KEY);
                return Optional.of(bytes(name));
            }

            @Override
            public void latestFailed(Throwable cause) {
                log.add(name + " failed");
            }
        };
    }

    /** A table whose reads the test ends. */
    private static final class StalledTable implements Table {

        private final List<Completion<Optional<byte[]>>> reads = new ArrayList<>();

        @Override
        public String name() {
            return "ks";
        }

        @Override
        public void append(Token token, byte[] key, byte[] record, Completion<Durability> completion) {
            throw new UnsupportedOperationException("chains do not append");
        }

        @Override
        public void read(Token token, byte[] key, Completion<Optional<byte[]>> completion) {
            reads.add(completion);
        }

        @Override
        public void scan(
                TokenSet wanted,
                Token from,
                Token to,
                Optional<byte[]> afterKey,
                int limit,
                Completion<List<Entry>> completion) {
            throw new UnsupportedOperationException("chains do not scan");
        }

        @Override
        public Cancellable listen(Consumer<Token> listener) {
            throw new UnsupportedOperationException("chains do not listen");
        }

        @Override
        public void remove(Token token, byte[] key, Completion<Durability> completion) {
            throw new UnsupportedOperationException("chains do not remove");
        }

        @Override
        public void append(
                Token token, byte[] key, byte[] record, SpaceClaim claim, Completion<Durability> completion) {
            append(token, key, record, completion);
        }

        @Override
        public long mostRank() {
            return Long.MAX_VALUE;
        }

        @Override
        public void replace(Token token, byte[] key, byte[] record, Completion<Durability> completion) {
            completion.onFailure(new UnsupportedOperationException());
        }

        @Override
        public void leaveOut(DeadKeys keys) {}

        @Override
        public MerkleLeaves leaves() {
            throw new UnsupportedOperationException();
        }
    }
}
