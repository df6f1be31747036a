package io.annulus.spi.repair;

import io.annulus.api.message.ExtensionMessage;
import io.annulus.api.message.Verb;

/**
 * Asks a node for its ranges that no owner can read. It answers with a {@link io.annulus.api.message.DoubtReply}. Sent from feature level 4 on.
 *
 * @param giveUp whether an operator gives up their corrupt records
 */
public record UnreadableRequest(long requestId, boolean giveUp) implements ExtensionMessage {
    @Override
    public Verb verb() {
        return Verb.UNREADABLE_REQUEST;
    }
}
