package io.annulus.shell.map;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.TreeMap;

/** JSON as a map stores it in a key: compact, with the fields sorted by name. Pure. */
final class SortedJson {
    private static final JsonFactory JSON = JsonFactory.builder()
            .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
            .build();

    private SortedJson() {}

    /** Empty unless the text is one JSON value. */
    static Optional<String> of(String text) {
        try (JsonParser parser = JSON.createParser(text)) {
            if (parser.nextToken() == null) {
                return Optional.empty();
            }
            String sorted = value(parser);
            return parser.nextToken() == null ? Optional.of(sorted) : Optional.empty();
        } catch (IOException notJson) {
            return Optional.empty();
        }
    }

    private static String value(JsonParser parser) throws IOException {
        return switch (parser.currentToken()) {
            case START_OBJECT -> object(parser);
            case START_ARRAY -> array(parser);
            case VALUE_STRING -> quoted(parser.getText());
            default -> parser.getText();
        };
    }

    /** A map with numbers as keys is sorted by their type, which is unknown here, so it keeps its order. */
    private static String object(JsonParser parser) throws IOException {
        Map<String, String> fields = new LinkedHashMap<>();
        while (parser.nextToken() == JsonToken.FIELD_NAME) {
            String name = parser.currentName();
            parser.nextToken();
            fields.put(name, quoted(name) + ":" + value(parser));
        }
        boolean hasNumbers = fields.keySet().stream().allMatch(name -> name.matches("-?[0-9][0-9.E-]*"));
        return "{" + String.join(",", (hasNumbers ? fields : new TreeMap<>(fields)).values()) + "}";
    }

    private static String array(JsonParser parser) throws IOException {
        StringJoiner items = new StringJoiner(",", "[", "]");
        while (parser.nextToken() != JsonToken.END_ARRAY) {
            items.add(value(parser));
        }
        return items.toString();
    }

    /** Jackson escapes surrogate pairs only when it writes bytes, as it does for a map. */
    private static String quoted(String text) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (JsonGenerator out = JSON.createGenerator(bytes)) {
            out.writeString(text);
        }
        return bytes.toString(StandardCharsets.UTF_8);
    }
}
