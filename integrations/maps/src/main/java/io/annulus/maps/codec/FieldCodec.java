package io.annulus.maps.codec;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.annulus.api.map.Codec;
import io.annulus.api.map.Codecs;
import java.io.IOException;
import java.lang.reflect.InaccessibleObjectException;
import java.time.Instant;
import java.util.Optional;

/** Stores an object as the JSON of its fields, and an enum, a character or a time as text. It reads back all that it writes. Any thread. */
final class FieldCodec<T> implements Codec<T> {
    private final Class<T> type;
    private final ObjectMapper mapper;
    private final SameFields fields;
    private final boolean isText;

    FieldCodec(Class<T> type, ObjectMapper mapper, SameFields fields) {
        this.type = type;
        this.mapper = mapper;
        this.fields = fields;
        this.isText = type.isEnum()
                || type == Character.class
                || type.getPackageName().equals(Instant.class.getPackageName());
    }

    @Override
    public byte[] encode(T value) {
        Optional<String> difference;
        byte[] bytes;
        try {
            bytes = isText
                    ? Codecs.STRING.encode(mapper.convertValue(value, String.class))
                    : mapper.writeValueAsBytes(value);
            difference = fields.difference(value, read(bytes));
        } catch (IOException | InaccessibleObjectException e) {
            throw new IllegalArgumentException(refusal(value, reasonOf(e)), e);
        }
        if (difference.isPresent()) {
            throw new IllegalArgumentException(refusal(value, difference.get()));
        }
        return bytes;
    }

    private String refusal(T value, String reason) {
        return "A " + value.getClass().getTypeName() + " would not be read back as it is: " + reason
                + ". Nothing was stored. Declare its fields with their exact types, mark derived ones transient, or give the map a codec.";
    }

    @Override
    public T decode(byte[] bytes) {
        try {
            return read(bytes);
        } catch (IOException e) {
            throw new IllegalArgumentException(reasonOf(e), e);
        }
    }

    private T read(byte[] bytes) throws IOException {
        T value = isText ? mapper.convertValue(Codecs.STRING.decode(bytes), type) : mapper.readValue(bytes, type);
        return Optional.ofNullable(value).orElseThrow(() -> new IOException("it is null"));
    }

    /** Without the stored text, which Jackson's full message quotes. */
    private static String reasonOf(Exception e) {
        return e instanceof JsonProcessingException json ? json.getOriginalMessage() : e.getMessage();
    }

    @Override
    public ClassLoader classLoader() {
        return Optional.ofNullable(type.getClassLoader()).orElse(FieldCodec.class.getClassLoader());
    }
}
