package io.annulus.spi.write;

import io.annulus.api.message.ExtensionMessage;
import io.annulus.api.message.Verb;
import io.annulus.api.message.WriteReply;
import java.util.List;

/** Several replies to the writes of one coordinator. From feature level 3 on. */
public record WriteReplies(List<WriteReply> replies) implements ExtensionMessage {

    public WriteReplies {
        replies = List.copyOf(replies);
    }

    @Override
    public Verb verb() {
        return Verb.WRITE_REPLIES;
    }
}
