package io.annulus.support.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * The settings with which an existing node or keyspace last ran. It protects those that must not change by accident:
 *
 * <ul>
 *   <li>The first release read values literally, with their quotes and comments, and ignored keys in another letter case. A node or
 *       keyspace that it created keeps such a value for as long as the file still says it that way.
 *   <li>A key that is missing from a file with {@linkplain Values#doubts doubts} is probably misspelt, and keeps its value. So
 *       does a key whose value uses an unset variable.
 * </ul>
 *
 * <p>One thread uses an instance for one reading of a configuration.
 */
public final class History {

    /** Present if the first release created the node or keyspace. */
    private static final String LITERAL = "(literal)";

    private final Map<String, String> recorded;
    private final boolean exists;
    private final List<String> notices = new ArrayList<>();

    /**
     * @param recorded the result of {@link #next} at the last start; the first release recorded nothing
     * @param exists whether there is anything to protect
     */
    public History(Map<String, String> recorded, boolean exists) {
        this.recorded = new TreeMap<>(exists ? recorded : Map.of());
        this.exists = exists;
        if (exists && recorded.isEmpty()) {
            this.recorded.put(LITERAL, "");
        }
    }

    /** Supplies a value in use that is stored elsewhere, and is therefore known for the first release too. */
    public History knowing(Setting<?> setting, String inUse) {
        recorded.put(setting.key(), inUse);
        return this;
    }

    public boolean exists() {
        return exists;
    }

    /** The value with which it last ran, if that was recorded. */
    public Optional<String> inUse(Setting<?> setting) {
        return Optional.ofNullable(recorded.get(setting.key()));
    }

    public boolean isOfFirstRelease() {
        return recorded.containsKey(LITERAL);
    }

    /** The values, with this setting replaced by the value in use if that is protected. */
    public <T> Values keep(Values values, Setting<T> setting) {
        return keep(values, setting, setting.defaultText(), Function.identity());
    }

    /**
     * @param firstDefault the default of the first release
     * @param effect what a value amounts to; values with equal effects need no protection
     */
    public <T> Values keep(Values values, Setting<T> setting, String firstDefault, Function<T, ?> effect) {
        String literal = values.literal(setting).orElse(firstDefault);
        String inUse = recorded.getOrDefault(setting.key(), literal);
        boolean isSameBare =
                values.isDecorated(setting) && Texts.bare(Texts.decode(inUse)).equals(values.text(setting));
        boolean wasReadLiterally = isOfFirstRelease() && (inUse.equals(literal) || isSameBare);
        boolean mayBeMisspelt = recorded.containsKey(setting.key()) && values.mayBeLost(setting);
        Optional<?> kept = parsed(setting, inUse).map(effect);
        if (!(wasReadLiterally || mayBeMisspelt)
                || kept.isEmpty()
                || kept.equals(parsed(setting, values.text(setting)).map(effect))) {
            return values;
        }
        notices.add(notice(values, setting, inUse));
        return values.with(setting, inUse);
    }

    private static <T> Optional<T> parsed(Setting<T> setting, String text) {
        try {
            return Optional.of(setting.type().parser().apply(text));
        } catch (IllegalArgumentException invalid) {
            // Nothing can have run with a value that does not parse.
            return Optional.empty();
        }
    }

    /** Tells an operator that a value in use overrides the configuration. */
    public static String notice(Values values, Setting<?> setting, String inUse) {
        String outcome = values.isDecorated(setting)
                ? " reads as '" + values.text(setting) + "', but '"
                : " is not applied, because '";
        return values.describe(setting) + outcome + inUse + "' is already in use and is kept.";
    }

    /** One sentence for each value that was kept. */
    public List<String> notices() {
        return List.copyOf(notices);
    }

    /** What to record for the next start, given the values now in use by key. */
    public Map<String, String> next(Map<String, String> inUse) {
        Map<String, String> next = new TreeMap<>(recorded);
        next.putAll(inUse);
        return next;
    }
}
