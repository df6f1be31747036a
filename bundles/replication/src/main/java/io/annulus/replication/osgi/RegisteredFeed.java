package io.annulus.replication.osgi;

import io.annulus.api.ReadResult;
import io.annulus.api.feed.FeedCursor;
import io.annulus.api.feed.KeyListener;
import io.annulus.spi.health.ClassLoaders;

/** A service has no cursor, and its feed starts again whenever the keyspace is offered again. So each start is reported as a gap. One call at a time. */
final class RegisteredFeed implements KeyListener {
    private final KeyListener service;
    private boolean hasStarted;

    RegisteredFeed(KeyListener service) {
        this.service = service;
    }

    @Override
    public void onChange(byte[] key, ReadResult now) {
        ClassLoaders.runAs(service, () -> service.onChange(key, now));
    }

    @Override
    public void onGap(String reason) {
        ClassLoaders.runAs(service, () -> service.onGap(reason));
    }

    @Override
    public void onCursor(FeedCursor next) {
        if (!hasStarted) {
            hasStarted = true;
            onGap("The feed has just started, so it lacks all earlier changes.");
        }
        ClassLoaders.runAs(service, () -> service.onCursor(next));
    }
}
