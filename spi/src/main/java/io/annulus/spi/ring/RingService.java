package io.annulus.spi.ring;

import io.annulus.api.cluster.Endpoint;
import io.annulus.api.ring.Ring;
import io.annulus.api.ring.RingState;
import io.annulus.spi.directory.DirectoryCheck;
import io.annulus.spi.runtime.Cancellable;
import io.annulus.spi.runtime.Completion;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.osgi.annotation.versioning.ProviderType;

/** The ring that this node uses. It never shows one below feature level 4: the node is {@code FORMING} until that level has risen. */
@ProviderType
public interface RingService {

    /** A snapshot; any thread. */
    RingState state();

    /** Whether the node has a ring that {@link #state} hides until its level has risen. On the event loop. */
    boolean awaitsRaise();

    /** Calls a listener on the event loop at each change, until it is cancelled. */
    Cancellable listen(Consumer<RingState> listener);

    /**
     * Fetches the ring of a node that has shown a later epoch in a refusal or a request. It asks each node at most every 50 ms. Call it on
     * the event loop.
     */
    void askFor(Endpoint node);

    /** Tells a replica when its data directory has been checked. */
    DirectoryCheck directoryCheck();

    /**
     * For the store: has the cluster vote on a ring with other {@linkplain StoreRing#agreed agreed values}. On the event loop.
     *
     * @param change gets the ring before, perhaps more than once; it refuses with an {@link IllegalArgumentException} or {@link IllegalStateException}
     * @param completion gets the new ring once this node uses it
     */
    void agree(Function<Ring, AgreedValues> change, Completion<Ring> completion);

    /** As {@link #agree}, and the same vote commits the amendment's topology changes. */
    void amend(Function<Ring, Amendment> change, Completion<Ring> completion);

    /**
     * For the store: starts a vote, unless one is running, on the restore of this node's directory. Call it on the event loop until the ring
     * {@linkplain io.annulus.spi.metadata.RingHistory#recordsRestore records} it.
     */
    void recordRestore(long copiedEpoch, long openedMillis);

    /**
     * For the store: supplies the agreed values of the first ring, if this node founds a cluster. On the
     * event loop. Values that come too late need a vote.
     */
    Cancellable foundWith(Supplier<AgreedValues> values);

    /** For the store: whether only an operator may cause a vote, because it would declare a copied data directory to be the latest. */
    boolean votesOnlyOnRequest();
}
