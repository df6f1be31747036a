package io.annulus.spi.metadata;

import io.annulus.spi.ring.AgreedValues;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.UnaryOperator;

/**
 * Declares one of the {@link AgreedValues}. Product code reads and changes them only through keys, which are constants. Immutable.
 *
 * @param restarts unless it is {@link Restarts#EVERYTHING}, the key must be listed in {@link SettledArcs}
 */
public record MetadataKey<T>(String name, TextCodec<T> codec, Restarts restarts) {

    /** The background work that starts again when a value changes, in rising order. */
    public enum Restarts {
        /** The value may change more often than any round could bear, and changes no rule. */
        NOTHING,
        /** The value records a loss that an operator accepts, which the repair of corrupt ranges may itself have asked for. */
        ALL_BUT_CORRUPTION_REPAIR,
        /** Purge, clean-up, handover, anti-entropy and the repair of corrupt ranges. An unknown name counts as this. */
        EVERYTHING
    }

    public static <T> MetadataKey<T> of(String name, TextCodec<T> codec) {
        return new MetadataKey<>(name, codec, Restarts.EVERYTHING);
    }

    /** @param pattern a prefix that ends with a slash, and then the parts of the id in capitals, as in {@code old-data/REGION/KEYSPACE} */
    public static <T> Family<String, T> family(String pattern, TextCodec<T> codec) {
        return family(pattern, TextCodec.TEXT, codec);
    }

    /** A family whose ids are not plain text. */
    public static <I, T> Family<I, T> family(String pattern, TextCodec<I> ids, TextCodec<T> codec) {
        String prefix = pattern.substring(0, pattern.indexOf('/') + 1);
        return new Family<>(pattern, prefix, ids, codec, Restarts.EVERYTHING, UnaryOperator.identity());
    }

    public Optional<T> get(AgreedValues agreed) {
        return agreed.get(name).map(codec.decoder());
    }

    /** Decodes nothing. */
    public boolean isIn(AgreedValues agreed) {
        return agreed.all().containsKey(name);
    }

    public AgreedValues with(AgreedValues agreed, T value) {
        return agreed.with(name, codec.encode(value));
    }

    public AgreedValues without(AgreedValues agreed) {
        return agreed.without(name);
    }

    /** Removes the value unless its change restarts at least that much. */
    void reduce(SortedMap<String, String> values, Restarts least) {
        if (restarts.compareTo(least) < 0) {
            values.remove(name);
        }
    }

    /**
     * Declares the values whose names are a prefix and an id. Ids and values are returned in order of name.
     *
     * @param withoutProgress resets the part of a value whose change restarts nothing
     */
    public record Family<I, T>(
            String pattern,
            String prefix,
            TextCodec<I> idCodec,
            TextCodec<T> codec,
            Restarts restarts,
            UnaryOperator<T> withoutProgress) {

        public Family<I, T> restarting(Restarts work) {
            return new Family<>(pattern, prefix, idCodec, codec, work, withoutProgress);
        }

        public Family<I, T> ignoringProgress(UnaryOperator<T> reset) {
            return new Family<>(pattern, prefix, idCodec, codec, restarts, reset);
        }

        /** The same values as the bundle that writes them sees them, if other bundles need only a part. */
        public <U> Family<I, U> as(TextCodec<U> whole) {
            return new Family<>(pattern, prefix, idCodec, whole, restarts, UnaryOperator.identity());
        }

        /** Where an id has two parts, the members with this first part, by their second. */
        public Family<I, T> under(String first) {
            return new Family<>(pattern, prefix + first + "/", idCodec, codec, restarts, withoutProgress);
        }

        public String nameOf(I id) {
            return prefix + idCodec.encode(id);
        }

        public Optional<T> get(AgreedValues agreed, I id) {
            return agreed.get(nameOf(id)).map(codec.decoder());
        }

        /** Decodes nothing. */
        public boolean isIn(AgreedValues agreed, I id) {
            return agreed.all().containsKey(nameOf(id));
        }

        /** Decodes no value. */
        public List<I> ids(AgreedValues agreed) {
            return agreed.under(prefix).keySet().stream().map(idCodec.decoder()).toList();
        }

        public Map<I, T> all(AgreedValues agreed) {
            Map<I, T> all = new LinkedHashMap<>();
            agreed.under(prefix).forEach((id, text) -> all.put(idCodec.decode(id), codec.decode(text)));
            return all;
        }

        /** Turns {@link #all} of some values into that of later ones, and decodes only what has changed. */
        public void refresh(Map<I, T> all, AgreedValues before, AgreedValues now) {
            all.keySet().removeIf(id -> !isIn(now, id));
            now.all().subMap(prefix, prefix + Character.MAX_VALUE).forEach((name, text) -> {
                if (!text.equals(before.all().get(name))) {
                    all.put(idCodec.decode(name.substring(prefix.length())), codec.decode(text));
                }
            });
        }

        public AgreedValues with(AgreedValues agreed, I id, T value) {
            return agreed.with(nameOf(id), codec.encode(value));
        }

        public AgreedValues withAll(AgreedValues agreed, Map<I, T> values) {
            SortedMap<String, String> all = new TreeMap<>(agreed.all());
            values.forEach((id, value) -> all.put(nameOf(id), codec.encode(value)));
            return new AgreedValues(all);
        }

        public AgreedValues without(AgreedValues agreed, I id) {
            return agreed.without(nameOf(id));
        }

        public AgreedValues withoutIf(AgreedValues agreed, BiPredicate<I, T> isRemoved) {
            SortedMap<String, String> rest = new TreeMap<>(agreed.all());
            all(agreed).forEach((id, value) -> {
                if (isRemoved.test(id, value)) {
                    rest.remove(nameOf(id));
                }
            });
            return new AgreedValues(rest);
        }

        public AgreedValues withoutAny(AgreedValues agreed) {
            return agreed.withoutAll(prefix);
        }

        /** Removes the values unless their change restarts at least that much, and otherwise their progress. */
        void reduce(SortedMap<String, String> values, Restarts least) {
            SortedMap<String, String> members = values.subMap(prefix, prefix + Character.MAX_VALUE);
            if (restarts.compareTo(least) < 0) {
                members.clear();
            }
            members.replaceAll((name, text) -> codec.encode(withoutProgress.apply(codec.decode(text))));
        }
    }
}
