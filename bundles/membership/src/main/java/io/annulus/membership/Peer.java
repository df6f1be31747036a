package io.annulus.membership;

import io.annulus.api.cluster.Member;
import io.annulus.api.cluster.MemberStatus;
import io.annulus.api.cluster.MemberView;
import io.annulus.api.cluster.NodeId;
import java.util.concurrent.TimeUnit;

/**
 * One other member as this node knows it. What the members agree on and what this node presumes while it hears nobody are two
 * things: only the former is told to others. Owned by the event loop.
 */
final class Peer {

    private final NodeId node;
    private final long name;
    private Member member;
    private MemberStatus agreed;
    private MemberStatus presumed = MemberStatus.UP;
    private long aliveNanos;
    private boolean wasAlive;
    private MemberView upView;

    Peer(Member member, MemberStatus agreed, long nowNanos) {
        this.node = member.node();
        this.name = Hashes.of(node);
        this.aliveNanos = nowNanos;
        become(member, agreed);
    }

    NodeId node() {
        return node;
    }

    /** Hash of its name. */
    long name() {
        return name;
    }

    Member member() {
        return member;
    }

    /** What is told to others. */
    MemberStatus agreed() {
        return agreed;
    }

    /** Whether this node has ever listed it as up or suspect. */
    boolean wasAlive() {
        return wasAlive;
    }

    boolean isPresumed() {
        return presumed != MemberStatus.UP;
    }

    /** What this node itself acts on: the worse of both. */
    MemberStatus status() {
        return agreed.compareTo(presumed) >= 0 ? agreed : presumed;
    }

    void become(Member state, MemberStatus status) {
        member = state;
        agreed = status;
        wasAlive |= status != MemberStatus.DOWN;
        upView = new MemberView(state, MemberStatus.UP, 0);
    }

    void presume(MemberStatus status) {
        presumed = status;
    }

    /** Notes that it was believed up until now. */
    void lives(long nowNanos) {
        aliveNanos = nowNanos;
    }

    MemberView view(long nowNanos) {
        MemberStatus status = status();
        return status == MemberStatus.UP
                ? upView
                : new MemberView(member, status, TimeUnit.NANOSECONDS.toMillis(nowNanos - aliveNanos));
    }
}
