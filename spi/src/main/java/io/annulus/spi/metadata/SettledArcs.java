package io.annulus.spi.metadata;

import io.annulus.api.KeyspaceSettings;
import io.annulus.api.ring.Ring;
import io.annulus.api.ring.RingState;
import io.annulus.api.ring.Token;
import io.annulus.spi.metadata.MetadataKey.Family;
import io.annulus.spi.metadata.MetadataKey.Restarts;
import io.annulus.spi.ring.AgreedValues;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The arcs in which housekeeping that began under one ring may remove data: those that have kept their owners and are not moving. Immutable.
 *
 * @param since the ring under which it began
 */
public record SettledArcs(Ring since) {

    /** The keys that do not restart everything. */
    private static final List<MetadataKey<?>> TOLERATED_KEYS = List.of(
            BackupSeries.KEY,
            Definitions.LEASES_SWEPT,
            Holders.NODES,
            Holders.PURGED_MILLIS,
            Holders.TOKEN_RESERVE,
            LeaseBreaks.CLEAR,
            LeaseBreaks.STOPPED,
            RingHistory.LAST_RESTORE);

    private static final List<Family<?, ?>> TOLERATED_FAMILIES =
            List.of(AcceptedLosses.KEY, Definitions.MAP_TYPES, Holders.ALLOWANCES, LeaseBreaks.LOSSES, RestoreMark.KEY);

    /** Empty while the node has no place in its ring. */
    public static Optional<SettledArcs> of(RingState state) {
        boolean isPlaced =
                state.standing() == RingState.Standing.OWNER || state.standing() == RingState.Standing.CLIENT;
        return state.ring().filter(ring -> isPlaced && ring.owningMembers() > 0).map(SettledArcs::new);
    }

    /** Whether the work may go on at all. Links, generations and the retention are agreed values, and concern every arc. */
    public boolean holdIn(RingState state) {
        return of(state)
                .map(SettledArcs::since)
                .filter(now -> now.epoch() == since.epoch() || hasSameRules(now, Restarts.ALL_BUT_CORRUPTION_REPAIR))
                .isPresent();
    }

    /** Whether a ring differs at most by votes that move no data and change no rule. Work that depends on the whole ring may then go on. */
    public boolean areUnchangedIn(Ring now) {
        return areUnchangedIn(now, Restarts.ALL_BUT_CORRUPTION_REPAIR);
    }

    /** The same for the repair of corrupt ranges, whose own doubts make an operator accept losses. */
    public boolean areUnchangedButForLossesIn(Ring now) {
        return areUnchangedIn(now, Restarts.EVERYTHING);
    }

    private boolean areUnchangedIn(Ring now, Restarts least) {
        return now.epoch() == since.epoch() || since.hasSameTopology(now) && hasSameRules(now, least);
    }

    /** Whether the arc of a token was settled when the work began. */
    public boolean include(Token token, KeyspaceSettings keyspace) {
        return since.replicas(token, keyspace).write().size() == 1;
    }

    /** Tests whether the arc of a token is still settled. */
    public Predicate<Token> in(RingState state, KeyspaceSettings keyspace) {
        if (!holdIn(state)) {
            return token -> false;
        }
        Ring now = state.ring().orElseThrow();
        return token -> include(token, keyspace)
                && (now == since || directories(now, token, keyspace).equals(directories(since, token, keyspace)));
    }

    /** Whether the rings agree in the values whose change restarts at least that much. */
    private boolean hasSameRules(Ring now, Restarts least) {
        return AgreedValues.of(now).equals(AgreedValues.of(since))
                || rulesWithoutNewMaps(now, least).equals(rulesOf(since, least));
    }

    /** A map that was created since has no older data, and changes no rule of another keyspace. Programs create maps at any time. */
    private SortedMap<String, String> rulesWithoutNewMaps(Ring now, Restarts least) {
        SortedMap<String, String> rules = rulesOf(now, least);
        Definitions.MAP_TYPES.ids(AgreedValues.of(now)).stream()
                .filter(name -> !Definitions.KEYSPACES.isIn(AgreedValues.of(since), name))
                .forEach(name -> rules.remove(Definitions.KEYSPACES.nameOf(name)));
        return rules;
    }

    private static SortedMap<String, String> rulesOf(Ring ring, Restarts least) {
        SortedMap<String, String> rules = new TreeMap<>(AgreedValues.of(ring).all());
        TOLERATED_KEYS.forEach(key -> key.reduce(rules, least));
        TOLERATED_FAMILIES.forEach(family -> family.reduce(rules, least));
        return rules;
    }

    /** A moving arc has two lists. Addresses and weights may change. */
    private static List<List<String>> directories(Ring ring, Token token, KeyspaceSettings keyspace) {
        return ring.replicas(token, keyspace).write().stream()
                .map(set -> set.list().owners().stream()
                        .map(owner -> owner.node() + "/" + owner.storeId())
                        .toList())
                .toList();
    }
}
