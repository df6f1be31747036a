package io.annulus.repair.cleanup;

import io.annulus.api.admin.KeyspaceRange;
import io.annulus.api.ring.Ring;
import io.annulus.api.ring.RingMember;
import io.annulus.repair.RepairEnvironment;
import io.annulus.repair.sync.RepairRequests;
import io.annulus.spi.message.HandoverReply;
import io.annulus.spi.message.HandoverRequest;
import io.annulus.spi.message.ReplicaStatus;
import io.annulus.spi.metadata.SettledArcs;
import io.annulus.spi.runtime.Cancellable;
import io.annulus.support.peer.PendingRequests;
import java.util.Optional;
import java.util.function.Consumer;

/** A former owner's side of a handover: asks one owner until it has copied what it lacks of one range. Owned by the event loop. */
final class Handover {

    private static final int MOST_FAILURES = 5;

    private final RepairEnvironment environment;
    private final PendingRequests<HandoverReply> requests;
    private final RingMember owner;
    private final KeyspaceRange arc;
    private final Ring since;
    private final Consumer<Optional<String>> ended;
    private final long id;
    private int failures;
    private Cancellable timer = () -> {};
    private boolean closed;

    /** @param ended takes why it failed, or nothing when the owner has it all; never before {@link #start} returns */
    Handover(
            RepairEnvironment environment,
            PendingRequests<HandoverReply> requests,
            RingMember owner,
            KeyspaceRange arc,
            Ring since,
            Consumer<Optional<String>> ended) {
        this.environment = environment;
        this.requests = requests;
        this.owner = owner;
        this.arc = arc;
        this.since = since;
        this.ended = ended;
        this.id = environment.runtime().random().nextLong();
    }

    /** An owner begins only under its own epoch, so the request carries the newest that changes nothing for the handover. */
    void start() {
        long epoch = environment
                .handoverRing()
                .filter(new SettledArcs(since)::areUnchangedIn)
                .orElse(since)
                .epoch();
        requests.ask(
                owner,
                RepairRequests.TIMEOUT.firstMillis(),
                requestId -> new HandoverRequest(requestId, id, epoch, arc),
                this::take);
    }

    void close() {
        closed = true;
        timer.cancel();
    }

    private void take(Optional<HandoverReply> reply) {
        if (closed) {
            return;
        }
        Optional<ReplicaStatus> status = reply.map(HandoverReply::status);
        if (status.equals(Optional.of(ReplicaStatus.DONE))) {
            ended.accept(Optional.empty());
            return;
        }
        if (status.equals(Optional.of(ReplicaStatus.WRONG_EPOCH))) {
            environment.rings().askFor(owner.endpoint());
        }
        failures = status.equals(Optional.of(ReplicaStatus.OVERLOADED)) ? 0 : failures + 1;
        if (failures < MOST_FAILURES && environment.isReachable(owner)) {
            long pause = RepairRequests.PAUSE.jitteredNanos(
                    failures, environment.runtime().random());
            timer = environment.loop().schedule(pause, this::start);
        } else {
            ended.accept(Optional.of(status.map(Handover::explained).orElse("does not respond")));
        }
    }

    private static String explained(ReplicaStatus status) {
        return switch (status) {
            case UNKNOWN_KEYSPACE -> "does not serve the keyspace";
            case WRONG_EPOCH -> "uses a different ring or is not admitted to reads";
            default -> "cannot stream from this node; run kv:status on it";
        };
    }
}
