package io.annulus.itests.mutants;

import io.annulus.api.KeyspaceSettings;
import io.annulus.api.cluster.Endpoint;
import io.annulus.api.cluster.NodeId;
import io.annulus.api.ring.KeyspaceQuorum;
import io.annulus.api.ring.Replicas;
import io.annulus.api.ring.Ring;
import io.annulus.api.ring.RingMember;
import io.annulus.api.ring.RingState;
import io.annulus.api.ring.Token;
import io.annulus.spi.directory.DirectoryCheck;
import io.annulus.spi.ring.AgreedValues;
import io.annulus.spi.ring.Amendment;
import io.annulus.spi.ring.Movement;
import io.annulus.spi.ring.RangeCopy;
import io.annulus.spi.ring.RingService;
import io.annulus.spi.ring.StoreRing;
import io.annulus.spi.runtime.Cancellable;
import io.annulus.spi.runtime.Completion;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** A ring that passes everything on; bugs override what they change. */
abstract class ForwardingRing implements StoreRing {

    private final StoreRing real;

    ForwardingRing(Ring real) {
        this.real = StoreRing.of(real);
    }

    /** A service whose states are changed on their way. */
    static RingService service(RingService real, UnaryOperator<RingState> change) {
        return new RingService() {
            @Override
            public RingState state() {
                return change.apply(real.state());
            }

            @Override
            public Cancellable listen(Consumer<RingState> listener) {
                return real.listen(state -> listener.accept(change.apply(state)));
            }

            @Override
            public DirectoryCheck directoryCheck() {
                return real.directoryCheck();
            }

            @Override
            public void amend(Function<Ring, Amendment> amendment, Completion<Ring> completion) {
                real.amend(amendment, completion);
            }

            @Override
            public Cancellable foundWith(Supplier<AgreedValues> values) {
                return real.foundWith(values);
            }

            @Override
            public void askFor(Endpoint node) {
                real.askFor(node);
            }

            @Override
            public void agree(Function<Ring, AgreedValues> change, Completion<Ring> completion) {
                real.agree(change, completion);
            }

            @Override
            public void recordRestore(long copiedEpoch, long openedMillis) {
                real.recordRestore(copiedEpoch, openedMillis);
            }

            @Override
            public boolean awaitsRaise() {
                return real.awaitsRaise();
            }

            @Override
            public boolean votesOnlyOnRequest() {
                return real.votesOnlyOnRequest();
            }
        };
    }

    @Override
    public final long epoch() {
        return real.epoch();
    }

    @Override
    public final long hash() {
        return real.hash();
    }

    @Override
    public final int featureLevel() {
        return real.featureLevel();
    }

    @Override
    public final AgreedValues agreed() {
        return real.agreed();
    }

    @Override
    public final Optional<KeyspaceQuorum> alteredQuorum(String keyspace) {
        return real.alteredQuorum(keyspace);
    }

    @Override
    public final List<RingMember> members() {
        return real.members();
    }

    @Override
    public List<RingMember> targetMembers() {
        return real.targetMembers();
    }

    @Override
    public final boolean hasInterruptedJob() {
        return real.hasInterruptedJob();
    }

    @Override
    public final int finestArcBits() {
        return real.finestArcBits();
    }

    @Override
    public final int arcBits() {
        return real.arcBits();
    }

    @Override
    public final RingMember ownerOf(int arc) {
        return real.ownerOf(arc);
    }

    @Override
    public Replicas replicas(Token token, KeyspaceSettings settings) {
        return real.replicas(token, settings);
    }

    @Override
    public final int owningMembers() {
        return real.owningMembers();
    }

    @Override
    public final Optional<Movement> movement() {
        return real.movement();
    }

    @Override
    public List<RangeCopy> copiesFor(NodeId node, KeyspaceSettings settings) {
        return real.copiesFor(node, settings);
    }

    @Override
    public List<RangeCopy> sharesOf(NodeId node, KeyspaceSettings settings) {
        return real.sharesOf(node, settings);
    }

    @Override
    public final long movementEpoch() {
        return real.movementEpoch();
    }

    @Override
    public boolean hasSameTopology(Ring other) {
        return real.hasSameTopology(other);
    }

    @Override
    public boolean isDead(RingMember member) {
        return real.isDead(member);
    }

    @Override
    public List<RingMember> voters() {
        return real.voters();
    }

    @Override
    public long settledEpoch() {
        return real.settledEpoch();
    }
}
