package io.annulus.replication.schema;

import io.annulus.api.admin.Problem;
import io.annulus.api.ring.Ring;
import io.annulus.api.ring.RingMember;
import io.annulus.replication.consensus.lease.Claims;
import io.annulus.replication.node.context.NodeContext;
import io.annulus.replication.node.context.Routes;
import io.annulus.spi.message.DefinitionsReply;
import io.annulus.spi.message.DefinitionsRequest;
import io.annulus.spi.message.Verb;
import io.annulus.spi.metadata.Definitions;
import io.annulus.spi.ring.AgreedValues;
import io.annulus.spi.ring.Amendment;
import io.annulus.spi.ring.RingService;
import io.annulus.spi.runtime.Cancellable;
import io.annulus.spi.runtime.Completion;
import io.annulus.spi.runtime.Sender;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Proposes what this node's files and history mean for the ring's definitions, one piece of work at a time, and answers other nodes that
 * do the same. Nodes wait for different times, so that usually only one of them proposes. Owned by the event loop.
 */
public final class DefinitionKeeper {

    /** The most urgent first. */
    private enum Work {
        ADOPT,
        DEFINE,
        END_PAUSE,
        FOLLOW_EDITS,
        NONE
    }

    private static final long STAGGER_MILLIS = 250;
    private static final int MOST_STAGGERS = 8;
    private static final long RETRY_MILLIS = 1_000;

    /** The node that began a pause has so long to end it, in addition to its poll. */
    private static final long PAUSE_MILLIS = 2_000;

    /** The first member compares edited files so often, the second half as often, and so on. */
    private static final long COMPARE_MILLIS = 2_000;

    /** Files may differ for good in their other settings, and a client's in anything, so those are compared less often. */
    private static final int SLOW_COMPARISONS = 5;

    /** A starting node delays the adoption for so long while it lacks the file of a stored keyspace. */
    private static final long FILES_MILLIS = 10_000;

    private final NodeContext node;
    private final long startNanos;
    private final RingService rings;
    private final LocalKeyspaces local;
    private final KnownDefinitions known;
    private final AgreedRetention retention;
    private final UsedDefinitions used;
    private final DefinitionChanges changes;
    private final FileEdits edits;
    private Cancellable timer = () -> {};
    private Work planned = Work.NONE;
    private long plannedEpoch;
    private long fileNanos;
    private boolean isBusy;

    /** Whether a file has changed since the last comparison with the other members began. */
    private boolean hasNewFile = true;

    /** Written on the event loop, read by health checks. */
    private volatile List<Problem> problems = List.of();

    public DefinitionKeeper(
            NodeContext node,
            LocalKeyspaces local,
            KnownDefinitions known,
            AgreedRetention retention,
            UsedDefinitions used) {
        this.node = node;
        this.startNanos = node.now();
        this.rings = node.ring().rings();
        this.local = local;
        this.known = known;
        this.retention = retention;
        this.used = used;
        this.changes = new DefinitionChanges(node);
        this.edits = new FileEdits(node, local, known, retention, changes);
    }

    public void register(Routes routes) {
        routes.on(Verb.DEFINITIONS_REQUEST, DefinitionsRequest.class, this::onRequest);
        routes.replies(Verb.DEFINITIONS_REPLY, DefinitionsReply.class, DefinitionsReply::requestId);
        routes.add(rings.foundWith(() -> withMissing(Claims.swept(AgreedValues.NONE, 0))));
        routes.add(node.runtime().problems().add(() -> problems));
        routes.add(() -> timer.cancel());
    }

