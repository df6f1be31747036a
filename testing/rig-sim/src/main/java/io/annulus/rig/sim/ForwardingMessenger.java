package io.annulus.rig.sim;

import io.annulus.api.cluster.Endpoint;
import io.annulus.spi.message.Message;
import io.annulus.spi.message.Verb;
import io.annulus.spi.runtime.Cancellable;
import io.annulus.spi.runtime.MessageHandler;
import io.annulus.spi.runtime.Messenger;
import io.annulus.spi.runtime.Sender;
import java.util.Set;

/** A messenger that passes everything on; a subclass overrides what it observes or changes. */
public abstract class ForwardingMessenger implements Messenger {

    private final Messenger real;

    protected ForwardingMessenger(Messenger real) {
        this.real = real;
    }

    @Override
    public boolean send(Endpoint to, Message message) {
        return real.send(to, message);
    }

    @Override
    public final Cancellable listen(Set<Verb> verbs, MessageHandler handler) {
        return real.listen(verbs, (from, message) -> received(from, message, handler));
    }

    @Override
    public final void changeStoreId(long storeId) {
        real.changeStoreId(storeId);
    }

    @Override
    public final Endpoint local() {
        return real.local();
    }

    /** Takes a message that arrived. */
    protected void received(Sender from, Message message, MessageHandler handler) {
        handler.onMessage(from, message);
    }
}
