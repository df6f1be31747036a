package io.annulus.itests.general;

import io.annulus.api.Receipt;
import io.annulus.api.ReplicaAnswer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * All writes of a run, and which of them each region has promised to keep. It judges every read by those promises. A promise ends only with
 * all its holders, or when the operator has accepted a loss.
 */
final class Ledger {

    /** Last-write-wins may order two writes either way if they are closer than the clocks may differ. */
    private static final long CLOCK_NANOS = 1_000_000_000L;

    private final Stage stage;
    private final Map<Key, List<Write>> writes = new LinkedHashMap<>();
    private final Map<Region, Map<Key, List<Fact>>> facts = new HashMap<>();
    private final Map<String, Long> lostAt = new HashMap<>();
    private final Map<Region, Long> majorityLostAt = new HashMap<>();
    private final Set<Key> overwritten = new HashSet<>();

    Ledger(Stage stage) {
        this.stage = stage;
    }

    /** @param seen the values that the write supersedes */
    Write begin(Call call, Key key, Optional<String> value, Set<String> seen) {
        Write write = new Write(call, key, value);
        for (Write earlier : find(key, seen)) {
            earlier.successors.add(write);
            if (key.space() != Space.LATEST || !stage.haveClocksFailed()) {
                write.replaces.add(earlier);
            }
        }
        writes.computeIfAbsent(key, any -> new ArrayList<>()).add(write);
        return write;
    }

    void acknowledge(Call call, Write write, Receipt receipt) {
        stage.note(call + " acknowledged " + write + (write.replaces.isEmpty() ? "" : " over " + write.replaces) + ": "
                + receipt.summary());
        stage.met.add(write.key.space().ingredient);
        write.hasSloppyQuorum = receipt.standIns() > 0 && receipt.required() > 1;
        write.end = stage.tick();
        write.endNanos = stage.world.nanos();
        if (call.isCurrent()) {
            write.generation = OptionalLong.of(call.generation());
            promise(call, write, Call.overlaps(receipt), holdersOf(receipt));
        }
    }

    static List<String> holdersOf(Receipt receipt) {
        return receipt.replicas().stream()
                .filter(ReplicaAnswer::isDone)
                .map(ReplicaAnswer::node)
                .toList();
    }

    /** Records that the region of a call has a write, unless its holders were lost since the call began. */
    void promise(Call call, Write write, boolean overlaps, List<String> holders) {
        if (call.isCurrent() && !mayBeLost(call, holders)) {
            factsOf(call.region())
                    .computeIfAbsent(write.key, any -> new ArrayList<>())
                    .add(new Fact(write, stage.tick(), call.generation(), overlaps, holders));
        }
    }

    /** An import promises a write's value. What the write has replaced may be known to this region alone, and have been purged in the other. */
    void promiseValue(Call call, Write write, List<String> holders) {
        if (write.replaces.isEmpty()) {
            promise(call, write, false, holders);
        }
    }

    /** Whether all that acknowledged a call, or a majority of some key's owners, have lost their data since it began. */
    boolean mayBeLost(Call call, List<String> holders) {
        return call.space() != Space.DECIDED
                && (majorityLostAt.getOrDefault(call.region(), 0L) > call.start()
                        || areLost(call.region(), holders, call.start()));
    }

    List<Key> keys() {
        return List.copyOf(writes.keySet());
    }

    boolean knows(Key key) {
        return writes.containsKey(key);
    }

    Stream<Write> writes() {
        return writes.values().stream().flatMap(List::stream);
    }

    List<Write> find(Key key, Set<String> shown) {
        return writes.getOrDefault(key, List.of()).stream()
                .filter(write -> write.isIn(shown))
                .toList();
    }

    /** The promises that a region has made in the generation of a call before it began. */
    Stream<Fact> facts(Call call) {
        return factsOf(call.region()).values().stream()
                .flatMap(List::stream)
                .filter(fact -> fact.write().key.space() == call.space() && holds(fact, call));
    }

    Stream<Fact> facts(Call call, Key key) {
        return factsOf(call.region()).getOrDefault(key, List.of()).stream().filter(fact -> holds(fact, call));
    }