    private void onRequest(Sender from, DefinitionsRequest request) {
        long epoch = node.ring().epoch();
        node.ring().learnFrom(from.endpoint(), request.ringEpoch());
        String keyspace = request.keyspace();
        Map<String, String> configured = keyspace.isEmpty() ? edits.report() : Map.of();
        boolean isAdopting =
                keyspace.isEmpty() && Definitions.ADOPTING.isIn(node.ring().agreed());
        Map<String, String> former = isAdopting ? used.texts(local.undefined()) : Map.of();
        if (isAdopting
                && node.millisSince(startNanos) < FILES_MILLIS
                && !local.stored().stream().allMatch(name -> former.containsKey(Definitions.KEYSPACES.nameOf(name)))) {
            return;
        }
        Consumer<Boolean> reply = mayHoldRecords -> node.send(
                from.endpoint(),
                new DefinitionsReply(
                        request.requestId(),
                        epoch,
                        node.clock().next(),
                        local.isOpening(keyspace),
                        mayHoldRecords,
                        configured,
                        former));
        if (keyspace.isEmpty()) {
            reply.accept(true);
        } else {
            local.mayHoldRecords(keyspace, reply);
        }
    }

    /** A file of this node has come or changed. Call {@link #look} afterwards. */
    public void onFile() {
        fileNanos = node.now();
        hasNewFile = true;
        planned = isBusy ? planned : Work.NONE;
    }

    /** Whether a file has changed and the comparison with the other members, with all that follows from it, has not ended. */
    public boolean isComparing() {
        return isBusy || hasNewFile && planned != Work.NONE;
    }

    /** Call it when the ring or the node's keyspaces have changed. */
    public void look() {
        look(0);
    }

    private void look(long leastMillis) {
        Work work = work();
        if (work != Work.ADOPT && work != Work.DEFINE) {
            problems = mayNotVote() && edits.concernTerms() ? List.of(DefinitionProblems.UNCONFIRMED_COPY) : List.of();
        }
        if (isBusy
                || work == planned
                        && (work == Work.FOLLOW_EDITS
                                || plannedEpoch == node.ring().epoch())) {
            return;
        }
        timer.cancel();
        planned = work;
        plannedEpoch = node.ring().epoch();
        if (work != Work.NONE) {
            timer = node.after(Math.max(leastMillis, delayMillis(work)), this::begin);
        }
    }

    private Work work() {
        Optional<Ring> ring = node.ring().usableRing();
        if (node.isClosed() || ring.isEmpty() || mayNotVote()) {
            return Work.NONE;
        }
        AgreedValues agreed = AgreedValues.of(ring.orElseThrow());
        if (!Definitions.areAgreed(ring.get())) {
            return Work.ADOPT;
        }
        if (!RetentionSchedule.KEY.isIn(agreed)
                || !local.undefined().isEmpty()
                || !local.missingDefaults().isEmpty()) {
            return Work.DEFINE;
        }
        if (pausedKeyspace().isPresent()) {
            return Work.END_PAUSE;
        }
        return edits.exist() ? Work.FOLLOW_EDITS : Work.NONE;
    }

    private boolean mayNotVote() {
        return rings.votesOnlyOnRequest()
                && node.ring().current().filter(used::isAlone).isPresent();
    }

    private long delayMillis(Work work) {
        long stagger = STAGGER_MILLIS * Math.min(rank(), MOST_STAGGERS);
        return switch (work) {
            case ADOPT, NONE -> stagger;
            // The retention alone waits for the files of a starting node, which saves a vote.
            case DEFINE -> stagger + (local.undefined().isEmpty() ? STAGGER_MILLIS : 0);
            case END_PAUSE -> TimeUnit.NANOSECONDS.toMillis(Poll.PATIENCE_NANOS) + PAUSE_MILLIS + stagger;
            case FOLLOW_EDITS -> hasNewFile ? 0 : compareMillis();
        };
    }

    /** A node that has just got a higher greatest TTL waits for it before it is ready. */
    private long compareMillis() {
        boolean raises = edits.raiseMaxTtl();
        if (raises && node.millisSince(fileNanos) < FILES_MILLIS) {
            return RETRY_MILLIS;
        }
        boolean isMember =
                rank() < node.ring().current().orElseThrow().members().size();
        return COMPARE_MILLIS * (rank() + 1) * (raises || isMember && edits.concernTerms() ? 1 : SLOW_COMPARISONS);
    }

