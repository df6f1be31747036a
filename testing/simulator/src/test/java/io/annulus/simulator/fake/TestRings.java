package io.annulus.simulator.fake;

import io.annulus.api.cluster.Endpoint;
import io.annulus.api.ring.Ring;
import io.annulus.api.ring.RingState;
import io.annulus.api.ring.RingState.Standing;
import io.annulus.spi.directory.DirectoryCheck;
import io.annulus.spi.ring.AgreedValues;
import io.annulus.spi.ring.Amendment;
import io.annulus.spi.ring.RingService;
import io.annulus.spi.runtime.Cancellable;
import io.annulus.spi.runtime.Completion;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** A ring that the test sets. */
public class TestRings implements RingService {

    public final List<Endpoint> asked = new ArrayList<>();
    private final List<Consumer<RingState>> listeners = new ArrayList<>();
    private final Consumer<Endpoint> ask;
    private RingState state;
    public DirectoryCheck check = DirectoryCheck.NONE;

    /** What the node would put into a new ring. */
    public Supplier<AgreedValues> founding;

    /**
     * A service.
     *
     * @param ask what asking a node for its ring does
     */
    public TestRings(Ring ring, Consumer<Endpoint> ask) {
        this.state = new RingState(Optional.of(ring), Standing.OWNER, "");
        this.ask = ask;
    }

    public void stand(Standing standing) {
        tell(new RingState(state.ring(), standing, "set by the test"));
    }

    /** As while a stored ring waits for its raise. */
    public void hide() {
        tell(new RingState(Optional.empty(), Standing.FORMING, "set by the test"));
    }

    /** Called on the node's loop. */
    public void use(Ring ring) {
        use(ring, state.standing());
    }

    public void use(Ring ring, Standing standing) {
        tell(new RingState(Optional.of(ring), standing, "set by the test"));
    }

    public void change(UnaryOperator<TestRing> change) {
        use(change.apply(ring()));
    }

    /** Drops the listeners of a node that has stopped. */
    public void restart() {
        listeners.clear();
    }

    public int listeners() {
        return listeners.size();
    }

    public TestRing ring() {
        return (TestRing) state.ring().orElseThrow();
    }

    private void tell(RingState next) {
        state = next;
        List.copyOf(listeners).forEach(listener -> listener.accept(next));
    }

    @Override
    public Cancellable foundWith(Supplier<AgreedValues> values) {
        founding = values;
        return () -> {};
    }

    @Override
    public RingState state() {
        return state;
    }

    @Override
    public Cancellable listen(Consumer<RingState> listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }

    @Override
    public void askFor(Endpoint node) {
        asked.add(node);
        ask.accept(node);
    }

    @Override
    public DirectoryCheck directoryCheck() {
        return check;
    }

    @Override
    public void agree(Function<Ring, AgreedValues> change, Completion<Ring> completion) {
        completion.onFailure(new UnsupportedOperationException());
    }

    @Override
    public void amend(Function<Ring, Amendment> change, Completion<Ring> completion) {
        completion.onFailure(new UnsupportedOperationException());
    }

    @Override
    public void recordRestore(long copiedEpoch, long openedMillis) {}

    @Override
    public boolean awaitsRaise() {
        return state.ring().isEmpty();
    }

    @Override
    public boolean votesOnlyOnRequest() {
        return false;
    }
}
