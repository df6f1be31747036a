package io.annulus.spi.map;

import io.annulus.api.KeyspaceSettings;
import io.annulus.api.ring.RingState;
import io.annulus.spi.metadata.Definitions;
import io.annulus.spi.ring.AgreedValues;
import java.util.Optional;

/**
 * What the ring records of a keyspace that is a shared map.
 *
 * @param guarantee {@code consistent} or {@code available}
 * @param keyType the name of a class, followed by {@link #OWN_CODEC} if the program converts it itself, or else by {@link #ENUM} if it is one
 * @param valueType the same for the values
 */
public record MapDescription(String guarantee, String keyType, String valueType) {
    public static final String OWN_CODEC = " (own codec)";
    public static final String ENUM = " (enum)";

    private static final String ARROW = " -> ";

    /** The agreed value of a map with these types. */
    public static String types(String keyType, String valueType) {
        return keyType + ARROW + valueType;
    }

    /** Empty if the keyspace is no map. */
    public static Optional<MapDescription> of(RingState ring, KeyspaceSettings keyspace) {
        return Definitions.MAP_TYPES
                .get(AgreedValues.of(ring), keyspace.name())
                .map(types -> types.split(ARROW, 2))
                .map(types -> new MapDescription(
                        keyspace.linearizable() ? "consistent" : "available", types[0], types[types.length - 1]));
    }

    /** Such as {@code consistent: java.lang.String -> java.lang.Long}. */
    public String text() {
        return guarantee + ": " + types(keyType, valueType);
    }
}
