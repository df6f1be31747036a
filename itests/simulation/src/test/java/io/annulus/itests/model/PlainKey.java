package io.annulus.itests.model;

import java.util.ArrayList;
import java.util.List;

/**
 * A state of {@link PlainWriteModel}. Records are numbers of a {@link RecordTable}.
 *
 * @param owners each owner's record
 * @param sequences the last dot of each owner, and of the stand-in
 * @param turn the update that has the key's turn, or -1
 */
record PlainKey(List<Integer> owners, List<Integer> sequences, List<Progress> calls, int turn) {

    enum Phase {
        /** Not called yet. */
        IDLE,
        /** An update must read, again or in its turn. */
        UNREAD,
        /** One owner of a majority has replied. */
        READING,
        /** It has all the replies that it waits for. */
        READ,
        /** A write of one round trip is visible, and its second round is to come. */
        PROVISIONAL,
        /** Its record is on the way to a majority. */
        WRITING,
        /** It has returned. Its record may still arrive anywhere, any number of times. */
        ENDED
    }

    /**
     * How far a call is.
     *
     * @param after a bit for each call that had ended when this one began
     * @param replied the owner that has replied first, while it is reading
     * @param seen the join of its replies; of a plain write that is composed, the record of its first round if it had one
     * @param turnStart its owner's record when its turn began
     * @param sent the record that it writes
     */
    record Progress(Phase phase, int after, int replied, int seen, int turnStart, int sent) {

        static final Progress IDLE = new Progress(Phase.IDLE, 0, 0, 0, 0, 0);

        Progress reading(Phase next, int owner, int record) {
            return new Progress(next, after, owner, record, turnStart, sent);
        }

        Progress sending(Phase next, int basis, int record) {
            return new Progress(next, after, 0, basis, 0, record);
        }

        Progress unread(int start) {
            return new Progress(Phase.UNREAD, after, 0, 0, start, 0);
        }

        @Override
        public int hashCode() {
            return mix(mix(mix(mix(phase.ordinal() * 4 + replied, after), seen), turnStart), sent);
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Progress that
                    && phase == that.phase
                    && after == that.after
                    && replied == that.replied
                    && seen == that.seen
                    && turnStart == that.turnStart
                    && sent == that.sent;
        }

        /** A record's own hash collides too often for small numbers. */
        private static int mix(int hash, int number) {
            return Integer.rotateLeft(hash * 0x9e3779b1, 13) + number;
        }
    }

    PlainKey withOwner(int owner, int record) {
        return new PlainKey(with(owners, owner, record), sequences, calls, turn);
    }

    PlainKey withNextDot(int node) {
        return new PlainKey(owners, with(sequences, node, sequences.get(node) + 1), calls, turn);
    }

    PlainKey withCall(int call, Progress progress) {
        return new PlainKey(owners, sequences, with(calls, call, progress), turn);
    }

    PlainKey withTurn(int call) {
        return new PlainKey(owners, sequences, calls, call);
    }

    /** A bit for each call that has ended. */
    int ended() {
        int ended = 0;
        for (int call = 0; call < calls.size(); call++) {
            ended |= calls.get(call).phase() == Phase.ENDED ? 1 << call : 0;
        }
        return ended;
    }

    private static <T> List<T> with(List<T> list, int index, T element) {
        List<T> changed = new ArrayList<>(list);
        changed.set(index, element);
        return changed;
    }
}
