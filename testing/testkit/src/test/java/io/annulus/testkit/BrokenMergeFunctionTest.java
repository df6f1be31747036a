package io.annulus.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.Keyspace;
import io.annulus.api.WriteResult;
import io.annulus.api.type.MergeFunction;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A merge function throws an error, as one does whose bundle has been refreshed. */
class BrokenMergeFunctionTest {
    private static final byte[] KEY = {1};

    private record Broken(String name) implements MergeFunction {

        @Override
        public byte[] merge(byte[] left, byte[] right) {
            if (left[0] < 0) {
                throw new NoClassDefFoundError("Gone");
            }
            return new byte[] {(byte) (left[0] | right[0])};
        }

        @Override
        public byte[] sample(RandomGenerator random) {
            return new byte[] {(byte) random.nextInt(128)};
        }
    }

    @RegisterExtension
    final AnnulusExtension annulus = AnnulusExtension.cluster(3)
            .with("annulus.keyspace-flags/merge", "broken")
            .withMergeFunction(new Broken("broken"));

    @Test
    void theUpdateFailsAndFreesItsKey(Keyspace flags, TestCluster cluster) {
        cluster.plantSiblings("flags", KEY, new byte[] {-1}, new byte[] {-2});

        CompletableFuture<WriteResult> update =
                flags.update(KEY, values -> Optional.of(KEY)).toCompletableFuture();
        cluster.advance(Duration.ofSeconds(1));

        assertTrue(update.isDone());
        assertInstanceOf(
                NoClassDefFoundError.class,
                assertThrows(CompletionException.class, update::join).getCause());
        assertEquals(0, flags.delete(KEY).toCompletableFuture().join().siblings());
    }
}
