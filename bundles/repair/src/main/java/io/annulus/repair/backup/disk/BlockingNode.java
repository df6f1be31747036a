package io.annulus.repair.backup.disk;

import io.annulus.api.Keyspace;
import io.annulus.api.admin.FeatureLevel;
import io.annulus.api.ring.Ring;
import io.annulus.api.runtime.Completion;
import io.annulus.api.transfer.Progress;
import io.annulus.repair.backup.BackupEnvironment;
import io.annulus.spi.ring.AgreedValues;
import io.annulus.spi.ring.Generation;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** The node as a thread that may block uses it. */
record BlockingNode(BackupEnvironment parts, Surroundings around) {
    private static final int OPEN_SECONDS = 20;

    <T> T onLoop(Consumer<Completion<T>> task) {
        CompletableFuture<T> result = new CompletableFuture<>();
        parts.runtime()
                .loop()
                .execute(() -> task.accept(Completion.of(result::complete, result::completeExceptionally)));
        return around.await(parts.runtime().loop(), result);
    }

    AgreedValues vote(UnaryOperator<AgreedValues> change) {
        return this.<Ring>onLoop(done -> parts.rings()
                        .agree(
                                ring -> {
                                    FeatureLevel.require(ring, FeatureLevel.THIRD, "The restore of a backup");
                                    return change.apply(ring.agreed());
                                },
                                done))
                .agreed();
    }

    Generation generation(String keyspace) {
        return Generation.of(AgreedValues.of(parts.rings().state()), keyspace);
    }

    /** Waits for a keyspace that is just opening. */
    Keyspace keyspace(String name, Progress progress) throws InterruptedException {
        for (int second = 0; second < OPEN_SECONDS; second++) {
            Optional<Keyspace> open = parts.annulus().keyspaces().stream()
                    .filter(served -> served.name().equals(name))
                    .findAny()
                    .flatMap(served -> parts.annulus().keyspace(name, "backups"));
            if (open.isPresent()) {
                return open.get();
            }
            progress.pause(Duration.ofSeconds(1));
        }
        throw new IllegalStateException(
                "Node " + parts.settings().node().name() + " does not serve keyspace '" + name
                        + "'. Give it the keyspace's file, or drop the keyspace. To back up the others, set exclude in annulus.backup.cfg.");
    }
}
