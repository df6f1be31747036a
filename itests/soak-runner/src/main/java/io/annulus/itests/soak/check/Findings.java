package io.annulus.itests.soak.check;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Counts what a run has seen. Texts that differ only in numbers share a row, and so does all of a kind beyond 200 rows. Any thread. */
public final class Findings {
    private static final int MAX_ROWS = 200;
    private static final int COMPARED_CHARACTERS = 90;

    /** @param text that of the first occurrence */
    public record Row(String kind, String node, String text, long firstMillis, long lastMillis, long count) {
        @Override
        public String toString() {
            return kind + " on " + node + " at " + Elapsed.time(firstMillis) + " (" + count + "x): " + text;
        }
    }

    private final Map<String, Row> rows = new LinkedHashMap<>();
    private final Consumer<Row> onNewRow;

    public Findings(Consumer<Row> onNewRow) {
        this.onNewRow = onNewRow;
    }

    public synchronized void add(long millis, String kind, String node, String text) {
        String shape = text.replaceAll("[0-9]+", "#");
        String key = kind + node + shape.substring(0, Math.min(shape.length(), COMPARED_CHARACTERS));
        Row row = rows.merge(
                rows.size() < MAX_ROWS || rows.containsKey(key) ? key : kind,
                new Row(kind, node, text, millis, millis, 1),
                (first, next) -> new Row(kind, first.node, first.text, first.firstMillis, millis, first.count + 1));
        if (row.count == 1) {
            onNewRow.accept(row);
        }
    }

    public synchronized List<Row> rows() {
        return List.copyOf(rows.values());
    }
}
