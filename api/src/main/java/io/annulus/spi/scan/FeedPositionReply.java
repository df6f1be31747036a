package io.annulus.spi.scan;

import io.annulus.api.message.ExtensionMessage;
import io.annulus.api.message.Verb;

/** Stands for a {@link PageReply} without entries or a gap, so that an idle reader opens no bulk streams. */
public record FeedPositionReply(long requestId, long storeId, long next, boolean more) implements ExtensionMessage {
    @Override
    public Verb verb() {
        return Verb.FEED_POSITION_REPLY;
    }
}
