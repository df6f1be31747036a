package io.annulus.spi.membership;

import io.annulus.api.NodeOpinion;
import io.annulus.api.message.ExtensionMessage;
import io.annulus.api.message.Verb;

/**
 * The reply to a {@link ViewDiffRequest}.
 *
 * @param buckets a bit for each bucket that differs
 * @param opinion lists only the nodes of those buckets
 */
public record ViewDiffReply(long requestId, long buckets, NodeOpinion opinion) implements ExtensionMessage {
    @Override
    public Verb verb() {
        return Verb.VIEW_DIFF_REPLY;
    }
}
