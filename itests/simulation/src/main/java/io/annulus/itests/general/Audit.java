package io.annulus.itests.general;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;

/** The final reads: every key from all its owners in every region. They must succeed, keep every promise, and agree where regions are linked. */
final class Audit {

    private record Difference(Key key, Region from, Reads.Seen sent, Region to, Reads.Seen received) {

        boolean isOfDeletedKey() {
            return sent.current().isEmpty() && received.current().isEmpty();
        }

        @Override
        public String toString() {
            return key + " shows " + sent.values() + " in " + from + " and " + received.values() + " in " + to;
        }
    }

    private static final Duration LIMIT = Duration.ofSeconds(20);

    private final Stage stage;
    private final Linking linking;
    private final BooleanSupplier catchUp;

    /** @param catchUp waits until the regions have caught up, and reports a violation if it returns false */
    Audit(Stage stage, Linking linking, BooleanSupplier catchUp) {
        this.stage = stage;
        this.linking = linking;
        this.catchUp = catchUp;
    }

    /**
     * A purge removes the passed-over values of a deleted key by a write in one region, which may follow the last wait for the links. Such a key must
     * agree after one more wait.
     */
    void run(String how) {
        Set<Key> purged = new LinkedHashSet<>();
        for (Difference difference : compare(how, stage.ledger.keys())) {
            if (stage.plan.has(Ingredient.PURGE) && difference.isOfDeletedKey()) {
                stage.note(how + " of " + difference + ", which a purge may have caused");
                purged.add(difference.key());
            } else {
                report(how, difference);
            }
        }
        if (!purged.isEmpty() && catchUp.getAsBoolean()) {
            compare(how, purged).forEach(difference -> report(how, difference));
        }
    }

    private void report(String how, Difference difference) {
        stage.violation("diverged", how + " of " + difference);
    }

    private List<Difference> compare(String how, Collection<Key> keys) {
        Map<Region, Map<Key, Reads.Seen>> found = new LinkedHashMap<>();
        stage.regions.forEach(region -> found.put(region, readAll(how, region, keys)));
        List<Difference> differences = new ArrayList<>();
        found.forEach((from, there) -> found.forEach((to, here) -> there.forEach((key, sent) -> {
            Reads.Seen received = here.getOrDefault(key, sent);
            if (linking.sends(from, to, key.space())
                    && !unexpired(key, sent.values()).equals(unexpired(key, received.values()))) {
                differences.add(new Difference(key, from, sent, to, received));
            }
        })));
        return differences;
    }

    /** A value may expire between the reads in two regions. */
    private Set<String> unexpired(Key key, Set<String> values) {
        Set<String> left = new LinkedHashSet<>(values);
        stage.ledger.find(key, values).stream()
                .filter(stage.expiries::mayHaveExpired)
                .forEach(write -> write.value.ifPresent(left::remove));
        return left;
    }

    private Map<Key, Reads.Seen> readAll(String how, Region region, Collection<Key> keys) {
        Map<Key, Reads.Seen> found = new LinkedHashMap<>();
        Set<Key> open = new LinkedHashSet<>(keys);
        for (Key key : keys) {
            Call.at(stage, region, key.space())
                    .ifPresent(call -> call.send(
                            any -> Reads.fetch(call, key, call.fullRead()),
                            seen -> {
                                stage.ledger.judge(call, how, key, seen, fact -> true);
                                found.put(key, seen);
                                open.remove(key);
                            },
                            failure -> {
                                stage.violation(
                                        "liveness",
                                        how + " of " + key + " at " + call + " failed, and no problem is reported: "
                                                + failure);
                                open.remove(key);
                            }));
        }
        if (!stage.world.runUntil(open::isEmpty, LIMIT)) {
            stage.violation("liveness", how + " in " + region + " got no answer for " + open);
        }
        return found;
    }
}
