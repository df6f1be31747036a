package io.annulus.benchmarks.interfaces;

/**
 * A call, and the plain {@code Keyspace} call that does the same work.
 *
 * @param hasValue false if the size of values does not affect the row
 */
record Row(Call call, Call plain, boolean hasValue) {

    Row withoutValue() {
        return new Row(call, plain, false);
    }
}
