package io.annulus.shell.transfer;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import io.annulus.api.bulk.Records;
import io.annulus.api.bulk.StoredRecord;
import io.annulus.api.bulk.StoredValue;
import io.annulus.api.map.Codecs;
import io.annulus.api.transfer.FileFormat;
import io.annulus.shell.Bytes;
import io.annulus.shell.json.Json;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One JSON object on each line, with {@code key} and {@code value} as text, or {@code keyBase64} and {@code valueBase64}. {@code expiresMillis}
 * is the wall time of the expiry. A line with {@code "sibling": true} adds a value to the key of the line before. On import, a key may be a number,
 * a value may be any JSON but null and is then stored as it is written, and other fields are ignored.
 */
public final class JsonLines implements FileFormat {
    /** The most characters in a line. The largest value fits even if each of its bytes is escaped. */
    public static final int MOST_LINE_CHARS = 32 << 20;

    private static final JsonFactory JSON = JsonFactory.builder()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxStringLength(MOST_LINE_CHARS)
                    .build())
            .build();
    private static final long EARLIEST_EXPIRY_MILLIS =
            Instant.parse("2001-01-01T00:00:00Z").toEpochMilli();
    private static final long LATEST_EXPIRY_MILLIS =
            Instant.parse("2126-01-01T00:00:00Z").toEpochMilli();

    private record Line(byte[] key, StoredValue value, boolean isSibling, long number) {}

    @Override
    public void write(OutputStream out, List<StoredRecord> records) throws IOException {
        for (StoredRecord record : records) {
            for (StoredValue value : record.values()) {
                Map<String, Object> fields = new LinkedHashMap<>();
                add(fields, "key", record.key());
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

    private static Line parse(String text, long number) throws IOException {
        try (JsonParser parser = JSON.createParser(text)) {
            require(parser.nextToken() == JsonToken.START_OBJECT, "it is not a JSON object");
            Map<String, byte[]> bytes = new HashMap<>();
            long expiryMillis = 0;
            boolean isSibling = false;
            for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
                JsonToken token = parser.nextToken();
                switch (name) {
                    case "key", "value", "keyBase64", "valueBase64" -> {
                        String field = name.replace("Base64", "");
                        require(token != JsonToken.VALUE_NULL, name + " is null");
                        require(
                                bytes.put(field, field.equals(name) ? textOf(parser, text) : parser.getBinaryValue())
                                        == null,
                                "it has both " + field + " and " + field + "Base64");
                    }
                    case "expiresMillis" -> expiryMillis = token == JsonToken.VALUE_NULL ? 0 : parser.getLongValue();
                    case "sibling" -> isSibling = token != JsonToken.VALUE_NULL && parser.getBooleanValue();
                    default -> parser.skipChildren();
                }
            }
            require(parser.nextToken() == null, "it has more than one JSON value");
            require(bytes.size() == 2, "it has no " + (bytes.containsKey("key") ? "value" : "key"));
            require(
                    expiryMillis == 0 || expiryMillis >= EARLIEST_EXPIRY_MILLIS && expiryMillis < LATEST_EXPIRY_MILLIS,
                    "expiresMillis " + expiryMillis
                            + " is not in milliseconds since 1970, or not in the years 2001 to 2125");
            return new Line(bytes.get("key"), new StoredValue(bytes.get("value"), expiryMillis), isSibling, number);
        } catch (JsonProcessingException | IllegalArgumentException e) {
            String why = e instanceof JsonProcessingException json ? json.getOriginalMessage() : e.getMessage();
            throw new IOException(
                    "Line " + number + " is invalid: " + why
                            + ". Write one object on each line, such as {\"key\":\"a\",\"value\":\"b\"}.",
                    e);
        }
    }

    private static byte[] textOf(JsonParser parser, String line) throws IOException {
        if (parser.currentToken().isScalarValue()) {
            return Codecs.STRING.encode(parser.getText());
        }
        int start = (int) parser.currentTokenLocation().getCharOffset();
        parser.skipChildren();
        return Codecs.STRING.encode(
                line.substring(start, (int) parser.currentTokenLocation().getCharOffset() + 1));
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new IllegalArgumentException(otherwise);
        }
    }

    private static final class Lines implements Source {
        private static final int MOST_SIBLINGS = 10_000;

        private final TextLines lines;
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
                throw new IOException(
                        "Line " + number + " is a sibling, but does not follow a line with its key, or follows "
                                + MOST_SIBLINGS + " of them. Keep the lines of a key together.");
            }
            List<StoredValue> values = new ArrayList<>();
            do {
                values.add(ahead.get().value());
                ahead = nextLine();
            } while (values.size() < MOST_SIBLINGS
                    && ahead.filter(line -> line.isSibling() && Arrays.equals(line.key(), key))
                            .isPresent());
            return Optional.of(new StoredRecord(key, new byte[0], values));
        }

        @Override
        public String place() {
            return "line " + number;
        }

        private Optional<Line> nextLine() throws IOException {
            Optional<String> text = lines.next();
            return text.isEmpty() ? Optional.empty() : Optional.of(parse(text.get(), lines.number()));
        }
    }
}
