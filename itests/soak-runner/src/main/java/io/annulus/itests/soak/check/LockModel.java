package io.annulus.itests.soak.check;

import java.util.Optional;

/** The fencing tokens of one lock. Each check takes {@link #highest()} as it was when its call began. Any thread. */
public final class LockModel {
    private long highest = Long.MIN_VALUE;

    public synchronized long highest() {
        return highest;
    }

    public synchronized Optional<Violation> granted(long highestBefore, long token) {
        boolean repeated = token == highest;
        highest = Math.max(highest, token);
        return token > highestBefore && !repeated
                ? Optional.empty()
                : Violation.of(Violation.LOCK, "granted the token " + token + " after " + highest);
    }

    public Optional<Violation> stillValid(long highestBefore, long token) {
        return token >= highestBefore
                ? Optional.empty()
                : Violation.of(Violation.LOCK, "the token " + token + " was valid after the grant of " + highestBefore);
    }
}
