package io.annulus.repair.backup.disk;

import io.annulus.api.Keyspace;
import io.annulus.api.runtime.TimeSource;
import io.annulus.api.transfer.Import;
import io.annulus.api.transfer.Progress;
import io.annulus.repair.backup.RestoreMark;
import io.annulus.spi.health.Blocking;
import io.annulus.spi.ring.AgreedValues;
import io.annulus.spi.ring.Definitions;
import io.annulus.spi.ring.Generation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Restores a verified backup, or continues its restore. The ring holds the progress, so the backup may be read-only. Used by the thread that creates it. */
final class RestoreRun {
    private static final long SAVE_NANOS = 60_000_000_000L;

    private final BlockingNode node;
    private final Path folder;
    private final Manifest manifest;
    private final Progress progress;
    private final SliceThreads threads;
    private final Map<String, RestoreMark> marks = new TreeMap<>();

    RestoreRun(BlockingNode node, Path folder, Manifest manifest, Progress progress, Runnable step) {
        this.node = node;
        this.folder = folder;
        this.manifest = manifest;
        this.progress = progress;
        threads = new SliceThreads(node.parts().config().parallelSlices(), progress, step);
    }

    void run() throws IOException, InterruptedException {
        // An empty vote, because this node's ring may be outdated.
        AgreedValues before = node.vote(agreed -> agreed);
        Map<Boolean, List<Manifest.Part>> byExistence = manifest.parts().stream()
                .collect(Collectors.partitioningBy(part ->
                        before.get(Definitions.KEYSPACE + part.keyspace()).isPresent()
                                && !Generation.of(before, part.keyspace()).isDropped()));
        for (Manifest.Part part : byExistence.get(true)) {
            admit(part, RestoreMark.of(before, part.keyspace()));
        }
        for (Manifest.Part part : byExistence.get(false)) {
            Blocking.await(node.parts().annulus().createKeyspace(part.keyspace(), part.settings()));
            progress.note("Created keyspace '" + part.keyspace() + "'.");
            admit(part, Optional.empty());
        }
        node.vote(agreed -> {
            require(RestoreMark.allOf(agreed).equals(RestoreMark.allOf(before)));
            AgreedValues marked = agreed;
            for (String keyspace : marks.keySet()) {
                marked = marks.get(keyspace).addTo(marked, keyspace);
            }
            return marked;
        });
        for (Manifest.Part part : manifest.parts()) {
            write(part);
        }
        node.vote(agreed -> {
            marks.forEach((keyspace, mark) -> requireMark(agreed, keyspace, mark));
            return RestoreMark.without(agreed, marks.keySet());
        });
    }

    private void admit(Manifest.Part part, Optional<RestoreMark> earlier) throws InterruptedException {
        String name = part.keyspace();
        long generation = node.generation(name).epoch();
        long nowMillis = node.onLoop(
                done -> done.onResult(node.parts().runtime().clock().confirmed().estimateMillis()));
        RestoreTarget target = new RestoreTarget(
                part, node.keyspace(name, threads.part(0)), node.parts().versioning(), threads.part(0));
        Map<String, String> differing = target.checkSettings();
        if (earlier.isPresent()) {
            target.checkContinuation(earlier.get(), manifest.claim().name(), nowMillis);
            progress.note("Continuing keyspace '" + name + "' after "
                    + earlier.get().slices() + " of " + part.slices().size() + " slices.");
        } else {
            target.checkEmpty();
        }
        if (!differing.isEmpty()) {
            progress.note("Keyspace '" + name + "' keeps its settings. Those of the backup differ: " + differing + ".");
        }
        marks.put(name, earlier.orElse(new RestoreMark(manifest.claim().name(), generation, nowMillis, 0)));
    }

    private void write(Manifest.Part part) throws IOException, InterruptedException {
        Keyspace keyspace = node.keyspace(part.keyspace(), threads.part(0));
        RestoreMark mark = marks.get(part.keyspace());
        List<Slice> slices = part.slices();
        double bytes = manifest.summary().bytes();
        slices.subList(0, mark.slices())
                .forEach(slice -> threads.part(slice.bytes() / bytes).at(slice.keys(), 1));
        TimeSource time = node.parts().runtime().time();
        long savedNanos = time.nanos();
        int width = node.parts().config().parallelSlices();
        for (int from = mark.slices(); from < slices.size(); from += width) {
            int to = Math.min(slices.size(), from + width);
            requireMark(AgreedValues.of(node.parts().rings().state()), part.keyspace(), mark);
            threads.run(
                    from,
                    to,
                    index -> slices.get(index).bytes() / bytes,
                    (index, own) ->
                            merge(keyspace, folder.resolve(slices.get(index).file()), mark, own));
            if (to == slices.size() || time.nanos() - savedNanos > SAVE_NANOS) {
                node.vote(agreed -> {
                    requireMark(agreed, part.keyspace(), mark);
                    return mark.withSlices(to).addTo(agreed, part.keyspace());
                });
                savedNanos = time.nanos();
            }
        }
    }

    private static void merge(Keyspace keyspace, Path file, RestoreMark mark, Progress progress)
            throws IOException, InterruptedException {
        try {
            Import.merge(keyspace, file, mark.emptyMillis(), progress);
        } catch (IOException e) {
            throw new IOException(
                    "The restore stopped at " + file + ". " + BackupDirectory.reason(e) + " Then run it again.", e);
        }
    }

    private static void requireMark(AgreedValues agreed, String keyspace, RestoreMark mark) {
        require(RestoreMark.of(agreed, keyspace)
                .map(now -> now.withSlices(mark.slices()))
                .equals(Optional.of(mark)));
    }

    private static void require(boolean isUndisturbed) {
        if (!isUndisturbed) {
            throw new IllegalStateException(
                    "The restore stopped, because a keyspace was truncated or another command changed the restore. See kv:backup status.");
        }
    }
}
