package io.annulus.monitoring;

import io.annulus.api.watch.NodeEvent;
import io.annulus.spi.backup.BackupEvents;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The last changes that a node saw, found by looking again and again: whatever changes to and fro in between is told once a look at most.
 * One thread looks; any may read.
 */
public final class Events {

    /** So many are kept. */
    private static final int MOST = 500;

    /** So many are told of one look: when half of a large cluster is cut off, the first say it all. */
    private static final int MOST_OF_A_LOOK = 50;

    /** A problem that passes within this many looks, such as a component that is starting, is no event. */
    private static final int LASTING_LOOKS = 5;

    private final Facts reader;
    private final BackupEvents backups = new BackupEvents();
    private Map<String, Fact> facts = Map.of();

    /** Written by the thread that looks, read by all. */
    private volatile List<NodeEvent> latest = List.of();

    public Events() {
        this(LASTING_LOOKS);
    }

    Events(int lastingLooks) {
        reader = new Facts(lastingLooks);
    }

    /** Looks for what has changed since the last look, and gives that, the latest last. */
    public List<NodeEvent> look(StatusSample sight) {
        Map<String, Fact> now = new LinkedHashMap<>(
                sight.annulus().map(annulus -> reader.of(annulus, sight)).orElse(facts));
        String is = sight.annulus().isPresent() ? "started" : "stopped";
        now.put("node", new Fact("node/" + is, is, "the node " + is, Map.of()));
        List<NodeEvent> changes = new ArrayList<>();
        sight.annulus().ifPresent(annulus -> changes.addAll(backups.next(annulus.ring(), sight.wallMillis())));
        changes.addAll(changes(now, sight.wallMillis()));
        List<NodeEvent> found = bounded(List.copyOf(changes), sight.wallMillis());
        facts = now;
        if (!found.isEmpty()) {
            List<NodeEvent> all = new ArrayList<>(found);
            Collections.reverse(all);
            all.addAll(latest);
            latest = List.copyOf(all.subList(0, Math.min(MOST, all.size())));
        }
        return found;
    }

    /** The last changes, the latest first. */
    public List<NodeEvent> latest() {
        return latest;
    }

    /** How things are when the node is first seen is no event. */
    private List<NodeEvent> changes(Map<String, Fact> now, long wallMillis) {
        boolean isKnown = facts.containsKey("standing");
        List<NodeEvent> changes = new ArrayList<>();
        now.forEach((name, fact) -> {
            Fact previous = facts.get(name);
            if (previous == null && isKnown) {
                changes.add(fact.begun(wallMillis));
            } else if (previous != null && !previous.state().equals(fact.state())) {
                changes.add(fact.changed(wallMillis, previous));
            }
        });
        facts.forEach((name, fact) -> {
            if (!now.containsKey(name)) {
                fact.ended(wallMillis).ifPresent(changes::add);
            }
        });
        return changes;
    }

    private static List<NodeEvent> bounded(List<NodeEvent> found, long wallMillis) {
        int more = found.size() - MOST_OF_A_LOOK;
        return more <= 0
                ? found
                : Stream.concat(
                                found.stream().limit(MOST_OF_A_LOOK),
                                Stream.of(new NodeEvent(
                                        wallMillis,
                                        "events/left-out",
                                        more + " more events occurred at the same time and were omitted",
                                        Map.of("count", more))))
                        .toList();
    }
}
