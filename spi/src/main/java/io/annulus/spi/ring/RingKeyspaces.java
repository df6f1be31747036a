package io.annulus.spi.ring;

import io.annulus.api.Annulus;
import io.annulus.api.KeyspaceMode;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.ring.KeyspaceQuorum;
import io.annulus.api.ring.Ring;
import io.annulus.api.ring.RingMember;
import io.annulus.api.ring.RingState;
import io.annulus.api.ring.Token;
import io.annulus.spi.metadata.Definitions;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The keyspaces that a ring defines. Whatever moves, repairs, counts or drops data takes them from here, because a node may not serve a keyspace for
 * a while, as during a change of its definition. A ring of an older release may define none yet. Pure.
 *
 * <p>Settings that come from the ring have the mode, N, R and W in force, and defaults otherwise. They place keys, and must not serve requests.
 */
public final class RingKeyspaces {

    private RingKeyspaces() {}

    /** In order of name. */
    public static List<KeyspaceSettings> of(Ring ring) {
        return except(ring, name -> false);
    }

    /** The keyspaces that a node serves and the others of its ring, in order of name. */
    public static List<KeyspaceSettings> of(Annulus node) {
        return of(node.ring(), node.keyspaces());
    }

    /** As {@link #of(Annulus)}. */
    public static List<KeyspaceSettings> of(RingState state, Collection<KeyspaceSettings> served) {
        Set<String> names = served.stream().map(KeyspaceSettings::name).collect(Collectors.toSet());
        return Stream.concat(
                        served.stream(), state.ring().stream().flatMap(ring -> except(ring, names::contains).stream()))
                .sorted(Comparator.comparing(KeyspaceSettings::name))
                .toList();
    }

    /** In order of name. */
    public static List<KeyspaceSettings> except(Ring ring, Predicate<String> isLeftOut) {
        AgreedValues agreed = AgreedValues.of(ring);
        return Definitions.KEYSPACES.ids(agreed).stream()
                .filter(isLeftOut.negate())
                .map(name -> settingsOf(
                        ring, name, Definitions.KEYSPACES.get(agreed, name).orElseThrow()))
                .toList();
    }

    /** Empty if the ring does not define it. */
    public static Optional<KeyspaceSettings> named(Ring ring, String name) {
        return Definitions.KEYSPACES.get(AgreedValues.of(ring), name).map(defined -> settingsOf(ring, name, defined));
    }

    public static boolean defines(Ring ring, String keyspace) {
        return Definitions.KEYSPACES.isIn(AgreedValues.of(ring), keyspace);
    }

    /** Whether the ring would define the keyspace if it existed, and does not. */
    public static boolean rulesOut(Ring ring, String keyspace) {
        return Definitions.areAgreed(ring) && !defines(ring, keyspace);
    }

    public static KeyspaceQuorum quorumOf(KeyspaceSettings settings) {
        return new KeyspaceQuorum(settings.name(), settings.copies(), settings.reads(), settings.writes());
    }

    /** Why work on a keyspace waits, with the fix, as a clause. */
    public static String notServed(String keyspace) {
        return "this node does not serve keyspace '" + keyspace + "'; see its other problems in kv:doctor";
    }

    private static KeyspaceSettings settingsOf(Ring ring, String name, Definitions.Outline defined) {
        KeyspaceQuorum quorum = ring.alteredQuorum(name)
                .orElseGet(() -> new KeyspaceQuorum(name, defined.copies(), defined.reads(), defined.writes()));
        KeyspaceSettings usual = KeyspaceSettings.of(name, KeyspaceMode.of(defined.mode()), quorum.copies());
        return new KeyspaceSettings(
                name,
                usual.mode(),
                quorum.copies(),
                quorum.reads(),
                quorum.writes(),
                usual.sloppy(),
                usual.timeoutMillis(),
                usual.maxValueBytes(),
                usual.maxSiblings(),
                usual.storage());
    }

    /** The owners of each arc in each keyspace. New owners count from the moment at which they serve reads. */
    public static Stream<List<RingMember>> ownersOfArcs(Ring ring) {
        int bits = ring.finestArcBits();
        boolean isSwitched = Movement.of(ring)
                .filter(move -> move.phase() == Movement.Phase.SWITCHED)
                .isPresent();
        return of(ring).stream()
                .flatMap(keyspace -> LongStream.range(0, 1L << bits)
                        .mapToObj(arc -> ring.replicas(new Token(arc << (Long.SIZE - bits), 0), keyspace)))
                .flatMap(replicas -> isSwitched ? replicas.write().stream() : Stream.of(replicas.read()))
                .map(set -> set.list().owners());
    }
}
