package io.annulus.membership;

import io.annulus.api.cluster.Member;
import io.annulus.api.cluster.MemberStatus;
import io.annulus.api.cluster.NodeId;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Decides whom to ask in each round whether it is there, and who has been silent for too long. Silence is counted in rounds of
 * this node, not in time: a pause of its own is one round, however long it was, and so accuses nobody. Rounds in which this
 * node hears nobody at all count for nothing: then it is the one that is cut off. Owned by the event loop.
 */
final class Watches {

    /** A member that answers is asked once in so many rounds. */
    static final int PERIOD = 4;
    /** From so many silent rounds on others are asked to ask as well. */
    private static final int HELP_FROM = 3;
    /** Most members that are looked after besides those watched always. */
    private static final int MAX_DOUBTED = 64;
    /** Rounds of patience for each recent outage in which this node suspected wrongly (Lifeguard's local health). */
    private static final int ROUNDS_A_MISTAKE = 4;

    private static final int MAX_MISTAKES = 5;
    /** After so many rounds a mistake is forgotten. */
    private static final int FORGET_ROUNDS = 60;

    /** What to do about a member. */
    enum Step {
        /** Ask it. */
        ASK,
        /** Ask it, and have others ask it. */
        ASK_WITH_HELP,
        /** Say that it may be dead, and ask on. */
        SUSPECT,
        /** Say that it is dead. */
        ACCUSE,
    }

    /** A step for one member. */
    record Action(Peer peer, Step step) {}

    private static final class Watch {

        private final Peer peer;
        private boolean always;
        private int silentRounds;
        /** Whether a mistake was counted during this silence, which probably has the same cause. */
        private boolean isCounted;

        private Watch(Peer peer) {
            this.peer = peer;
        }
    }

    private final int suspectRounds;
    private final int downRounds;
    private final Map<NodeId, Watch> watches = new LinkedHashMap<>();
    private int mistakes;
    private int roundsSinceMistake;

    Watches(int suspectRounds, int downRounds) {
        this.suspectRounds = suspectRounds;
        this.downRounds = downRounds;
    }

    /** Sets who is watched always. */
    void watch(List<Peer> peers) {
        watches.values().forEach(watch -> watch.always = false);
        for (Peer peer : peers) {
            watchOf(peer).always = true;
        }
        watches.values().removeIf(watch -> !watch.always && watch.silentRounds == 0);
    }

    /** Looks after one more member until it answers or is found dead; not when there are too many of them. */
    void doubt(Peer peer) {
        if (watches.size() < MAX_DOUBTED) {
            Watch watch = watchOf(peer);
            watch.silentRounds = Math.max(1, watch.silentRounds);
        }
    }

    /** That of a member; not one from before it was forgotten and came back from elsewhere. */
    private Watch watchOf(Peer peer) {
        return watches.compute(
                peer.node(), (name, before) -> before != null && before.peer == peer ? before : new Watch(peer));
    }

    /** Notes that a member said something, from where it is known to be. */
    void answered(Member state) {
        Watch watch = watches.get(state.node());
        if (watch != null && watch.peer.member().endpoint().equals(state.endpoint())) {
            end(watch);
        }
    }

    private void end(Watch watch) {
        watch.silentRounds = 0;
        watch.isCounted = false;
        if (!watch.always) {
            watches.remove(watch.peer.node());
        }
    }

    void forget(Peer peer) {
        watches.remove(peer.node());
    }

    /** A member was suspected, and lived. */
    void refuted(NodeId node) {
        Watch watch = watches.get(node);
        if (watch == null) {
            return;
        }
        if (watch.silentRounds >= suspectRounds && !watch.isCounted) {
            watches.values().forEach(other -> other.isCounted = other.silentRounds > 0);
            mistakes = Math.min(MAX_MISTAKES, mistakes + 1);
            roundsSinceMistake = 0;
        }
        end(watch);
    }

    /**
     * The steps of one round.
     *
     * @param hears whether this node has heard anybody lately
     */
    List<Action> round(long round, boolean hears) {
        if (mistakes > 0 && ++roundsSinceMistake >= FORGET_ROUNDS) {
            mistakes--;
            roundsSinceMistake = 0;
        }
        List<Action> actions = new ArrayList<>();
        int turn = 0;
        for (Iterator<Watch> all = watches.values().iterator(); all.hasNext(); turn++) {
            Watch watch = all.next();
            if (watch.silentRounds > 0) {
                watch.silentRounds += hears ? 1 : 0;
                Step step = step(watch);
                actions.add(new Action(watch.peer, step));
                if (step == Step.ACCUSE) {
                    all.remove();
                }
            } else if ((round + turn) % PERIOD == 0) {
                watch.silentRounds = 1;
                actions.add(new Action(watch.peer, Step.ASK));
            }
        }
        return actions;
    }

    private Step step(Watch watch) {
        int patience = mistakes * ROUNDS_A_MISTAKE;
        if (watch.silentRounds >= downRounds + patience) {
            return Step.ACCUSE;
        }
        if (watch.silentRounds >= suspectRounds + patience && watch.peer.agreed() == MemberStatus.UP) {
            return Step.SUSPECT;
        }
        return watch.silentRounds < HELP_FROM ? Step.ASK : Step.ASK_WITH_HELP;
    }
}
