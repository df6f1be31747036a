package io.annulus.api;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.osgi.annotation.versioning.ProviderType;

/**
 * Leases with fencing tokens, stored in a linearizable keyspace apart from its keys. No wall clocks are compared: a contender
 * takes a lease over once it has itself seen no renewal for 9/8 of the lease's duration. Any thread may call; no call blocks.
 *
 * <p>A lease is not a lock. A holder can be paused after it has checked {@link Lease#isValid}, so the guarded resource must refuse every
 * {@linkplain Lease#token token} that is lower than one it has seen.
 */
@ProviderType
public interface Leases {

    /** The most leases that one node holds or waits for. Further acquisitions fail with a {@link LimitExceededException}. */
    int MOST = 10_000;

    /**
     * Acquires a lease. While it waits, it reads the key eight times in each duration of the present holder, and at least once a second.
     * It may take 5 s longer than the wait while its node registers as a holder, or asks for earlier holders after a truncation.
     * Among many attempts at once it waits for its turn, for the wait or half of the keyspace's timeout, and then fails as overloaded.
     *
     * @param name 1 to 200 characters
     * @param holder names the caller for operators; up to 200 characters
     * @param duration 100 ms to 12 hours
     * @param wait for how long to keep trying, up to 1 day; a try of any length takes over from a dead holder once this node's
     *     tries have seen no renewal for 9/8 of that holder's duration
     * @return empty if another holder still had it at the end of the wait, or may have had it because its key was lost or is in doubt;
     *     fails if the last try failed
     * @throws IllegalArgumentException if an argument is out of range
     */
    CompletionStage<Optional<Lease>> acquire(String name, String holder, Duration duration, Duration wait);

    /**
     * Runs a singleton whenever this node holds the lease, and competes for it again after each loss. The arguments are those of {@link #acquire}.
     *
     * @throws IllegalArgumentException if an argument is out of range
     */
    Candidacy run(String name, String holder, Duration duration, Singleton singleton);

    /** The leases that were acquired and not released, by name. It iterates over all keys of the keyspace. */
    CompletionStage<List<LeaseHolder>> list();

    /**
     * The entry of {@link #list} for one name. The store reads only that lease.
     *
     * @param name 1 to 200 characters
     */
    default CompletionStage<Optional<LeaseHolder>> holder(String name) {
        return list().thenApply(all ->
                all.stream().filter(each -> each.name().equals(name)).findAny());
    }
}
