package io.annulus.spi.repair;

import io.annulus.api.message.ExtensionMessage;
import io.annulus.api.message.Verb;

/**
 * The reply to a {@link HintCheckRequest}.
 *
 * @param requestId number of the request
 * @param mayHoldHints false only if the node certainly stores none
 * @param horizonMillis the node's purge horizon
 */
public record HintCheckReply(long requestId, boolean mayHoldHints, long horizonMillis) implements ExtensionMessage {
    @Override
    public Verb verb() {
        return Verb.HINT_CHECK_REPLY;
    }
}
