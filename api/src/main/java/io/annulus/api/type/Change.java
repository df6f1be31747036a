package io.annulus.api.type;

import java.util.Objects;

/**
 * One change of a CRDT, as the views create it. Every CRDT consists of fields with values or a count. The fields of a set are its elements,
 * and a counter, register or flag has one field with an empty name.
 */
public sealed interface Change {

    /**
     * Replaces the observed values of a field.
     *
     * @param field name of the field
     * @param value the value
     */
    record Put(byte[] field, byte[] value) implements Change {

        public Put {
            Objects.requireNonNull(field, "field");
            Objects.requireNonNull(value, "value");
        }
    }

    /**
     * Removes the observed values and increments of a field.
     *
     * @param field name of the field
     */
    record Remove(byte[] field) implements Change {

        public Remove {
            Objects.requireNonNull(field, "field");
        }
    }

    /**
     * Adds to the count of a field.
     *
     * @param field name of the field
     * @param delta what to add, which may be negative
     */
    record Add(byte[] field, long delta) implements Change {

        public Add {
            Objects.requireNonNull(field, "field");
        }
    }

    /**
     * Adds to the count of a field idempotently.
     *
     * @param field name of the field
     * @param increment what to add, with its id
     */
    record AddOnce(byte[] field, Increment increment) implements Change {

        public AddOnce {
            Objects.requireNonNull(field, "field");
            Objects.requireNonNull(increment, "increment");
        }
    }

    /** Removes the observed values and increments of all fields. */
    record Clear() implements Change {}
}
