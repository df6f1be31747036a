package io.annulus.spi.metadata;

import io.annulus.api.KeyspaceMode;
import io.annulus.api.ring.Ring;
import io.annulus.spi.metadata.MetadataKey.Family;
import io.annulus.spi.metadata.MetadataKey.Restarts;
import io.annulus.spi.ring.AgreedValues;
import java.util.List;

/** The agreed values that define keyspaces and tombstone retention. */
public final class Definitions {

    /** The beginning of a keyspace's definition. The replication bundle reads and writes the whole {@code text}. */
    public record Outline(String mode, int copies, int reads, int writes, boolean hasVersionBound, String text) {
        private static Outline parse(String text) {
            String[] words = text.substring(0, text.indexOf(';')).split(" ");
            return new Outline(
                    words[0],
                    Integer.parseInt(words[1]),
                    Integer.parseInt(words[2]),
                    Integer.parseInt(words[3]),
                    !words[VERSION_BOUND_WORD].equals("0"),
                    text);
        }
    }

    public static final Family<String, Outline> KEYSPACES =
            MetadataKey.family("definition/KEYSPACE", new TextCodec<>(Outline::parse, Outline::text));

    /** The types of the keys and values of a keyspace that is a shared map. */
    public static final Family<String, String> MAP_TYPES =
            MetadataKey.family("map/KEYSPACE", TextCodec.TEXT).restarting(Restarts.NOTHING);

    /** The name of the periods that govern tombstone purge. Their key is in the replication bundle. */
    public static final String RETENTION = "definition-retention";

    /** The former level, from a raise out of level 1 or 2 until the values that the nodes used before it are adopted. */
    public static final MetadataKey<Integer> ADOPTING = MetadataKey.of("definition-adopting", TextCodec.INT);

    /** Present once no lease has its key of feature level 2: a timestamp that no such key had passed. A new ring has it from the start. */
    public static final MetadataKey<Long> LEASES_SWEPT =
            new MetadataKey<>("leases/swept", TextCodec.LONG, Restarts.NOTHING);

    /** The level below 4 that the ring was raised from. It is never removed. */
    public static final MetadataKey<Integer> RAISED_FROM = MetadataKey.of("raised-from", TextCodec.INT);

    private static final int VERSION_BOUND_WORD = 6;

    private Definitions() {}

    /** False until the definitions of an earlier release are adopted. */
    public static boolean areAgreed(Ring ring) {
        return !ADOPTING.isIn(AgreedValues.of(ring));
    }

    /** The value of {@link #RAISED_FROM}; 0 if the ring was founded at level 4 or higher, or an earlier release has raised it. */
    public static int raisedFrom(AgreedValues agreed) {
        return RAISED_FROM.get(agreed).orElse(0);
    }

    /** False only if the ring defines the keyspace without {@code maxVersionsBehind}. */
    public static boolean mayHaveVersionBound(Ring ring, String keyspace) {
        return KEYSPACES
                .get(AgreedValues.of(ring), keyspace)
                .map(Outline::hasVersionBound)
                .orElse(true);
    }

    /** False only if the keyspace is defined with another mode. */
    public static boolean mayBeLinearizable(AgreedValues agreed, String keyspace) {
        return KEYSPACES
                .get(agreed, keyspace)
                .map(it -> it.mode.equals(KeyspaceMode.LINEARIZABLE.text()))
                .orElse(true);
    }

    /** Whether an agreed value is one of these. */
    public static boolean includes(String name) {
        return name.startsWith(KEYSPACES.prefix())
                || name.startsWith(MAP_TYPES.prefix())
                || List.of(RETENTION, ADOPTING.name(), LEASES_SWEPT.name()).contains(name);
    }
}
