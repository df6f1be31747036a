package io.annulus.replication.handoff;

import io.annulus.api.KeyspaceMode;
import io.annulus.api.ReadOptions;
import io.annulus.api.ring.Token;
import io.annulus.api.runtime.Completion;
import io.annulus.api.runtime.HybridClock;
import io.annulus.api.version.Dot;
import io.annulus.api.version.Versioned;
import io.annulus.api.version.Versioning;
import io.annulus.replication.context.KeyspaceState;
import io.annulus.replication.context.NodeContext;
import io.annulus.replication.read.GetCommand;
import io.annulus.replication.read.Reads;
import io.annulus.replication.replica.PurgeHorizon;
import java.util.List;
import java.util.Optional;

/**
 * Checks hints that the {@link PurgeHorizon} has passed. If the owners have seen their old versions, they are replayed together with what
 * the owners hold. Otherwise a version was either deleted and purged, or never reached an owner. Nobody can tell which, so the hint is
 * held back for an operator. Owned by the event loop.
 */
final class OldHints {
    private static final int READ_MILLIS = 2_000;

    /** What becomes of a hint. Exactly one method is called. */
    interface Verdict {
        void replay(byte[] record);

        void holdBack();

        /** It cannot be checked now. */
        void postpone();
    }

    private final NodeContext node;
    private final Versioning versioning;
    private final PurgeHorizon horizon;
    private final Reads reads;

    OldHints(NodeContext node, Versioning versioning, PurgeHorizon horizon, Reads reads) {
        this.node = node;
        this.versioning = versioning;
        this.horizon = horizon;
        this.reads = reads;
    }

    /** @param mayBeOpening whether a keyspace that this node does not serve may still appear */
    void check(String keyspace, byte[] key, byte[] record, boolean mayBeOpening, Verdict verdict) {
        List<Versioned> values = versioning
                .view(versioning.withoutExpired(record, node.clock().millis()))
                .siblings();
        if (values.stream().noneMatch(value -> horizon.mayHavePassed(millisOf(value)))) {
            verdict.replay(record);
            return;
        }
        horizon.confirmed(confirmed -> {
            List<Dot> passed = values.stream()
                    .filter(value -> millisOf(value) <= confirmed.orElse(0))
                    .map(Versioned::dot)
                    .toList();
            Optional<KeyspaceState> state = node.keyspaces().findOnWire(keyspace);
            if (confirmed.isEmpty() || node.isClosed() || !passed.isEmpty() && state.isEmpty() && mayBeOpening) {
                verdict.postpone();
            } else if (passed.isEmpty()) {
                verdict.replay(record);
            } else if (state.isEmpty()) {
                verdict.holdBack();
            } else {
                new Lookup(state.get(), key, record, passed, verdict).ask(ReadOptions.quorum());
            }
        });
    }

    private static long millisOf(Versioned value) {
        return HybridClock.millisOf(value.timestamp());
    }

    /** Asks a majority of the owners about one hint, and then all of them. */
    private final class Lookup {
        private final KeyspaceState keyspace;
        private final byte[] key;
        private final byte[] record;
        private final List<Dot> passed;
        private final Verdict verdict;

        Lookup(KeyspaceState keyspace, byte[] key, byte[] record, List<Dot> passed, Verdict verdict) {
            this.keyspace = keyspace;
            this.key = key;
            this.record = record;
            this.passed = passed;
            this.verdict = verdict;
        }

        void ask(ReadOptions level) {
            reads.get(
                    keyspace,
                    new GetCommand(Token.of(key), key, level, READ_MILLIS),
                    Completion.of(
                            outcome -> {
                                if (outcome.record().filter(this::decides).isPresent()) {
                                    verdict.replay(versioning.join(
                                            record, outcome.record().get()));
                                } else if (level.level() == ReadOptions.Level.ALL) {
                                    verdict.holdBack();
                                } else {
                                    ask(ReadOptions.all());
                                }
                            },
                            cause -> verdict.postpone()));
        }

        /** Any last-write-wins record decides: it is either later than the hint, or shows that no later tombstone was purged. */
        private boolean decides(byte[] held) {
            return keyspace.settings().mode() == KeyspaceMode.LAST_WRITE_WINS
                    || passed.stream().allMatch(dot -> versioning.hasSeen(held, dot));
        }
    }
}
