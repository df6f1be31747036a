package io.annulus.repair.cleanup;

import io.annulus.api.KeyspaceSettings;
import io.annulus.api.admin.KeyspaceRange;
import io.annulus.api.cluster.NodeId;
import io.annulus.api.ring.Ring;
import io.annulus.api.ring.RingMember;
import io.annulus.repair.RepairEnvironment;
import io.annulus.repair.sync.Copier;
import io.annulus.repair.sync.MovingArcs;
import io.annulus.repair.sync.RangeTransfer;
import io.annulus.repair.sync.ServedKeyspaces;
import io.annulus.repair.sync.ServedKeyspaces.Served;
import io.annulus.repair.sync.SourceCopy;
import io.annulus.repair.sync.TransferRanges;
import io.annulus.spi.directory.LateCopies;
import io.annulus.spi.loop.Budget;
import io.annulus.spi.message.HandoverReply;
import io.annulus.spi.message.HandoverRequest;
import io.annulus.spi.message.ReplicaStatus;
import io.annulus.spi.metadata.Links;
import io.annulus.spi.metadata.SettledArcs;
import io.annulus.spi.repair.Span;
import io.annulus.spi.runtime.Cancellable;
import io.annulus.spi.runtime.Completion;
import io.annulus.spi.runtime.Sender;
import io.annulus.support.scan.Pacer;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * An owner's side of a handover: copies from a former owner what this node lacks of a range. The former owner delivers records with old
 * siblings itself, once it has checked them. One handover at a time for each former owner and keyspace. Owned by the event loop.
 */
public final class HandoverHandler {

    /** A request is answered after so long at the latest, so that the sender can tell a long copy from a silent node. */
    private static final long REPLY_NANOS = 2_000_000_000L;

    private final RepairEnvironment environment;
    private final Copier upkeep;
    private final ServedKeyspaces served;
    private final MovingArcs moving = new MovingArcs();
    private final Map<Origin, Pull> pulls = new LinkedHashMap<>();

    /** Counts the handovers that were given up with records that {@link LateCopies} may not cover. The first stands for earlier incarnations. */
    private long abandoned = 1;

    /** How many of them it covers. */
    private long noted;

    private record Origin(NodeId node, String keyspace) {

        static Origin of(Sender from, HandoverRequest request) {
            return new Origin(from.node(), request.range().keyspace());
        }
    }

    public HandoverHandler(Copier upkeep, ServedKeyspaces served) {
        this.environment = upkeep.environment();
        this.upkeep = upkeep;
        this.served = served;
    }

    public void onRequest(Sender from, HandoverRequest request) {
        if (environment.ring().map(Ring::epoch).orElse(0L) < request.ringEpoch()) {
            environment.rings().askFor(from.endpoint());
        }
        KeyspaceRange range = request.range();
        Optional<Served> keyspace = served.named(range.keyspace());
        if (keyspace.isEmpty()) {
            reply(from, request, ReplicaStatus.UNKNOWN_KEYSPACE);
            return;
        }
        KeyspaceSettings settings = keyspace.get().settings();
        environment
                .settledArcs()
                .filter(settled -> isCurrent(from, request) && settled.include(range.first(), settings))
                .map(SettledArcs::since)
                .map(ring -> moving.within(ring, ring.epoch(), range, from.node(), environment.self()))
                .filter(ranges -> ranges.areAdmitted(environment, settings))
                .ifPresentOrElse(
                        ranges -> pullFor(from, request).goOn(from, request, keyspace.get(), ranges),
                        () -> reply(from, request, ReplicaStatus.WRONG_EPOCH));
    }

    /** Gives up the handovers whose ring has changed: what they copy from now on proves nothing. */
    public void dropOutdated() {
        pulls.values().stream().filter(pull -> !pull.isCurrent()).forEach(Pull::close);
        pulls.values().removeIf(pull -> !pull.isCurrent());
    }

    public void close() {
        pulls.values().forEach(Pull::close);
        pulls.clear();
    }

