package io.annulus.itests.simulation;

import io.annulus.api.Expected;
import io.annulus.api.Keyspace;
import io.annulus.api.KeyspaceMode;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.ReadOptions;
import io.annulus.api.ReadResult;
import io.annulus.api.WriteOptions;
import io.annulus.api.admin.KeyspaceRange;
import io.annulus.api.bulk.Chunk;
import io.annulus.api.bulk.Cursor;
import io.annulus.api.bulk.Item;
import io.annulus.api.bulk.KeyResult;
import io.annulus.api.feed.FeedCursor;
import io.annulus.api.ring.Token;
import io.annulus.api.runtime.Completion;
import io.annulus.api.version.Versioning;
import io.annulus.testkit.wiring.Seams;
import io.annulus.testkit.wiring.SimulatedAnnulus;
import io.annulus.versioning.RecordVersioning;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;

/** One run that checks watches, the change feed and iteration, in a keyspace of any mode. */
final class NotificationRun {
    private static final List<String> WATCHED = List.of("a", "b", "c");
    private static final int STABLE_KEYS = 20;
    private static final int MOST_SECONDS_TO_CATCH_UP = 120;
    private static final WriteOptions OVERWRITING = WriteOptions.overwriting().withTimeoutMillis(800);

    /** @param fed acknowledged writes that the feed had to deliver, because no gap followed them */
    record Result(List<String> violations, int notices, int fed, int iterations) {}

    private final Versioning versioning = new RecordVersioning();
    private final FaultyWorld faulty;
    private final List<Watcher> watchers = new ArrayList<>();

    /** Keys that are written once, with the number of gaps before their write began. */
    private final Map<String, Integer> acknowledged = new TreeMap<>();

    private final Set<String> fed = new HashSet<>();
    private FeedCursor cursor;
    private boolean hasLostData;
    private int gaps;
    private int written;
    private int notices;
    private int iterations;

    private NotificationRun(long seed, Seams seams) {
        faulty = new FaultyWorld(
                seed,
                seams,
                random -> Map.of(
                        "KEYSPACE/feed",
                        "true",
                        "KEYSPACE/mode",
                        List.of("causal", "causal", "last-write-wins", "linearizable")
                                .get(random.nextInt(4)),
                        "max.feed.bytes",
                        random.nextInt(8) == 0 ? "1024" : "1GB"));
    }

    static Result of(long seed, Seams seams) {
        return new NotificationRun(seed, seams).run();
    }

    private Result run() {
        Keyspace first = faulty.cluster.keyspace("n1", FaultyWorld.KEYSPACE).orElseThrow();
        List<Map.Entry<byte[], byte[]>> stable = IntStream.range(0, STABLE_KEYS)
                .mapToObj(i -> Map.entry(FaultyWorld.bytes("stable" + i), new byte[1]))
                .toList();
        faulty.await(first.putAll(stable, WriteOptions.quorum().withSloppy(false)))
                .orElseThrow()
                .forEach(KeyResult::orElseThrow);
        cursor = faulty.await(first.changes(FeedCursor.now())).orElseThrow().next();
        WATCHED.forEach(key -> watchers.add(new Watcher(key)));
        faulty.repeat(200, this::resubscribe);
        faulty.repeat(150, () -> untilQuiet(this::writeWatched));
        faulty.repeat(150, () -> untilQuiet(this::writeOnce));
        faulty.repeat(300, this::readFeed);
        Iteration iteration = new Iteration();
        faulty.repeat(400, () -> untilQuiet(iteration::step));
        faulty.runFaults();
        List<String> missing = List.of();
        for (int second = 0; second < MOST_SECONDS_TO_CATCH_UP && (second < 2 || !missing.isEmpty()); second++) {
            acceptLoss();
            faulty.world.runFor(Duration.ofSeconds(1));
            missing = missing();
        }
        faulty.violations.addAll(missing);
        return new Result(faulty.violations, notices, Collections.frequency(acknowledged.values(), gaps), iterations);
    }

    /** Where two owners lost the same records, atomic reads wait for an operator, and acknowledged writes may really be gone. */
    private void acceptLoss() {
        for (SimulatedAnnulus node : faulty.cluster.running()) {
            if (!node.node()
                    .storage()
                    .integrity()
                    .doubts()
                    .within(new KeyspaceRange(FaultyWorld.KEYSPACE, new Token(0, 0), new Token(-1, -1)))
                    .isEmpty()) {
                hasLostData = true;
                node.node().run(() -> node.repairs()
                        .ifPresent(repairs -> repairs.acceptLoss(Completion.of(
                                report -> {},
                                failure -> faulty.violations.add("accepting the loss failed with " + failure)))));
            }
        }
    }

    private CompletionStage<?> untilQuiet(Supplier<CompletionStage<?>> step) {
        return faulty.isQuiet() ? new CompletableFuture<>() : step.get();
    }

