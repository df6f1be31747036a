package io.annulus.ring;

import io.annulus.api.cluster.Endpoint;
import io.annulus.api.cluster.NodeSettings;
import io.annulus.api.ring.Topology;
import io.annulus.ring.service.GuardedMessenger;
import io.annulus.ring.service.LevelGate;
import io.annulus.ring.service.RestoreVote;
import io.annulus.ring.service.RingFormation;
import io.annulus.ring.service.RingProposer;
import io.annulus.ring.service.Upgrade;
import io.annulus.ring.state.EvenRing;
import io.annulus.ring.state.RingCodec;
import io.annulus.ring.topology.DisposableRemoval;
import io.annulus.ring.topology.DisposableSelf;
import io.annulus.ring.topology.JoinApplicant;
import io.annulus.ring.topology.JoinLeader;
import io.annulus.ring.topology.JoinReason;
import io.annulus.ring.topology.MovementNews;
import io.annulus.ring.topology.Readmission;
import io.annulus.ring.topology.RingMover;
import io.annulus.ring.topology.RingOperator;
import io.annulus.ring.vote.Decided;
import io.annulus.ring.vote.Election;
import io.annulus.ring.vote.RingAcceptor;
import io.annulus.spi.membership.Membership;
import io.annulus.spi.ring.Movement;
import io.annulus.spi.ring.RingService;
import io.annulus.spi.runtime.Messenger;
import io.annulus.spi.runtime.NodeRuntime;
import io.annulus.spi.runtime.Sender;
import io.annulus.spi.storage.StorageEngine;
import io.annulus.spi.text.EscapedLog;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** All that a node does about its ring: finds it, votes on the next, leads movements, takes changes. On the event loop. */
public final class NodeRing {

    private static final Logger LOG = EscapedLog.of(Logger.class, LoggerFactory.getLogger(NodeRing.class));

    private final RingFormation formation;
    private final RingAcceptor elector;
    private final Election election;
    private final RingProposer agreement;
    private final RestoreVote restore;
    private final RingMover mover;
    private final LevelGate gate;
    private final RingOperator operator;
    private final Readmission readmission;
    private final int readmitSeconds;
    private final JoinLeader joins;
    private final JoinApplicant applicant;
    private final DisposableSelf disposable;
    private final DisposableRemoval removal;
    private final int handOverSeconds;

    /** A ring that does nothing before {@link #start}. */
    public NodeRing(
            NodeSettings settings,
            NodeRuntime runtime,
            Messenger transport,
            Membership membership,
            StorageEngine storage,
            RingConfig config) {
        Messenger messenger = new GuardedMessenger(transport, membership);
        formation = new RingFormation(settings, runtime, messenger, membership, storage, config);
        elector =
                new RingAcceptor(messenger, formation.directoryCheck().store(), new RingInUse(), runtime.time()::nanos);
        formation.alsoTell(elector::trouble);
        formation.fence().recallVoteWith(() -> elector.accepted().map(RingCodec::decode));
        election = new Election(runtime, messenger);
        agreement = new RingProposer(formation, election);
        restore = new RestoreVote(formation, agreement);

        mover = new RingMover(formation, agreement);
        Upgrade upgrade = new Upgrade(formation.peers(), formation, agreement);
        gate = new LevelGate(formation, agreement, upgrade, restore);
        operator = new RingOperator(formation, mover, agreement, upgrade);
        readmission = new Readmission(settings.endpoint(), formation, agreement);
        readmitSeconds = config.readmitSeconds();
        joins = new JoinLeader(formation, mover, agreement, operator);
        disposable = new DisposableSelf(formation, agreement, storage, config.disposable(), settings);
        removal = new DisposableRemoval(formation, mover, agreement);
        handOverSeconds = config.disposable().stopSeconds() + 1;
        applicant = new JoinApplicant(
                formation, storage, JoinReason.of(settings, config), config.joinAfterSeconds(), disposable);
    }

    /**
     * Takes the stored ring, if there is one, and begins to listen.
     *
     * @throws io.annulus.spi.storage.CorruptDataException when what is stored is damaged or of a newer release
     */
    public void start() {
        MovementNews news = new MovementNews();
        formation.listen(state -> news.of(state.ring().flatMap(Movement::of)).ifPresent(LOG::info));
        agreement.start(restore::baseOf);
        elector.start();
        election.start();
        disposable.start();
        formation.start();
        restore.forgetEarlierRecord(elector);
        restore.start();
        removal.start();
        mover.start(() -> {
            gate.tick();
            disposable.tick();
            formation.ring().ifPresent(removal::tick);
            formation.ring().ifPresent(restore::overtake);
        });
        readmission.start(readmitSeconds);
        joins.start();
        applicant.start();
    }

    /**
     * Takes a disposable node out of the ring for good, while it still serves. Call it from any thread before the node drains.
     *
     * @return completes on the event loop with whether all was handed over; at once with false for a lasting node
     */
    public CompletableFuture<Boolean> handOver() {
        return disposable.handOver();
    }

    /** The time within which {@link #handOver} ends, if the event loop runs. */
    public int handOverSeconds() {
        return handOverSeconds;
    }

    /** Stops; what waits for agreement fails. */
    public void close() {
        gate.close();
        disposable.close();
        removal.close();
        applicant.close();
        joins.close();
        readmission.close();
        mover.close();
        restore.close();
        formation.close();
        election.close();
        elector.close();
        agreement.close();
    }

    /** Completes after {@link #close}, when a new instance may start on the same storage. Any thread. */
    public CompletableFuture<Void> drained() {
        return formation.directoryCheck().drained();
    }

    /** The ring in use. */
    public RingService service() {
        return gate;
    }

    /** Its changes. */
    public Topology topology() {
        return operator;
    }

    private final class RingInUse implements Decided {

        @Override
        public long epoch() {
            return formation.ring().map(EvenRing::epoch).orElse(0L);
        }

        @Override
        public long hash() {
            return formation.ring().map(EvenRing::hash).orElse(0L);
        }

        @Override
        public boolean beginVote(Sender proposer) {
            return !formation.directoryCheck().mayBeLeftOut(proposer.storeId(), epoch())
                    && formation.directoryCheck().beginVote();
        }

        @Override
        public void tell(Endpoint node) {
            formation.tell(node);
        }

        @Override
        public void ask(Endpoint node) {
            formation.askFor(node);
        }
    }
}
