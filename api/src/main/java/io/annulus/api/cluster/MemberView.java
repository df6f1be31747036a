package io.annulus.api.cluster;

import java.util.Objects;

/**
 * A member as this node sees it.
 *
 * @param member its last known state
 * @param status its status in this node's view
 * @param silentMillis the time since it was last seen as up, or since this node started; 0 while it is up
 */
public record MemberView(Member member, MemberStatus status, long silentMillis) {

    public MemberView {
        Objects.requireNonNull(member, "member");
        Objects.requireNonNull(status, "status");
    }
}