    /** A handover begins under the sender's epoch. From then on each side checks its own ring, so the epochs may differ. */
    private boolean isCurrent(Sender from, HandoverRequest request) {
        Pull known = pulls.get(Origin.of(from, request));
        return known != null && known.request.handover() == request.handover()
                ? known.isCurrent()
                : environment.handoverRing().map(Ring::epoch).equals(Optional.of(request.ringEpoch()));
    }

    private Pull pullFor(Sender from, HandoverRequest request) {
        Pull known = pulls.get(Origin.of(from, request));
        if (known != null && known.request.handover() == request.handover()) {
            return known;
        }
        if (known != null) {
            known.close();
        }
        Pull pull = new Pull(from, request);
        pulls.put(Origin.of(from, request), pull);
        return pull;
    }

    /** The stop of a disposable node waits for its handover, which is therefore limited only to one page at a time. */
    private Copier copierFor(Sender from, long epoch) {
        if (!environment.isStopping(from.node(), from.storeId())) {
            return upkeep.under(epoch);
        }
        Pacer unlimited = new Pacer(environment.loop(), environment.runtime().time(), Budget.Job.STREAMING);
        unlimited.setUrgent(true);
        return new Copier(environment, upkeep.asking(), unlimited, epoch, 0);
    }

    private void reply(Sender to, HandoverRequest request, ReplicaStatus status) {
        environment.messenger().send(to.endpoint(), new HandoverReply(request.requestId(), status));
    }

    /** One handover. After a failure the next request resumes it. */
    private final class Pull {

        private final Ring since = environment.requireRing();
        private final SourceCopy source;
        private HandoverRequest request;
        private Optional<RangeTransfer> pass = Optional.empty();
        private Cancellable timer = () -> {};
        private boolean hasUnnotedRecords;

        Pull(Sender from, HandoverRequest request) {
            this.request = request;
            this.source = new SourceCopy(
                    new RingMember(from.node(), from.endpoint(), from.storeId(), "", 0), Span.of(request.range()));
        }

        boolean isCurrent() {
            return environment.mayHandOverSince(since);
        }

        void goOn(Sender from, HandoverRequest latest, Served keyspace, TransferRanges ranges) {
            request = latest;
            timer.cancel();
            long running = pulls.values().stream()
                    .filter(pull -> pull.pass.isPresent())
                    .count();
            if (source.isEnded()) {
                confirm(from);
            } else if (pass.isEmpty() && running >= environment.config().parallelRanges()) {
                reply(from, request, ReplicaStatus.OVERLOADED);
            } else {
                timer = environment.loop().schedule(REPLY_NANOS, () -> reply(from, request, progress()));
                if (pass.isEmpty()) {
                    Copier copier = copierFor(from, since.epoch());
                    pass = Optional.of(new RangeTransfer(
                                    copier, keyspace, source, RangeTransfer.Purpose.HANDOVER, end -> ended(from))
                            .within(ranges));
                    pass.get().start();
                }
            }
        }

        private ReplicaStatus progress() {
            boolean isRefusedByDisk =
                    pass.filter(running -> !running.problem().isEmpty()).isPresent();
            return isRefusedByDisk ? ReplicaStatus.FAILED : ReplicaStatus.OVERLOADED;
        }

        private void ended(Sender from) {
            hasUnnotedRecords |= pass.orElseThrow().records() > 0;
            pass = Optional.empty();
            timer.cancel();
            if (source.isEnded() && isCurrent()) {
                confirm(from);
            } else {
                reply(from, request, ReplicaStatus.FAILED);
            }
        }

        private void confirm(Sender from) {
            if (noted == abandoned && !hasUnnotedRecords || !Links.existIn(environment.agreed())) {
                reply(from, request, ReplicaStatus.DONE);
                return;
            }
            long covered = abandoned;
            LateCopies.note(
                    environment.storage().system(),
                    Completion.of(
                            stored -> {
                                noted = Math.max(noted, covered);
                                hasUnnotedRecords = false;
                                reply(from, request, isCurrent() ? ReplicaStatus.DONE : ReplicaStatus.FAILED);
                            },
                            failure -> reply(from, request, ReplicaStatus.FAILED)));
        }

        void close() {
            abandoned += pass.isPresent() || hasUnnotedRecords ? 1 : 0;
            timer.cancel();
            pass.ifPresent(RangeTransfer::close);
        }
    }
}
