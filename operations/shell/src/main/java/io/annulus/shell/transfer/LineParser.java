package io.annulus.shell.transfer;

import com.fasterxml.jackson.core.Base64Variants;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonStreamContext;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.bulk.StoredValue;
import io.annulus.api.map.Codecs;
import io.annulus.internal.NamedKeys;
import io.annulus.shell.map.KeyForm;
import io.annulus.shell.transfer.ForeignFields.Kind;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Parses one line of a {@link JsonLines} file, in bounded memory. Used once. */
final class LineParser {
    record Line(byte[] key, StoredValue value, boolean isSibling, long number) {}

    /** As many as a spreadsheet has columns. */
    private static final int MOST_FIELDS = 16_384;

    private static final int MOST_NAME_CHARS = 8_192;
    private static final int MOST_SHOWN_CHARS = 60;

    /** The largest value fits in Base64 with line breaks. */
    private static final int MOST_TEXT_CHARS = KeyspaceSettings.MAX_VALUE_BYTES / 2 * 3;

    private static final JsonFactory JSON = JsonFactory.builder()
            .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
            .enable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS)
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxStringLength(MOST_TEXT_CHARS)
                    .maxNameLength(MOST_NAME_CHARS)
                    .build())
            .build();
    private static final Set<String> FIELDS =
            Set.of("key", "keyBase64", "value", "valueBase64", "expiresMillis", "sibling");
    private static final Set<String> NAMED_FIELDS = Set.of("map", "mapKey");
    private static final Pattern NUMBER = Pattern.compile("[+-]?\\d{1,30}(\\.\\d{0,30})?([eE][+-]?\\d{1,2})?");
    private static final long EARLIEST_EXPIRY_MILLIS =
            Instant.parse("2001-01-01T00:00:00Z").toEpochMilli();
    private static final long LATEST_EXPIRY_MILLIS =
            Instant.parse("3000-01-01T00:00:00Z").toEpochMilli();

    private final TextLines text;
    private final Set<String> dispensable;
    private final Consumer<String> ignored;
    private final Set<String> seen = new HashSet<>();
    private final Map<String, byte[]> bytes = new HashMap<>();
    private final Map<String, String> named = new TreeMap<>();

    /** The line's first field of each kind that has a value. */
    private final Map<Kind, String> foreign = new EnumMap<>(Kind.class);

    private long expiryMillis;
    private boolean isSibling;

    /**
     * @param dispensable the unknown fields that are ignored whatever they look like
     * @param ignored receives the name of each unknown field that is not null
     */
    LineParser(TextLines text, Set<String> dispensable, Consumer<String> ignored) {
        this.dispensable = dispensable;
        this.text = text;
        this.ignored = ignored;
    }

    Line parse() throws IOException {
        JsonParser parser = JSON.createParser(text);
        try (parser) {
            require(parser.nextToken() == JsonToken.START_OBJECT, "it is not a JSON object");
            for (int count = 1; parser.nextToken() == JsonToken.FIELD_NAME; count++) {
                require(count <= MOST_FIELDS, "the line has more than " + MOST_FIELDS + " fields");
                readField(parser, parser.currentName());
            }
            require(parser.nextToken() == null, "it has more than one JSON value");
            Line line = new Line(key(), new StoredValue(required("value"), expiryMillis), isSibling, text.number());
            if (expiryMillis == 0) {
                refuse(
                        Kind.EXPIRY,
                        "an expiry, so the key would never expire. Convert it to 'expiresMillis', in milliseconds since 1970");
            }
            refuse(
                    Kind.DATABASE,
                    "a database, so keys of different databases would replace each other. Import each into a keyspace of its own, without the field");
            return line;
        } catch (JsonProcessingException | IllegalArgumentException e) {
            String why = e instanceof JsonProcessingException json ? json.getOriginalMessage() : e.getMessage();
            throw new IOException(
                    "Line " + text.number() + " is invalid" + fieldOf(parser) + ": "
                            + why.replaceAll(", from `.*`|\\.$", "")
                            + ". Write one object on each line, such as {\"key\":\"a\",\"value\":\"b\"}.",
                    e);
        }
    }

    private void readField(JsonParser parser, String name) throws IOException {
        JsonToken token = parser.nextToken();
        // Python writes a missing cell as NaN.
        if (token == JsonToken.VALUE_NULL
                || token.isNumeric() && parser.getText().equals("NaN")) {
            return;
        }
        if (NAMED_FIELDS.contains(name) && token.isScalarValue() && !dispensable.contains(name)) {
            named.put(name, parser.getText());
            return;
        }
        if (!FIELDS.contains(name)) {
            ignored.accept(quoted(name));
            if (dispensable.contains(name)) {
                parser.skipChildren();
            } else {
                inspect(parser, name);
            }
            return;
        }
        require(seen.add(name), "the line has it twice");
        String content = textOf(parser);
        switch (name) {
            case "expiresMillis" -> expiryMillis = expiryOf(content.strip());
            case "sibling" -> isSibling = flagOf(content.strip());
            case "key", "value" -> put(name, Codecs.STRING.encode(content));
            default ->
                put(
                        name.replace("Base64", ""),
                        Base64Variants.getDefaultVariant().decode(content));
        }
    }

    /** Skips the value of an unknown field. Some tools nest the expiry, as in {@code "meta":{"ttl":60}} or {@code "ttl":{"N":"60"}}. */
    private void inspect(JsonParser parser, String field) throws IOException {
        Deque<Optional<Kind>> outer = new ArrayDeque<>();
        Optional<Kind> kind = ForeignFields.kindOf(field);
        for (JsonToken token = parser.currentToken(); ; token = parser.nextToken()) {
            if (token.isStructStart()) {
                outer.push(kind);
            } else if (token.isStructEnd()) {
                kind = outer.pop();
            } else if (token == JsonToken.FIELD_NAME) {
                kind = ForeignFields.kindOf(parser.currentName()).or(outer::peek);
            } else if (kind.isPresent() && !ForeignFields.isUnset(parser.getText())) {
                foreign.putIfAbsent(kind.get(), field);
            }
            if (outer.isEmpty()) {
                return;
            }
        }
    }

    private void refuse(Kind kind, String consequence) throws IOException {
        if (foreign.containsKey(kind)) {
            throw new IOException("Line " + text.number() + " has the unknown field " + quoted(foreign.get(kind))
                    + ", which seems to hold " + consequence
                    + ". To leave it out, run kv:import --ignore-fields FIELD,... FILE.");
        }
    }

    /** A spreadsheet writes an empty text into the column that a row does not use. */
    private void put(String field, byte[] content) {
        int most = KeyspaceSettings.MAX_VALUE_BYTES;
        if (content.length > most) {
            throw new IllegalArgumentException("it has " + content.length + " bytes, but the limit is " + most);
        }
        bytes.merge(field, content, (one, other) -> {
            require(one.length == 0 || other.length == 0, "the line has both " + field + " and " + field + "Base64");
            return one.length == 0 ? other : one;
        });
    }

    /** Beside a key that is not of a named map, {@code map} and {@code mapKey} are another tool's fields. */
    private byte[] key() {
        byte[] given = bytes.getOrDefault("key", new byte[0]);
        if (given.length == 0 && named.keySet().equals(NAMED_FIELDS)) {
            return NamedKeys.stored(named.get("map"), Codecs.STRING.encode(named.get("mapKey")));
        }
        Map<String, Object> expected = KeyForm.namedFields(given);
        named.forEach((field, content) -> {
            if (expected.isEmpty()) {
                ignored.accept(quoted(field));
            } else {
                require(
                        content.isEmpty() || content.equals(expected.get(field)),
                        "its field '" + field + "' differs from keyBase64, so leave out keyBase64, or map and mapKey");
            }
        });
        return required("key");
    }

    private byte[] required(String field) {
        return Optional.ofNullable(bytes.get(field))
                .orElseThrow(() -> new IllegalArgumentException("field '" + field + "' is missing or null"));
    }

    private String textOf(JsonParser parser) throws IOException {
        if (parser.currentToken().isScalarValue()) {
            return parser.getText();
        }
        int start = (int) parser.currentLocation().getCharOffset() - 1;
        text.recordFrom(start);
        parser.skipChildren();
        return text.takeRecorded((int) parser.currentLocation().getCharOffset() - start);
    }

    private static long expiryOf(String content) {
        if (content.isEmpty()) {
            return 0;
        }
        double millis = NUMBER.matcher(content).matches() ? Double.parseDouble(content) : -1;
        if (millis != 0 && (millis < EARLIEST_EXPIRY_MILLIS || millis >= LATEST_EXPIRY_MILLIS)) {
            throw new IllegalArgumentException(
                    quoted(content) + " is not in milliseconds since 1970, or not in the years 2001 to 2999");
        }
        return (long) millis;
    }

    private static boolean flagOf(String content) {
        return switch (content.toLowerCase(Locale.ROOT)) {
            case "true", "1", "1.0" -> true;
            case "false", "0", "0.0", "" -> false;
            default -> throw new IllegalArgumentException(quoted(content) + " is neither true nor false");
        };
    }

    /** The line's own field, however deep in its value the parser is. */
    private static String fieldOf(JsonParser parser) {
        JsonStreamContext context = parser.getParsingContext();
        while (context.getNestingDepth() > 1) {
            context = context.getParent();
        }
        return context.hasCurrentName() ? " at field " + quoted(context.getCurrentName()) : "";
    }

    private static String quoted(String content) {
        return "'" + (content.length() > MOST_SHOWN_CHARS ? content.substring(0, MOST_SHOWN_CHARS) + "..." : content)
                + "'";
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new IllegalArgumentException(otherwise);
        }
    }
}
