package io.annulus.spi.repair;

import io.annulus.api.message.ExtensionMessage;
import io.annulus.api.message.Verb;

/**
 * The reply to a {@link HintCheckRequest}.
 *
 * @param requestId number of the request
 * @param mayHoldHints false only if the node certainly stores none
 */
public record HintCheckReply(long requestId, boolean mayHoldHints) implements ExtensionMessage {
    @Override
    public Verb verb() {
        return Verb.HINT_CHECK_REPLY;
    }
}
