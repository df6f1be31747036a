package io.annulus.shell.transfer;

import io.annulus.api.bulk.Records;
import io.annulus.api.bulk.StoredRecord;
import io.annulus.api.bulk.StoredValue;
import io.annulus.api.transfer.FileFormat;
import io.annulus.shell.Bytes;
import io.annulus.shell.map.KeyForm;
import io.annulus.shell.transfer.LineParser.Line;
import io.annulus.support.json.Json;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * One JSON object on each line, with {@code key} and {@code value} as text, or {@code keyBase64} and {@code valueBase64}. {@code expiresMillis}
 * is the wall time of the expiry. A line with {@code "sibling": true} adds a value to the key of the line before. On import, a key may be a number,
 * a value may be any JSON but null and is then stored as it is written, a null field is absent, and other fields are ignored, unless they seem to hold
 * an expiry or a database. A key of a named map also has {@code map} and {@code mapKey}, which an import accepts in place of the key.
 */
public final class JsonLines implements FileFormat {
    /** The most characters in a line. The largest value fits even if each of its bytes is escaped. */
    public static final int MOST_LINE_CHARS = 32 << 20;

    private final Set<String> dispensable;

    public JsonLines() {
        this(Set.of());
    }

    /** @param dispensable the unknown fields that an import ignores whatever they seem to hold */
    public JsonLines(Set<String> dispensable) {
        this.dispensable = Set.copyOf(dispensable);
    }

    @Override
    public void write(OutputStream out, List<StoredRecord> records) throws IOException {
        for (StoredRecord record : records) {
            for (StoredValue value : record.values()) {
                Map<String, Object> fields = new LinkedHashMap<>();
                add(fields, "key", record.key());
                fields.putAll(KeyForm.namedFields(record.key()));
                add(fields, "value", value.bytes());
                if (value.expiryMillis() != 0) {
                    fields.put("expiresMillis", value.expiryMillis());
                }
                if (value != record.values().get(0)) {
                    fields.put("sibling", true);
                }
                out.write((Json.of(fields) + "\n").getBytes(StandardCharsets.UTF_8));
            }
        }
    }

    @Override
    public Source read(InputStream in, Records records) throws IOException {
        return new Lines(new TextLines(in, MOST_LINE_CHARS));
    }

    private static void add(Map<String, Object> fields, String name, byte[] bytes) {
        Bytes.text(bytes)
                .ifPresentOrElse(
                        text -> fields.put(name, text),
                        () -> fields.put(name + "Base64", Base64.getEncoder().encodeToString(bytes)));
    }

    private final class Lines implements Source {
        /** More than any record has, as is {@link #MOST_SIBLING_BYTES}. The keyspace has lower limits. */
        private static final int MOST_SIBLINGS = 65_536;

        private static final int MOST_SIBLING_BYTES = 16 << 20;
        private static final int MOST_NAMED_FIELDS = 20;

        private final TextLines lines;
        private final Set<String> ignored = new LinkedHashSet<>();
        private Optional<Line> ahead;
        private long number;

        Lines(TextLines lines) throws IOException {
            this.lines = lines;
            this.ahead = nextLine();
        }

        @Override
        public Optional<Origin> origin() {
            return Optional.empty();
        }

        @Override
        public Optional<StoredRecord> next() throws IOException {
            if (ahead.isEmpty()) {
                return Optional.empty();
            }
            byte[] key = ahead.get().key();
            number = ahead.get().number();
            if (ahead.get().isSibling()) {
                throw new IOException("Line " + number
                        + " is a sibling, but does not follow a line with its key. Keep the lines of a key together.");
            }
            List<StoredValue> values = new ArrayList<>();
            long bytes = 0;
            do {
                values.add(ahead.get().value());
                bytes += ahead.get().value().bytes().length;
                if (values.size() > MOST_SIBLINGS || bytes > MOST_SIBLING_BYTES) {
                    throw new IOException("Line " + ahead.get().number() + " gives the key of line " + number
                            + " a total of " + values.size() + " siblings with " + bytes
                            + " bytes, which no keyspace can hold. Resolve them first.");
                }
                ahead = nextLine();
            } while (ahead.filter(line -> line.isSibling() && Arrays.equals(line.key(), key))
                    .isPresent());
            return Optional.of(new StoredRecord(key, new byte[0], values));
        }

        @Override
        public String place() {
            return "line " + number;
        }

        @Override
        public List<String> notes() {
            return ignored.isEmpty()
                    ? List.of()
                    : List.of("Ignored unknown fields" + (ignored.size() < MOST_NAMED_FIELDS ? ": " : ", among them ")
                            + String.join(", ", ignored) + ".");
        }

        private Optional<Line> nextLine() throws IOException {
            return lines.next()
                    ? Optional.of(new LineParser(lines, dispensable, this::ignore).parse())
                    : Optional.empty();
        }

        private void ignore(String field) {
            if (ignored.size() < MOST_NAMED_FIELDS) {
                ignored.add(field);
            }
        }
    }
}
