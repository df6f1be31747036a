package io.annulus.benchmarks.interfaces;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The keys of one calling thread. No other caller uses them. One thread at a time. */
final class Caller {

    /** The number of a caller's entries, and so the size of a batch. */
    static final int KEYS = 16;

    private final int number;
    private final List<Entry> entries;
    private final Entry small;
    private long calls;

    Caller(int number, int valueBytes) {
        this.number = number;
        this.entries = Entry.numbered("key-" + number, KEYS, valueBytes);
        this.small = Entry.of("small-" + number, Long.BYTES);
    }

    int number() {
        return number;
    }

    List<Entry> entries() {
        return entries;
    }

    /** The entries in turn. */
    Entry next() {
        return entries.get((int) (calls++ % KEYS));
    }

    /** A further entry, for calls that take no value and for their plain calls. */
    Entry small() {
        return small;
    }

    /** A key that has not been used. */
    String newKey() {
        return "new-" + number + "-" + calls++;
    }

    /** The entries as a new map. */
    Map<String, String> batch() {
        return entries.stream().collect(Collectors.toMap(Entry::key, Entry::value));
    }
}
