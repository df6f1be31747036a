package io.annulus.ring;

import io.annulus.support.config.Values;
import io.annulus.support.config.keys.RingKeys;

/**
 * The settings {@code disposable.*} of {@code annulus.ring}.
 *
 * @param members how many nodes found a ring; 0 for a lasting node
 */
public record DisposableConfig(int members, int graceSeconds, int stopSeconds) {

    static DisposableConfig of(Values values) {
        return new DisposableConfig(
                values.get(RingKeys.DISPOSABLE_MEMBERS),
                values.get(RingKeys.DISPOSABLE_GRACE_SECONDS),
                values.get(RingKeys.DISPOSABLE_STOP_SECONDS));
    }

    public boolean isOn() {
        return members > 0;
    }
}
