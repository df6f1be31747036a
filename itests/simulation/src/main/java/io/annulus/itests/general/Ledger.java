package io.annulus.itests.general;

import io.annulus.api.Receipt;
import io.annulus.api.ReplicaAnswer;
import io.annulus.api.bulk.StoredRecord;
import io.annulus.api.bulk.StoredValue;
import io.annulus.spi.version.Versioned;
import io.annulus.versioning.RecordVersioning;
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
    static final long CLOCK_NANOS = 1_000_000_000L;

    private record Released(Region region, Fact fact, Excuse cause) {}

    private final Stage stage;
    private final Map<Key, List<Write>> writes = new LinkedHashMap<>();
    private final Map<Region, Map<Key, List<Fact>>> facts = new HashMap<>();
    private final Map<Key, List<Released>> released = new HashMap<>();

    /** An import may have replaced the writes that began before this time. */
    private final Map<Key, Long> overwrittenNanos = new HashMap<>();

    private long standInNanos = Long.MIN_VALUE;

    Ledger(Stage stage) {
        this.stage = stage;
    }

    /** @param seen the values that the write supersedes */
    Write begin(Call call, Key key, Optional<String> value, Set<String> seen) {
        Write write = new Write(call, key, value);
        stage.expiries.byDefault(write);
        for (Write earlier : find(key, seen)) {
            earlier.successors.add(write);
            write.replaces.add(earlier);
        }
        writes.computeIfAbsent(key, any -> new ArrayList<>()).add(write);
        return write;
    }

    /** Begins a put or delete of a plain causal key. Only its receipt shows what it is certain to have replaced. */
    Write beginOverwrite(Call call, Key key, Optional<String> value) {
        Write write = begin(call, key, value, Set.of());
        owedValues(call, key).filter(old -> old.value.isPresent()).distinct().forEach(write.predecessors::add);
        write.isOverwrite = true;
        write.isRanked = Ranks.areInForce(call);
        return write;
    }

    /** The writes that a quorum read must account for. */
    Stream<Write> owedValues(Call call, Key key) {
        return facts(call, key).filter(Fact::overlaps).map(Fact::write);
    }

    void acknowledge(Call call, Write write, Receipt receipt) {
        if (write.isOverwrite) {
            stage.ranks.acknowledge(call, write, receipt);
        }
        stage.note(call + " acknowledged " + write + (write.replaces.isEmpty() ? "" : " over " + write.replaces) + ": "
                + receipt.summary());
        stage.met.add(write.key.space().ingredient);
        write.hasSloppyQuorum = receipt.standIns() > 0 && receipt.required() > 1;
        write.nodes.add(call.node().node());
        call.region().machines().stream()
                .filter(node -> receipt.replicas().stream()
                        .anyMatch(answer -> answer.node().equals(node.toString())))
                .forEach(write.nodes::add);
        write.end = stage.tick();
        write.endNanos = stage.world.nanos();
        standInNanos = receipt.standIns() > 0 ? write.endNanos : standInNanos;
        if (call.isCurrent()) {
            write.generation = OptionalLong.of(call.generation());
            promise(call, write, Call.overlaps(receipt), holdersOf(receipt));
        }
    }

    boolean hasStandInAcknowledgedWithin(long millis) {
        return standInNanos >= stage.world.nanos() - millis * 1_000_000;
    }

    static List<String> holdersOf(Receipt receipt) {
        return receipt.replicas().stream()
                .filter(ReplicaAnswer::isDone)
                .map(ReplicaAnswer::node)
                .toList();
    }

    /** Records that the region of a call has a write, unless its holders were lost since the call began. */
    void promise(Call call, Write write, boolean overlaps, List<String> holders) {
        Fact fact = new Fact(write, stage.tick(), call.generation(), overlaps, holders);
        Excuse.IN_FLIGHT
                .when(!call.isCurrent())
                .or(() -> lossOf(call, write.key, holders))
                .ifPresentOrElse(cause -> noteReleased(call.region(), fact, cause), () -> keep(call.region(), fact));
    }

    /** An import promises a write's value. What the write has replaced may be known to this region alone, and have been purged in the other. */
    void promiseValue(Call call, Write write, List<String> holders) {
        if (write.replaces.isEmpty()) {
            promise(call, write, false, holders);
        }
    }

    /** Present if all that acknowledged a call, or a majority of the key's owners, have lost their data since it began. */
    Optional<Excuse> lossOf(Call call, Key key, List<String> holders) {
        return stage.upsets
                .since(call.start(), call.region(), key)
                .filter(Excuse.LOST_MAJORITY::equals)
                .findFirst()
                .or(() -> Excuse.LOST_NODE.when(areLost(call.region(), key, holders, call.start())))
                .filter(any -> key.space() != Space.DECIDED);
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

    Stream<Write> writes(Key key) {
        return writes.getOrDefault(key, List.of()).stream();
    }

    List<Write> find(Key key, Set<String> shown) {
        return writes(key).filter(write -> write.isIn(shown)).toList();
    }

    /** The writes in the values of a stored record. A CRDT or a merged value may contain any write of its key. */
    List<Write> storedIn(Key key, List<byte[]> values) {
        Set<String> texts = Call.texts(values);
        List<Write> found = find(key, texts);
        return found.size() == texts.size() ? found : List.copyOf(writes.getOrDefault(key, List.of()));
    }

    /** The same for a record of an export, which also has the values that were passed over. */
    List<Write> storedIn(Space space, StoredRecord record) {
        return storedIn(
                Key.of(space, record.key()),
                space.isCausal()
                        ? new RecordVersioning()
                                .view(record.record()).siblings().stream()
                                        .map(Versioned::value)
                                        .toList()
                        : record.values().stream().map(StoredValue::bytes).toList());
    }

    /** The promises that quorum reads must keep now. */
    List<Fact> overlapping(Region region) {
        return factsOf(region).values().stream()
                .flatMap(List::stream)
                .filter(Fact::overlaps)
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
     * Judges what a read has shown, including the values that were passed over.
     *
     * @param owed the promises that the read must keep
     */
    void judge(Call read, String how, Key key, Set<String> shown, Predicate<Fact> owed) {
        judge(read, how, key, shown, owed, false);
    }

    /** Judges a read that leaves out the values that were passed over. */
    void judgeCurrent(Call read, String how, Key key, Set<String> current, Predicate<Fact> owed) {
        judge(read, how, key, current, owed, true);
    }

    void judge(Call read, String how, Key key, Reads.Seen seen, Predicate<Fact> owed) {
        judge(read, how, key, seen.values(), owed);
        if (!seen.current().equals(seen.values()) || writes(key).anyMatch(write -> write.isOverwrite)) {
            judgeCurrent(read, "the current part of " + how, key, seen.current(), owed);
        }
    }

    private void judge(Call read, String how, Key key, Set<String> shown, Predicate<Fact> owed, boolean isCurrentOnly) {
        List<Write> found = find(key, shown);
        if (found.size() < shown.size()
                || found.stream()
                        .anyMatch(write ->
                                write.isRefused || write.isBarred && stage.checks.isOwed(stage.upsets.of(write)))) {
            stage.violation(
                    "origin",
                    how + " at " + read + " shows " + shown + " for " + key + ", which was not written or was refused");
        }
        if (!read.isCurrent()) {
            facts(read, key).filter(owed).forEach(fact -> stage.checks.skip(Excuse.IN_FLIGHT));
            return;
        }
        found.stream()
                .filter(write ->
                        write.origin == read.region() && write.generation.orElse(Long.MAX_VALUE) < read.generation())
                .forEach(write -> stage.violation(
                        "truncation", how + " at " + read + " shows " + write + " of an earlier generation"));
        facts(read, key)
                .filter(owed)
                .forEach(fact -> require(read.region(), fact.write(), shown, "", how + " at " + read, isCurrentOnly));
        released.getOrDefault(key, List.of()).stream()
                .filter(ended ->
                        ended.region() == read.region() && holds(ended.fact(), read) && owed.test(ended.fact()))
                .forEach(ended -> {
                    if (stage.checks.isOwed(
                            ended.cause().when(!read.region().doubted.contains(ended.fact())))) {
                        require(
                                read.region(),
                                ended.fact().write(),
                                shown,
                                "doubt",
                                how + " at " + read,
                                isCurrentOnly);
                    }
                });
    }

    /**
     * A read must show a write or what has replaced it, and nothing that the write has replaced.
     *
     * @param checker names the guarantee; empty for the plain ones
     */
    void require(Write write, Set<String> shown, String checker, String read) {
        require(write.origin, write, shown, checker, read);
    }

    void require(Region region, Write write, Set<String> shown, String checker, String read) {
        require(region, write, shown, checker, read, false);
    }

    private void require(
            Region region, Write write, Set<String> shown, String checker, String read, boolean isCurrentOnly) {
        boolean isKept = isAccountedFor(write, shown, isCurrentOnly);
        if (!isKept) {
            stage.expiries.readClocks();
        }
        Optional<Excuse> excuse = Excuse.IMPORT
                .when(isOverwritten(write))
                .or(() -> Excuse.WRONG_CLOCK.when(
                        stage.expiries.mayHaveExpired(write) && !stage.expiries.hasExpired(write)))
                .or(() -> Excuse.WRONG_CLOCK.when(!isKept && stage.ranks.mayBeHiddenByImport(write, isCurrentOnly)))
                .or(() -> isKept ? Optional.empty() : displacement(region, write, shown));
        if (stage.checks.isOwed(excuse) && !isKept) {
            stage.violation(checker.isEmpty() ? "lost" : checker, read + " shows " + shown + " without " + write);
        }
        for (Write old : write.replaces) {
            if (stage.checks.isOwed(reversal(region, old, write)) && old.isIn(shown)) {
                stage.violation(
                        checker.isEmpty() ? "resurrected" : checker,
                        read + " shows " + old + ", which " + write.value.orElse("a delete") + " has replaced");
            }
        }
        for (Write old : isCurrentOnly ? write.beats : List.<Write>of()) {
            if (old.isIn(shown)
                    && stage.checks.isOwed(
                            old.returnAfter(write, region).or(() -> stage.ranks.wrongOrder(old, write)))) {
                stage.violation("resurrected", read + " shows " + old + ", which is older than " + write);
            }
        }
    }

    /** Ends the promises of which a node was the last holder. Consensus must not forget before the operator has accepted it. */
    void loseNode(Region region, String node, Predicate<Key> keys) {
        stage.upsets.addLoss(region, node, keys);
        release(
                Excuse.LOST_NODE,
                region,
                fact -> fact.write().key.space() != Space.DECIDED
                        && areLost(region, fact.write().key, fact.holders(), fact.write().start));
    }

    void loseMajority(Region region) {
        loseMajority(region, key -> true);
    }

    /**
     * Ends the promises for the keys that have no majority without the {@linkplain Region#unrepaired lost nodes}. The final reads still owe what a
     * surviving owner has acknowledged.
     */
    void loseMajority(Region region, Predicate<Key> among) {
        Owners owners = Owners.in(region);
        Predicate<Key> keys = among.and(owners.keysThatNeed(Set.copyOf(region.unrepaired)));
        stage.upsets.add(Excuse.LOST_MAJORITY, region, keys);
        for (Fact fact : release(
                Excuse.LOST_MAJORITY,
                region,
                any -> any.write().key.space() != Space.DECIDED && keys.test(any.write().key))) {
            Write write = fact.write();
            List<String> left = fact.holders().stream()
                    .filter(node ->
                            owners.keeps(node, write.key) && !areLost(region, write.key, List.of(node), write.start))
                    .toList();
            if (!left.isEmpty()) {
                keep(region, new Fact(write, fact.since(), fact.generation(), false, left));
            }
        }
    }

    /** The operator has accepted the loss of some writes. */
    void release(Region region, Predicate<Fact> which) {
        release(Excuse.ACCEPTED_LOSS, region, which);
    }

    /** Ends some of the promises made so far, and returns them. */
    List<Fact> release(Excuse cause, Region region, Predicate<Fact> which) {
        List<Fact> ended = factsOf(region).values().stream()
                .flatMap(List::stream)
                .filter(which)
                .toList();
        for (Fact fact : ended) {
            factsOf(region).get(fact.write().key).remove(fact);
            noteReleased(region, fact, cause);
        }
        return ended;
    }

    /** The operator has accepted that these values come back. Later writes replace them for good. */
    void acceptReturn(Excuse cause, Region region, Stream<Write> which) {
        Write.Return accepted = new Write.Return(cause, stage.reachOf(region), stage.tick());
        which.forEach(write -> write.returns.add(accepted));
    }

    /**
     * An import replaces what a key has until some time. It writes old values as new versions, so a client that replaces such a value may have seen
     * only one of its versions. In a CRDT it also rewinds the state on which later changes build.
     */
    void overwrite(Region region, Key key, List<Write> values, long untilNanos) {
        overwrittenNanos.merge(key, key.isPlain() ? untilNanos : Long.MAX_VALUE, Math::max);
        values.forEach(
                write -> write.returns.add(new Write.Return(Excuse.IMPORT, stage.reachOf(region), Long.MAX_VALUE)));
    }

    /** When the last overwriting import of a key had ended for certain. */
    Optional<Long> importEndNanos(Key key) {
        return Optional.ofNullable(overwrittenNanos.get(key));
    }

    boolean isOverwritten(Write write) {
        return overwrittenNanos.containsKey(write.key)
                && overwrittenNanos.get(write.key)
                        >= (write.key.space() == Space.LATEST ? earliestStamp(write) : write.rankNanos);
    }

    /** Why an earlier write may have taken the place of this one, in a key without siblings. */
    private Optional<Excuse> displacement(Region region, Write write, Set<String> shown) {
        return rivals(write, shown)
                .filter(any -> !write.key.space().isCausal())
                .flatMap(old -> (write.key.space() == Space.LATEST
                                ? wrongOrder(old, write)
                                : old.returnAfter(write, region))
                        .stream())
                .findFirst();
    }

    private Optional<Excuse> reversal(Region region, Write old, Write write) {
        return old.returnAfter(write, region)
                .or(() -> Excuse.WRONG_CLOCK.when(stage.expiries.mayHaveDiedEarly(write)))
                .or(() -> write.key.space() == Space.LATEST ? wrongOrder(old, write) : Optional.empty());
    }

    /** A write is stamped above the earlier ones of its key, so it also beats what those would beat. */
    private Optional<Excuse> wrongOrder(Write old, Write write) {
        return Excuse.WRONG_CLOCK.when(mayOutrank(old, write)
                || writes.get(write.key).stream()
                        .anyMatch(earlier -> earlier.start < old.start
                                && earlier != write
                                && mayBeApplied(earlier)
                                && mayOutrank(earlier, write)
                                && clockErrorOf(earlier, earlier.endNanos).aheadNanos() > 0));
    }

    /** Nodes adopt timestamps that are a little ahead, so any wrong clock can reorder writes that are close in time. */
    private boolean mayOutrank(Write old, Write write) {
        long endNanos = Math.min(old.endNanos, write.startNanos);
        return stage.clocks
                        .of(stage.world.nodes(), old.startNanos - CLOCK_NANOS, write.endNanos)
                        .isWrong()
                && endNanos + clockErrorOf(old, endNanos).aheadNanos() > earliestStamp(write);
    }

    private long earliestStamp(Write write) {
        return write.startNanos - clockErrorOf(write, write.endNanos).behindNanos() - CLOCK_NANOS;
    }

    /** Without a receipt, any node of its region may have stamped a write. */
    private ClockErrors.Bounds clockErrorOf(Write write, long endNanos) {
        return stage.clocks.of(
                write.end == Long.MAX_VALUE ? write.origin.machines() : write.nodes, write.startNanos, endNanos);
    }

    private void keep(Region region, Fact fact) {
        factsOf(region)
                .computeIfAbsent(fact.write().key, any -> new ArrayList<>())
                .add(fact);
    }

    private void noteReleased(Region region, Fact fact, Excuse cause) {
        released.computeIfAbsent(fact.write().key, any -> new ArrayList<>()).add(new Released(region, fact, cause));
    }

    private boolean areLost(Region region, Key key, List<String> holders, long since) {
        return !holders.isEmpty()
                && holders.stream()
                        .allMatch(node -> region.writtenOff.contains(node) && !region.isDisposable()
                                || stage.upsets.hasLost(node, key, since));
    }

    private static boolean holds(Fact fact, Call call) {
        return fact.since() < call.start() && fact.generation() == call.generation();
    }

    private boolean isAccountedFor(Write write, Set<String> shown, boolean isCurrentOnly) {
        if (leavesNoValue(write) || write.isIn(shown)) {
            return true;
        }
        if (!write.key.space().isCausal()) {
            return rivals(write, shown).anyMatch(other -> mayFollow(other, write));
        }
        Set<Write> visited = new HashSet<>();
        RankErrors errors = new RankErrors(stage);
        Predicate<Write> isNew = later -> !visited.contains(later) && mayBeApplied(later);
        for (Deque<Write> open = new ArrayDeque<>(List.of(write)); !open.isEmpty(); ) {
            for (Write later : stage.ranks.after(open.pop(), isNew, isCurrentOnly, errors)) {
                if (leavesNoValue(later) || later.isIn(shown)) {
                    return true;
                }
                if (visited.add(later)) {
                    open.add(later);
                }
            }
        }
        return false;
    }

    /** The writes of the same key that can explain what a read shows. */
    private Stream<Write> rivals(Write write, Set<String> shown) {
        return writes.get(write.key).stream()
                .filter(other -> (leavesNoValue(other) || other.isIn(shown)) && mayBeApplied(other));
    }

    private boolean leavesNoValue(Write write) {
        return write.value.isEmpty() || stage.expiries.mayHaveExpired(write);
    }

    private boolean mayBeApplied(Write write) {
        return !write.isRefused && (!write.isBarred || stage.upsets.of(write).isPresent());
    }

    private static boolean mayFollow(Write other, Write write) {
        return write.key.space() == Space.DECIDED
                ? other.end > write.start || other.origin != write.origin
                : other.endNanos > write.startNanos - CLOCK_NANOS;
    }

    private Map<Key, List<Fact>> factsOf(Region region) {
        return facts.computeIfAbsent(region, any -> new LinkedHashMap<>());
    }
}
