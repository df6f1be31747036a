package io.annulus.resp;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.annulus.spi.resp.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A connection's subscriptions to Sentinel events, without which some clients do not start. Only {@code +switch-master} ever occurs. Owned by the listener's thread. */
final class Subscriptions {
    private static final int MOST_NAMES = 32;
    private static final String SWITCH = "+switch-master";

    /** It matches a few dozen names, which limits the sets. */
    private static final Pattern EVENT = Pattern.compile(
            "\\*|([-+]|\\[-\\+])?(switch-master|[so]down|sentinel|reboot|(slave|replica)(-reconf-done)?)");

    private final Set<String> channels = new TreeSet<>();
    private final Set<String> patterns = new TreeSet<>();

    /** A later one replaces it, so a client that does not read holds no more than this. */
    private Optional<String> unsentSwitch = Optional.empty();

    int count() {
        return channels.size() + patterns.size();
    }

    boolean hearsSwitches() {
        return channels.contains(SWITCH)
                || !patterns.isEmpty() && patterns.stream().anyMatch(Subscriptions::matchesSwitch);
    }

    private static boolean matchesSwitch(String pattern) {
        return new Glob(pattern).matches(SWITCH.getBytes(US_ASCII));
    }

    void publishSwitch(String text) {
        unsentSwitch = Optional.of(text);
    }

    /** The unsent event, once for each subscription that matches it. */
    Reply takeMessages() {
        if (unsentSwitch.isEmpty()) {
            return Replies.NOTHING;
        }
        String text = unsentSwitch.get();
        unsentSwitch = Optional.empty();
        List<Reply> messages = new ArrayList<>();
        if (channels.contains(SWITCH)) {
            messages.add(push("message", SWITCH, text));
        }
        patterns.stream()
                .filter(Subscriptions::matchesSwitch)
                .forEach(pattern -> messages.add(push("pmessage", pattern, SWITCH, text)));
        return new Reply.Sequence(messages);
    }

    private static Reply push(String... words) {
        return new Reply.Aggregate('>', Stream.of(words).map(Reply::of).toList());
    }

    Reply add(Arguments args) {
        List<String> names = namesIn(args);
        if (!names.stream().allMatch(EVENT.asMatchPredicate())) {
            throw Refusal.unsupported(args.name(), Unsupported.NO_CHANNELS);
        }
        return confirm(args, names, setOf(args)::add);
    }

    Reply remove(Arguments args) {
        List<String> names = args.size() == 1 ? List.copyOf(setOf(args)) : namesIn(args);
        return names.isEmpty() ? confirmation(args, Reply.NULL) : confirm(args, names, setOf(args)::remove);
    }

    private static List<String> namesIn(Arguments args) {
        if (args.size() > MOST_NAMES + 1) {
            throw Refusal.refused(
                    args.name() + " has " + (args.size() - 1) + " channels. Use at most " + MOST_NAMES + ".");
        }
        return args.from(1).stream().map(Words::shown).toList();
    }

    private Set<String> setOf(Arguments args) {
        return args.name().startsWith("P") ? patterns : channels;
    }

    private Reply confirm(Arguments args, List<String> names, Consumer<String> change) {
        List<Reply> replies = new ArrayList<>();
        for (String name : names) {
            change.accept(name);
            replies.add(confirmation(args, Reply.of(name)));
        }
        return new Reply.Sequence(replies);
    }

    private Reply confirmation(Arguments args, Reply name) {
        return new Reply.Aggregate(
                '>', List.of(Reply.of(args.name().toLowerCase(Locale.ROOT)), name, Reply.of(count())));
    }
}
