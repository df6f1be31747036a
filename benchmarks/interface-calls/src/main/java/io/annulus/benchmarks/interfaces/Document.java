package io.annulus.benchmarks.interfaces;

import java.io.Serializable;

/** A value of an application's own class, which a map stores as JSON and a cache serializes. */
record Document(String id, String text) implements Serializable {

    static Document of(Entry entry) {
        return new Document(entry.key(), entry.value());
    }
}
