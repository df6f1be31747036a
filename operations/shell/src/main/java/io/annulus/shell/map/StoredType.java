package io.annulus.shell.map;

import io.annulus.shell.Bytes;
import io.annulus.spi.map.MapDescription;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * The type of a map's keys or values, known only by its name because the shell cannot load an application's classes. Pure.
 *
 * @param name as the ring records it
 */
record StoredType(String name) {

    /** The types that are stored as their {@code toString()}, with their parsers. */
    private static final Map<String, Function<String, Object>> TEXTS = Map.ofEntries(
            text(String.class, text -> text),
            text(Character.class, text -> text.charAt(0)),
            text(Boolean.class, Boolean::valueOf),
            text(Byte.class, Byte::valueOf),
            text(Short.class, Short::valueOf),
            text(Integer.class, Integer::valueOf),
            text(Long.class, Long::valueOf),
            text(Float.class, StoredType::floatAsJson),
            text(Double.class, Double::valueOf),
            text(BigInteger.class, BigInteger::new),
            text(BigDecimal.class, BigDecimal::new),
            text(UUID.class, UUID::fromString),
            text(Instant.class, Instant::parse),
            text(LocalDate.class, LocalDate::parse),
            text(Duration.class, Duration::parse));

    private static final Pattern CONSTANT = Pattern.compile("\\p{javaJavaIdentifierStart}\\p{javaJavaIdentifierPart}*");

    private static Map.Entry<String, Function<String, Object>> text(Class<?> type, Function<String, Object> parser) {
        return Map.entry(type.getName(), parser);
    }

    private static Object floatAsJson(String text) {
        float number = Float.parseFloat(text.replace("\"", ""));
        return Float.isFinite(number) ? Float.toString(number) : "\"" + number + "\"";
    }

    boolean isString() {
        return name.equals(String.class.getName());
    }

    boolean mayBeJson() {
        return !isOpaque() && !TEXTS.containsKey(name) && !name.startsWith("java.time.") && !isEnum();
    }

    private boolean isEnum() {
        return name.endsWith(MapDescription.ENUM);
    }

    private boolean isOpaque() {
        return name.endsWith(MapDescription.OWN_CODEC) || name.equals(byte[].class.getTypeName());
    }

    /** Why the bytes are not of this type, as the end of a sentence about them; empty if they may be. */
    Optional<String> problemOf(byte[] bytes) {
        if (isOpaque()) {
            return Optional.empty();
        }
        return Bytes.text(bytes).map(this::problemOf).orElse(Optional.of("is not UTF-8, so it is no " + name + "."));
    }

    private Optional<String> problemOf(String text) {
        if (TEXTS.containsKey(name)) {
            return problemOfText(text);
        }
        boolean isPlausible = mayBeJson()
                ? SortedJson.of(text).filter(json -> !json.equals("null")).isPresent()
                : !text.isBlank() && (!isEnum() || CONSTANT.matcher(text).matches());
        return isPlausible ? Optional.empty() : Optional.of("is no " + name + "." + (mayBeJson() ? " Use JSON." : ""));
    }

    private Optional<String> problemOfText(String text) {
        try {
            String stored = TEXTS.get(name).apply(text).toString();
            return stored.equals(text)
                    ? Optional.empty()
                    : Optional.of("is not written as a " + name + " is stored, such as " + stored + ".");
        } catch (IllegalArgumentException | DateTimeException | IndexOutOfBoundsException notOfType) {
            return Optional.of("is no " + name + ".");
        }
    }
}