    private List<String> missing() {
        List<String> missing = new ArrayList<>();
        acknowledged.forEach((key, gapsBefore) -> {
            if (gapsBefore == gaps && !fed.contains(key)) {
                missing.add("the feed has neither " + key + " nor a gap");
            }
        });
        for (Watcher watcher : watchers) {
            Optional<Long> tag = faulty.await(
                            faulty.onAnyNode(keyspace -> keyspace.get(watcher.key, ReadOptions.atomic())))
                    .map(ReadResult::tag);
            if (tag.isEmpty() || !tag.equals(watcher.last.map(ReadResult::tag))) {
                missing.add("a watch on " + watcher.node + " has " + watcher.last + ", but the final tag is " + tag);
            }
        }
        return missing;
    }

    private CompletionStage<?> resubscribe() {
        watchers.forEach(Watcher::keepSubscribed);
        return CompletableFuture.completedFuture(watchers);
    }

    private CompletionStage<?> writeWatched() {
        byte[] key = FaultyWorld.bytes(WATCHED.get(faulty.random.nextInt(WATCHED.size())));
        return faulty.onAnyNode(keyspace -> faulty.random.nextInt(5) == 0
                ? keyspace.delete(key, OVERWRITING)
                : keyspace.put(key, key, OVERWRITING));
    }

    private CompletionStage<?> writeOnce() {
        String key = "once" + ++written;
        int gapsBefore = gaps;
        return faulty.onAnyNode(keyspace -> keyspace.put(
                        FaultyWorld.bytes(key),
                        new byte[1],
                        WriteOptions.defaults().withTimeoutMillis(800)))
                .thenRun(() -> acknowledged.put(key, gapsBefore));
    }

    private CompletionStage<?> readFeed() {
        FeedCursor from = cursor;
        return faulty.onAnyNode(keyspace -> keyspace.changes(FeedCursor.parse(from.toString())))
                .thenAccept(changes -> {
                    if (cursor == from) {
                        cursor = changes.next();
                        gaps += changes.gap().isPresent() ? 1 : 0;
                        changes.items().stream()
                                .filter(item -> hasLostData || item.result() instanceof ReadResult.Found)
                                .forEach(item -> fed.add(new String(item.key(), StandardCharsets.UTF_8)));
                    }
                });
    }

    /** Reads each page on any node, in two slices. */
    private final class Iteration {
        private final Deque<Cursor> open = new ArrayDeque<>();
        private final Set<String> seen = new HashSet<>();

        CompletionStage<?> step() {
            if (open.isEmpty()) {
                seen.clear();
                open.addAll(List.of(Cursor.slice(0, 2), Cursor.slice(1, 2).keysOnly()));
            }
            Cursor from = open.element();
            return faulty.onAnyNode(keyspace -> keyspace.iterate(
                            Cursor.parse(from.toString()),
                            ReadOptions.defaults().withTimeoutMillis(900)))
                    .thenAccept(page -> {
                        if (open.peek() == from) {
                            take(page);
                        }
                    });
        }

        private void take(Chunk<Item> page) {
            open.remove();
            page.next().ifPresent(open::push);
            page.items().stream()
                    .map(item -> new String(item.key(), StandardCharsets.UTF_8))
                    .filter(key -> !seen.add(key))
                    .forEach(key -> faulty.violations.add("an iteration returned " + key + " twice"));
            if (open.isEmpty()) {
                iterations++;
                IntStream.range(0, STABLE_KEYS)
                        .filter(i -> !seen.contains("stable" + i))
                        .forEach(i -> faulty.violations.add("an iteration missed stable" + i));
            }
        }
    }

    /** Subscribes again on any node when its own has stopped. */
    private final class Watcher {
        private final byte[] key;
        private String node = "n1";
        private Optional<Keyspace> handle = Optional.empty();
        private Optional<ReadResult> last = Optional.empty();
        private Optional<ReadResult.Found> lastFound = Optional.empty();

        Watcher(String key) {
            this.key = FaultyWorld.bytes(key);
        }

        void keepSubscribed() {
            if (handle.isEmpty() || !handle.equals(faulty.cluster.keyspace(node, FaultyWorld.KEYSPACE))) {
                node = faulty.anyName();
                handle = faulty.cluster.keyspace(node, FaultyWorld.KEYSPACE);
                handle.ifPresent(keyspace -> keyspace.watch(key, (same, now) -> take(keyspace, now)));
            }
        }

        private void take(Keyspace keyspace, ReadResult now) {
            notices++;
            if (!hasLostData && goesBack(keyspace.settings(), now)) {
                faulty.violations.add("a watch went back from " + last + " to " + now);
            }
            last = Optional.of(now);
            lastFound = now instanceof ReadResult.Found found ? Optional.of(found) : lastFound;
        }

        private boolean goesBack(KeyspaceSettings settings, ReadResult now) {
            if (settings.mode() == KeyspaceMode.CAUSAL) {
                byte[] context = now.context().toBytes();
                return last.filter(before -> !Arrays.equals(
                                context,
                                versioning.joinContexts(
                                        context, before.context().toBytes())))
                        .isPresent();
            }
            ToLongFunction<ReadResult.Found> order = found -> settings.linearizable()
                    ? Expected.versionOf(found)
                    : found.siblings().get(0).writtenMillis();
            return now instanceof ReadResult.Found found
                    && lastFound
                            .filter(before -> order.applyAsLong(found) < order.applyAsLong(before))
                            .isPresent();
        }
    }
}
