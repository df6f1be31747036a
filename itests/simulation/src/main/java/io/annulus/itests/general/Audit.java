package io.annulus.itests.general;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/** The final reads: every key from all its owners in every region. They must succeed, keep every promise, and agree where regions are linked. */
final class Audit {

    private static final Duration LIMIT = Duration.ofSeconds(20);

    private final Stage stage;
    private final Linking linking;

    Audit(Stage stage, Linking linking) {
        this.stage = stage;
        this.linking = linking;
    }

    void run(String how) {
        Map<Region, Map<Key, Set<String>>> found = new LinkedHashMap<>();
        stage.regions.forEach(region -> found.put(region, readAll(how, region)));
        found.forEach((from, sent) -> found.forEach((to, received) -> sent.forEach((key, values) -> {
            if (linking.sends(from, to, key.space())
                    && !unexpired(key, values).equals(unexpired(key, received.getOrDefault(key, values)))) {
                stage.violation(
                        "diverged",
                        how + " of " + key + " shows " + values + " in " + from + " and " + received.get(key) + " in "
                                + to);
            }
        })));
    }

    /** A value may expire between the reads in two regions. */
    private Set<String> unexpired(Key key, Set<String> values) {
        Set<String> left = new LinkedHashSet<>(values);
        stage.ledger.find(key, values).stream()
                .filter(stage.expiries::mayHaveExpired)
                .forEach(write -> write.value.ifPresent(left::remove));
        return left;
    }

    private Map<Key, Set<String>> readAll(String how, Region region) {
        Map<Key, Set<String>> found = new LinkedHashMap<>();
        Set<Key> open = new LinkedHashSet<>(stage.ledger.keys());
        for (Key key : stage.ledger.keys()) {
            Call.at(stage, region, key.space())
                    .ifPresent(call -> call.send(
                            any -> Reads.fetch(call, key, call.fullRead()),
                            seen -> {
                                stage.ledger.judge(call, how, key, seen, fact -> true);
                                found.put(key, seen.values());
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