    /** This node's place among the members; their number if it is none. */
    private int rank() {
        List<RingMember> members = node.ring().current().orElseThrow().members();
        return (int) members.stream().takeWhile(member -> !node.isSelf(member)).count();
    }

    private void begin() {
        isBusy = true;
        Completion<Object> ended = Completion.of(any -> end(0), this::fail);
        switch (work() == planned ? planned : Work.NONE) {
            case ADOPT -> adopt(ended);
            case DEFINE -> changes.vote(this::defined, ended::onResult, ended);
            case END_PAUSE -> {
                String keyspace = pausedKeyspace().orElseThrow();
                changes.finish(
                        keyspace, known.of(keyspace).orElseThrow(), Completion.of(ended::onResult, ended::onFailure));
            }
            case FOLLOW_EDITS -> {
                hasNewFile = false;
                edits.follow(() -> end(0));
            }
            case NONE -> end(0);
        }
    }

    /** A failure under a ring that has changed meanwhile only means that another node was first. */
    private void fail(Throwable failure) {
        boolean isStuck = plannedEpoch == node.ring().epoch();
        if (isStuck) {
            String what = planned == Work.ADOPT
                    ? "adopted the keyspaces since the upgrade"
                    : "agreed on this node's new keyspaces or settings";
            problems = List.of(Problem.degraded(
                    DefinitionProblems.KIND,
                    "The cluster has not " + what + ". The node tries again. Cause: " + failure.getMessage()));
        }
        end(isStuck ? RETRY_MILLIS : STAGGER_MILLIS);
    }

    private void end(long leastMillis) {
        isBusy = false;
        planned = Work.NONE;

        look(leastMillis);
    }

    /** Every member took part in the upgrade. One that has gone down since is not waited for. */
    private void adopt(Completion<Object> ended) {
        long epoch = node.ring().epoch();
        Poll.start(
                node,
                "",
                reply -> reply.ringEpoch() >= epoch,
                answers -> changes.vote(
                        ring -> {
                            if (Definitions.areAgreed(ring)) {
                                throw new IllegalStateException("Another node was first.");
                            }
                            if (answers.missing().stream().anyMatch(other -> !node.isDown(other))) {
                                throw new IllegalStateException(
                                        answers.missing() + " did not answer. Run kv:doctor on those nodes.");
                            }
                            return Adoption.of(ring, answers, node.time().estimateMillis());
                        },
                        ended::onResult,
                        ended));
    }

    /** The proposal comes from this node's view of its ring, so it is made again for a later one. */
    private Amendment defined(Ring ring) {
        if (ring.epoch() != node.ring().epoch()) {
            throw new IllegalStateException("This node has not stored the ring of epoch " + ring.epoch() + " yet.");
        }
        AgreedValues values = withMissing(AgreedValues.of(ring));
        if (values == AgreedValues.of(ring)) {
            throw new IllegalStateException("The ring is limited to " + AgreedValues.MOST
                    + " entries for keyspaces and links. Use fewer keyspace names.");
        }
        return Amendment.of(values);
    }

    /** The very same values if nothing is missing. */
    private AgreedValues withMissing(AgreedValues agreed) {
        AgreedValues values = RetentionSchedule.KEY.isIn(agreed)
                ? agreed
                : RetentionSchedule.constant(retention.configured()).addTo(agreed);
        Map<String, Definition> missing = new HashMap<>();
        local.undefined().forEach((name, terms) -> {
            if (values.all().size() + missing.size() < AgreedValues.MOST
                    && Definition.of(values, name).isEmpty()) {
                missing.put(name, Definition.filedAs(terms).following(local.defaultsOf(name)));
            }
        });
        local.missingDefaults()
                .forEach((name, defaults) ->
                        missing.put(name, known.of(name).orElseThrow().following(defaults)));
        return missing.isEmpty() ? values : Definition.KEY.withAll(values, missing);
    }

    private Optional<String> pausedKeyspace() {
        return known.all().entrySet().stream()
                .filter(entry -> entry.getValue().pause().isPresent())
                .map(Map.Entry::getKey)
                .findFirst();
    }
}
