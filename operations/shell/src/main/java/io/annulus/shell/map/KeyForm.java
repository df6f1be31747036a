package io.annulus.shell.map;

import io.annulus.api.Annulus;
import io.annulus.internal.NamedKeys;
import io.annulus.shell.Bytes;
import io.annulus.spi.map.MapDescription;
import io.annulus.support.json.JsonObject;
import java.util.Map;
import java.util.Optional;

/**
 * How one command reads and shows the keys of a keyspace. Pure.
 *
 * @param map present if the keyspace is a map of the {@code Maps} service
 * @param named the named {@code TypedMap} that the command is confined to
 * @param hex whether keys are typed and shown as hexadecimal digits
 */
public record KeyForm(Optional<MapEntries> map, Optional<String> named, boolean hex) {

    public KeyForm {
        // Refuses an invalid name even if no key is typed.
        named.ifPresent(name -> NamedKeys.stored(name, new byte[0]));
    }

    /** Empty unless the node serves a keyspace of this name that is a map. */
    public static Optional<MapEntries> mapOf(Annulus annulus, String keyspace) {
        return annulus.keyspaces().stream()
                .filter(settings -> settings.name().equals(keyspace))
                .findAny()
                .flatMap(settings -> MapDescription.of(annulus.ring(), settings))
                .map(description -> new MapEntries(keyspace, description));
    }

    /** The stored form of a typed key. */
    public byte[] parse(String typed) {
        byte[] key = Bytes.parse("key", typed, hex);
        return named.map(name -> NamedKeys.stored(name, key))
                .or(() -> map.filter(any -> !hex).map(entries -> entries.storedKey(key)))
                .orElse(key);
    }

    /** Whether the command is about this stored key. */
    public boolean includes(byte[] stored) {
        return named.isEmpty() || named.equals(NamedKeys.split(stored).map(NamedKeys.Parts::map));
    }

    /** A key as it would be typed. If that needs a {@code --map} which the command does not have, {@code [NAME] KEY}. */
    public String show(byte[] stored) {
        return NamedKeys.split(stored)
                .filter(any -> named.isPresent() || !hex)
                .map(parts -> (named.isPresent() ? "" : "[" + parts.map() + "] ") + Bytes.show(parts.key(), hex))
                .orElseGet(() -> Bytes.show(text(stored), hex));
    }

    /** The JSON fields of a key. For a named map, {@code key} is still the whole stored key, which scripts rely on. */
    public Map<String, Object> fields(byte[] stored) {
        return new JsonObject().withAll(Bytes.fields("key", text(stored), hex)).withAll(namedFields(stored));
    }

    /** For a key of a named map, the field {@code map}, and {@code mapKey} if its key in that map is text. */
    public static Map<String, Object> namedFields(byte[] stored) {
        return NamedKeys.split(stored)
                .map(parts ->
                        new JsonObject().with("map", parts.map()).withIfPresent("mapKey", Bytes.text(parts.key())))
                .orElseGet(JsonObject::new);
    }

    private byte[] text(byte[] stored) {
        return map.filter(any -> !hex).map(entries -> entries.keyText(stored)).orElse(stored);
    }
}
