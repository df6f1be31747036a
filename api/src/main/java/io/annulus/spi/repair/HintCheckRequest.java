package io.annulus.spi.repair;

import io.annulus.api.message.ExtensionMessage;
import io.annulus.api.message.Verb;

/**
 * Asks a node whether it stores any hints, before tombstones are purged. Sent from feature level 2 on.
 *
 * @param requestId number that the reply repeats
 */
public record HintCheckRequest(long requestId) implements ExtensionMessage {
    @Override
    public Verb verb() {
        return Verb.HINT_CHECK_REQUEST;
    }
}
