package io.annulus.replication.quorum.write;

import io.annulus.api.ring.Token;
import io.annulus.replication.replica.fence.RecordKey;
import io.annulus.spi.runtime.Completion;
import io.annulus.spi.storage.Table;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The causal writes that this node coordinates as an owner, key by key: each is composed on top of the one before, even while
 * that one is on its way to the log. Without this, two puts at once would both start from the same record, and the vector entry
 * of the later one would claim to have seen the earlier. Owned by the event loop; bounded by the operations that are admitted.
 */
final class KeyChains {

    /** A write that waits for the latest record of its key. */
    interface Composer {

        /**
         * Composes on top of the latest record.
         *
         * @param latest empty when the key has none
         * @return the record that is now the latest, when the local append of it was accepted; the same {@code latest} when
         *     nothing was written
         */
        Optional<byte[]> compose(Optional<byte[]> latest);

        /** The latest record cannot be had. */
        void latestFailed(Throwable cause);
    }

    private static final class Chain {
        private final RecordKey id;
        private final Table table;
        private final Token token;
        private final Deque<Composer> waiting = new ArrayDeque<>(1);
        private Optional<byte[]> latest = Optional.empty();
        private boolean known;
        private boolean draining;

        /** Whether its writes wait for {@link CarriedBytes}. */
        private boolean isHeld;

        private int open;

        Chain(RecordKey id, Table table, Token token) {
            this.id = id;
            this.table = table;
            this.token = token;
        }

        int latestBytes() {
            return latest.isPresent() ? latest.get().length : 0;
        }

        /** Many chains may be held, so each reads its record again if the table has it. */
        void forgetIfHeld() {
            if (isHeld && open == 0) {
                known = false;
                latest = Optional.empty();
            }
        }
    }

    private final Map<RecordKey, Chain> chains = new HashMap<>();
    private final CarriedBytes carried;

    KeyChains(CarriedBytes carried) {
        this.carried = carried;
    }

    /** Composes a write once the latest record of its key is known; perhaps before this method returns. */
    void enter(Table table, Token token, byte[] key, Composer composer) {
        RecordKey id = new RecordKey(table.name(), key);
        Chain chain = chains.get(id);
        if (chain != null) {
            chain.waiting.add(composer);
            if (chain.known && !chain.isHeld) {
                drain(chain, false);
            }
            return;
        }
        Chain created = new Chain(id, table, token);
        created.waiting.add(composer);
        chains.put(id, created);
        read(created, 0);
    }

    /** An append that a composer began is still on its way to the log: its record stays the base of later ones. */
    void appendBegan(Table table, byte[] key) {
        chains.get(new RecordKey(table.name(), key)).open++;
    }

    /** Whether the key has several open appends, of which each is built on the one before. */
    boolean hasSeveralAppends(Table table, byte[] key) {
        return chains.get(new RecordKey(table.name(), key)).open > 1;
    }

    /** That append has ended. */
    void appendEnded(Table table, byte[] key) {
        Chain chain = chains.get(new RecordKey(table.name(), key));
        chain.open--;
        chain.forgetIfHeld();
        dropIfDone(chain);
    }

    /** A write waits no longer. */
    void leave(Table table, byte[] key, Composer composer) {
        Chain chain = chains.get(new RecordKey(table.name(), key));
        if (chain != null) {
            chain.waiting.remove(composer);
        }
    }

    /** Whether a write that enters now may be composed on a record that was read before. */
    boolean isOpen(Table table, byte[] key) {
        return chains.containsKey(new RecordKey(table.name(), key));
    }

    /** The record on which the next write of an open chain would be composed. */
    Optional<byte[]> pending(Table table, byte[] key) {
        Chain chain = chains.get(new RecordKey(table.name(), key));
        return chain == null ? Optional.empty() : chain.latest;
    }

    int size() {
        return chains.size();
    }

    /** @param reservedBytes the room that a chain has waited for, or 0 */
    private void read(Chain chain, int reservedBytes) {
        carried.add(reservedBytes);
        chain.table.read(
                chain.token,
                chain.id.key(),
                Completion.of(
                        record -> {
                            chain.latest = record;
                            chain.known = true;
                            drain(chain, reservedBytes > 0);
                            dropIfDone(chain);
                            carried.remove(reservedBytes);
                        },
                        cause -> {
                            chains.remove(chain.id, chain);
                            chain.waiting.forEach(composer -> composer.latestFailed(cause));
                            carried.remove(reservedBytes);
                        }));
    }

    /**
     * A composer may have another write enter the chain: that one waits until it has returned what the latest is.
     *
     * @param hasTurn whether the first write has waited for room already
     */
    private void drain(Chain chain, boolean hasTurn) {
        if (chain.draining) {
            return;
        }
        chain.draining = true;
        try {
            for (boolean goes = hasTurn; !chain.waiting.isEmpty(); goes = false) {
                if (!goes && !carried.hasRoomFor(chain.latestBytes())) {
                    hold(chain);
                    return;
                }
                chain.latest = chain.waiting.remove().compose(chain.latest);
            }
        } finally {
            chain.draining = false;
        }
    }

    private void hold(Chain chain) {
        int bytes = chain.latestBytes();
        chain.isHeld = true;
        chain.forgetIfHeld();
        carried.await(() -> {
            chain.isHeld = false;
            if (chain.known) {
                drain(chain, true);
                dropIfDone(chain);
            } else if (chain.waiting.isEmpty()) {
                chains.remove(chain.id, chain);
            } else {
                read(chain, bytes);
            }
        });
    }

    private void dropIfDone(Chain chain) {
        if (chain.known && chain.open == 0 && chain.waiting.isEmpty()) {
            chains.remove(chain.id, chain);
        }
    }
}