    /**
     * Judges what a read has shown.
     *
     * @param owed the promises that the read must keep
     */
    void judge(Call read, String how, Key key, Set<String> shown, Predicate<Fact> owed) {
        List<Write> found = find(key, shown);
        if (found.size() < shown.size() || found.stream().anyMatch(write -> write.isRefused)) {
            stage.violation(
                    "origin",
                    how + " at " + read + " shows " + shown + " for " + key + ", which was not written or was refused");
        }
        if (!read.isCurrent()) {
            return;
        }
        found.stream()
                .filter(write ->
                        write.origin == read.region() && write.generation.orElse(Long.MAX_VALUE) < read.generation())
                .forEach(write -> stage.violation(
                        "truncation", how + " at " + read + " shows " + write + " of an earlier generation"));
        facts(read, key).filter(owed).forEach(fact -> require(fact.write(), shown, "", how + " at " + read));
    }

    /**
     * A read must show a write or what has replaced it, and nothing that the write has replaced.
     *
     * @param checker names the guarantee; empty for the plain ones
     */
    void require(Write write, Set<String> shown, String checker, String read) {
        if (overwritten.contains(write.key)) {
            return;
        }
        if (!isAccountedFor(write, shown)) {
            stage.violation(checker.isEmpty() ? "lost" : checker, read + " shows " + shown + " without " + write);
        }
        write.replaces.stream()
                .filter(old -> old.isIn(shown) && !old.mayReturn)
                .filter(old -> write.key.space() != Space.LATEST || !stage.haveClocksFailed())
                .forEach(old -> stage.violation(
                        checker.isEmpty() ? "resurrected" : checker,
                        read + " shows " + old + ", which " + write.value.orElse("a delete") + " has replaced"));
    }

    /** Ends the promises of which a node was the last holder. Consensus must not forget before the operator has accepted it. */
    void loseNode(Region region, String node) {
        lostAt.put(node, stage.tick());
        release(
                region,
                fact -> fact.write().key.space() != Space.DECIDED
                        && areLost(region, fact.holders(), fact.write().start));
    }

    /** Data moves, so after the loss of a majority of some key's owners the receipts no longer say which writes are affected. */
    void loseMajority(Region region) {
        majorityLostAt.put(region, stage.tick());
        release(region, fact -> fact.write().key.space() != Space.DECIDED);
    }

    void release(Region region, Predicate<Fact> which) {
        factsOf(region).values().forEach(some -> some.removeIf(which));
    }

    /** The operator has accepted that replaced values among these come back. */
    void acceptReturn(Stream<Write> which) {
        which.forEach(write -> write.mayReturn |= !write.successors.isEmpty() || write.key.space() == Space.DECIDED);
    }

    /** An import has written old values as new versions, so values no longer identify versions. */
    void overwrite(Key key) {
        overwritten.add(key);
    }

    private boolean areLost(Region region, List<String> holders, long since) {
        return !holders.isEmpty()
                && holders.stream()
                        .allMatch(node -> region.writtenOff.contains(node) || lostAt.getOrDefault(node, 0L) > since);
    }

    private static boolean holds(Fact fact, Call call) {
        return fact.since() < call.start() && fact.generation() == call.generation();
    }

    private boolean isAccountedFor(Write write, Set<String> shown) {
        if (leavesNoValue(write) || write.isIn(shown)) {
            return true;
        }
        if (!write.key.space().isCausal()) {
            return writes.get(write.key).stream()
                    .anyMatch(other ->
                            !other.isRefused && (leavesNoValue(other) || other.isIn(shown)) && mayFollow(other, write));
        }
        Set<Write> visited = new HashSet<>();
        for (Deque<Write> open = new ArrayDeque<>(write.successors); !open.isEmpty(); ) {
            Write later = open.pop();
            if (!later.isRefused && visited.add(later)) {
                if (leavesNoValue(later) || later.isIn(shown)) {
                    return true;
                }
                open.addAll(later.successors);
            }
        }
        return false;
    }

    private boolean leavesNoValue(Write write) {
        return write.value.isEmpty() || stage.expiries.mayHaveExpired(write);
    }

    private boolean mayFollow(Write other, Write write) {
        return write.key.space() == Space.DECIDED
                ? other.end > write.start || other.origin != write.origin || other.mayReturn
                : stage.haveClocksFailed() || other.endNanos > write.startNanos - CLOCK_NANOS;
    }

    private Map<Key, List<Fact>> factsOf(Region region) {
        return facts.computeIfAbsent(region, any -> new LinkedHashMap<>());
    }
}
