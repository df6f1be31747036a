package org.example.sessions;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.annulus.api.Keyspace;
import io.annulus.testkit.AnnulusExtension;
import io.annulus.testkit.InKeyspace;
import io.annulus.testkit.TestCluster;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class SessionsTest {

    private static final Duration HALF_AN_HOUR = Duration.ofMinutes(30);

    @RegisterExtension
    final AnnulusExtension annulus = AnnulusExtension.cluster(3).withProjectBundle();

    @Test
    void sessionEndsWithItsTime(TestCluster cluster, Keyspace keyspace) {
        Sessions sessions = new Sessions(keyspace);
        String session = await(sessions.begin("ada", HALF_AN_HOUR));
        cluster.advance(Duration.ofMinutes(29));
        assertEquals(Optional.of("ada"), await(sessions.user(session)));
        cluster.advance(Duration.ofMinutes(2));
        assertEquals(Optional.empty(), await(sessions.user(session)));
    }

    @Test
    void sessionThatIsUsedGoesOn(TestCluster cluster, Keyspace keyspace) {
        Sessions sessions = new Sessions(keyspace);
        String session = await(sessions.begin("ada", HALF_AN_HOUR));
        cluster.advance(Duration.ofMinutes(29));
        await(sessions.keep(session, "ada", HALF_AN_HOUR));
        cluster.advance(Duration.ofMinutes(29));
        assertEquals(Optional.of("ada"), await(sessions.user(session)));
    }

    @Test
    void sessionIsKnownWhenItsNodeDies(TestCluster cluster, Keyspace here, @InKeyspace(node = 2) Keyspace there) {
        String session = await(new Sessions(here).begin("ada", HALF_AN_HOUR));
        cluster.crash(1);
        assertEquals(Optional.of("ada"), await(new Sessions(there).user(session)));
        await(new Sessions(there).end(session));
        assertEquals(Optional.empty(), await(new Sessions(there).user(session)));
    }

    private static <T> T await(CompletionStage<T> stage) {
        return stage.toCompletableFuture().join();
    }
}
