package io.annulus.itests.soak.check;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** The errors, or the problems, that events have announced: on which nodes, with what text, and when. Any thread. */
public final class Explanations {
    /** Longer than any call of the load. */
    private static final long KEPT_MILLIS = 300_000;

    private final List<Explanation> all = new CopyOnWriteArrayList<>();

    /** One announcement. */
    public static final class Explanation {
        private final String event;
        private final Predicate<String> nodes;
        private final Pattern text;
        private final long fromMillis;
        private final AtomicLong untilMillis = new AtomicLong(Long.MAX_VALUE);

        private Explanation(String event, Predicate<String> nodes, String regex, long fromMillis) {
            this.event = event;
            this.nodes = nodes;
            this.text = Pattern.compile(regex);
            this.fromMillis = fromMillis;
        }

        /** It does not explain what begins after this time. The earliest end counts. */
        public void endAt(long millis) {
            untilMillis.accumulateAndGet(millis, Math::min);
        }
    }

    /** @param regex must match the start of the text */
    public Explanation add(String event, Predicate<String> nodes, String regex, long fromMillis) {
        all.removeIf(old -> old.untilMillis.get() < fromMillis - KEPT_MILLIS);
        Explanation explanation = new Explanation(event, nodes, regex, fromMillis);
        all.add(explanation);
        return explanation;
    }

    public void endAllAt(long millis) {
        all.forEach(explanation -> explanation.endAt(millis));
    }

    /** The event that explains the result of a call. */
    public Optional<String> eventFor(String node, String text, long startMillis, long endMillis) {
        return all.stream()
                .filter(each -> endMillis >= each.fromMillis && startMillis <= each.untilMillis.get())
                .filter(each -> each.nodes.test(node) && each.text.matcher(text).lookingAt())
                .map(each -> each.event)
                .findFirst();
    }
}
