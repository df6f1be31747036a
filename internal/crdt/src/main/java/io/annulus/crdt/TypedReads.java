package io.annulus.crdt;

import io.annulus.api.ReadResult;
import io.annulus.api.Sibling;
import io.annulus.api.WrongTypeException;
import io.annulus.api.type.DataType;
import io.annulus.api.type.Field;
import io.annulus.api.type.Reading;
import java.util.HexFormat;
import java.util.List;

/** Merges what a read found of a typed key. Pure. */
public final class TypedReads {

    private TypedReads() {}

    /**
     * The fields of a key.
     *
     * @throws WrongTypeException when it holds something else than the type
     */
    public static Reading<List<Field>> reading(byte[] key, DataType type, ReadResult found) {
        return new Reading<>(merged(key, type, found).view(), found.receipt());
    }

    /** The merge of the siblings that no delete or put has passed over. */
    static TypedState merged(byte[] key, DataType type, ReadResult found) {
        try {
            List<Sibling> current = found instanceof ReadResult.Found some ? some.siblings() : List.of();
            return TypedState.of(key, type, current.stream().map(Sibling::value).toList());
        } catch (IllegalArgumentException e) {
            throw new WrongTypeException(
                    "Key " + HexFormat.of().formatHex(key) + " is not a " + type + ": it holds " + e.getMessage()
                            + ". Use another key, or delete this key first.",
                    found.receipt());
        }
    }
}
