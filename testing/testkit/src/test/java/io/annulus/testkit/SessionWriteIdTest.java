package io.annulus.testkit;

import static io.annulus.testkit.RegionsFixture.bytes;
import static io.annulus.testkit.RegionsFixture.join;
import static io.annulus.testkit.RegionsFixture.texts;
import static io.annulus.testkit.Stages.failureOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.annulus.api.AnnulusException;
import io.annulus.api.Context;
import io.annulus.api.Keyspace;
import io.annulus.api.KeyspaceMode;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.ReadOptions;
import io.annulus.api.Session;
import io.annulus.api.WriteId;
import io.annulus.api.WriteOptions;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A replica that has only the later of two write ids is behind a session that has seen both. */
class SessionWriteIdTest {
    private static final byte[] KEY = bytes("order");

    private final TestCluster cluster = TestCluster.start(
            3, List.of(KeyspaceSettings.of("orders", KeyspaceMode.CAUSAL, 3)), Long.getLong("annulus.seed", 1));
    private final Session session = Session.begin();
    private final WriteId first = node(1).newWriteId(KEY);
    private final WriteId second = node(1).newWriteId(KEY);

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void aSessionReadsItsOwnWrite() {
        cluster.isolate(1);
        join(node(1).put(KEY, bytes("mine"), alone(session).withWriteId(first)));
        readBothAndCutOffTheThirdOwner(Set.of("mine", "theirs"));

        assertRefused(node(3).get(KEY, ReadOptions.one().withSession(session)));
        assertRefused(node(3).get(KEY, ReadOptions.one().withSession(Session.of(session.token()))));
        cluster.heal();
        cluster.awaitAllUp();
        assertEquals(
                Set.of("mine", "theirs"),
                texts(join(node(3).get(KEY, ReadOptions.one().withSession(session)))));
    }

    @Test
    void aSessionsDeleteIsNotUndone() {
        Context old = join(node(1).put(KEY, bytes("old"), WriteOptions.all())).context();
        cluster.isolate(1);
        join(node(1).delete(KEY, alone(session).withContext(old).withWriteId(first)));
        readBothAndCutOffTheThirdOwner(Set.of("theirs"));

        assertRefused(node(3).get(KEY, ReadOptions.one().withSession(session)));
    }

    @Test
    void aSessionsWriteFollowsWhatItHasRead() {
        cluster.isolate(1);
        join(node(1).put(KEY, bytes("mine"), alone(session).withWriteId(first)));
        readBothAndCutOffTheThirdOwner(Set.of("mine", "theirs"));

        assertRefused(node(3).put(KEY, bytes("later"), alone(session)));
    }

    @Test
    void manyWritesWithIdsDoNotFillTheToken() {
        Context seen = Context.NONE;
        for (int i = 0; i < 100; i++) {
            WriteId id = i == 0 ? first : i == 1 ? second : node(1).newWriteId(KEY);
            seen = join(node(1).put(KEY, KEY, alone(session).withContext(seen).withWriteId(id)))
                    .context();
        }

        assertEquals(35, session.token().length);
    }

    private void readBothAndCutOffTheThirdOwner(Set<String> expected) {
        join(node(2).put(KEY, bytes("theirs"), WriteOptions.acks(2).withWriteId(second)));
        cluster.heal();
        cluster.isolate(3);
        assertEquals(expected, texts(join(node(1).get(KEY, ReadOptions.quorum().withSession(session)))));
    }

    private static WriteOptions alone(Session session) {
        return WriteOptions.acks(1).withSloppy(false).withSession(session);
    }

    private static void assertRefused(CompletionStage<?> operation) {
        assertInstanceOf(AnnulusException.class, failureOf(operation));
    }

    private Keyspace node(int number) {
        return cluster.keyspace("orders", number);
    }
}
