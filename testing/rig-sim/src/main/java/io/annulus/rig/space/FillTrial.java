package io.annulus.rig.space;

import io.annulus.api.AnnulusException;
import io.annulus.api.admin.Problem;
import io.annulus.rig.space.FillCell.Way;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Fills three nodes until all of them refuse writes, frees the space in one way, and checks that writes resume within a minute, that no
 * other key is lost, and that no refused write appears. A violation is an {@link AssertionError}. Used once.
 */
public final class FillTrial {
    private static final long LIMIT_MILLIS = 60_000;
    private static final long FILL_LIMIT_MILLIS = 300_000;
    private static final long PAUSE_MILLIS = 250;

    /** The disks count as full after so many refused batches in a row, because the engine first frees what it can. */
    private static final int REFUSED_BATCHES = 12;

    private final SmallNodes nodes;
    private final FillCell cell;
    private final long ttlMillis;
    private final FillData filler;
    private final FillData other;
    private long lastStoredMillis;

    /** @param ttlMillis for {@link Way#EXPIRY}; longer than it takes to fill the disks */
    public FillTrial(SmallNodes nodes, FillCell cell, int valueBytes, long ttlMillis) {
        this.nodes = nodes;
        this.cell = cell;
        this.ttlMillis = cell.expires() ? ttlMillis : 0;
        filler = new FillData(nodes, cell, cell.toString(), valueBytes, cell.way() == Way.MAX_TTL ? ttlMillis : 0);
        other = new FillData(nodes, cell, cell + "-other", valueBytes, 0);
    }

    /** Returns the milliseconds from the death of the data until writes worked again. Drops its keyspaces at the end. */
    public long run() throws IOException, InterruptedException {
        store(other, 1);
        if (cell.way() == Way.SNAPSHOT) {
            store(filler, nodes.roomBytes() / 3);
            members().forEach(node -> nodes.createSnapshot(node, "old"));
            filler.truncate();
        }
        fill();
        other.verify();
        free();
        long deadMillis = nodes.millis();
        store(other, nodes.roomBytes() / 16);
        long tookMillis = nodes.millis() - deadMillis;
        other.verify();
        filler.verify();
        other.drop();
        if (cell.way() != Way.DROP) {
            filler.drop();
        }
        return tookMillis;
    }

    private void fill() throws InterruptedException {
        long start = nodes.millis();
        for (int refused = 0; refused < REFUSED_BATCHES; ) {
            List<AnnulusException> failures = filler.write(ttlMillis);
            if (failures.stream().filter(FillTrial::isRefusal).count() == filler.batch()) {
                refused++;
                nodes.pause(PAUSE_MILLIS);
            } else {
                refused = 0;
                lastStoredMillis = nodes.millis();
            }
            requireWithin(start, FILL_LIMIT_MILLIS, "The nodes do not refuse all writes", failures);
        }
    }

    private static boolean isRefusal(AnnulusException failure) {
        return failure.effect() == AnnulusException.Effect.NOT_APPLIED
                && failure.getMessage().matches(".*On node \\S+, the disk of .*");
    }

    private void free() throws IOException, InterruptedException {
        switch (cell.way()) {
            case DELETE -> filler.deleteMost();
            case EXPIRY, MAX_TTL -> {
                nodes.pause(Math.max(0, lastStoredMillis + ttlMillis - nodes.millis()));
                filler.expectNone();
            }
            case TRUNCATE -> filler.truncate();
            case DROP -> filler.drop();
            case SNAPSHOT -> members().forEach(node -> nodes.deleteSnapshot(node, "old"));
            case JOIN -> nodes.grow();
        }
    }

    /** Waits until no disk is full, which a quorum alone would not show, and adds so many bytes. */
    private void store(FillData data, long bytes) throws InterruptedException {
        long start = nodes.millis();
        for (long goal = data.liveBytes() + bytes; data.liveBytes() < goal; ) {
            boolean isFull = problems().stream().anyMatch(text -> text.startsWith("The disk is full"));
            List<AnnulusException> failures = isFull ? List.of() : data.write(0);
            if (isFull || !failures.isEmpty()) {
                nodes.pause(PAUSE_MILLIS);
            }
            requireWithin(start, LIMIT_MILLIS, "Writes do not work", failures);
        }
    }

    private void requireWithin(long startMillis, long limitMillis, String what, List<AnnulusException> failures) {
        if (nodes.millis() - startMillis > limitMillis) {
            throw new AssertionError(cell + ": " + what + " after " + limitMillis + " ms: "
                    + failures.stream().limit(SmallNodes.COUNT).toList() + " " + problems());
        }
    }

    private List<String> problems() {
        return members()
                .mapToObj(nodes::annulus)
                .flatMap(annulus -> annulus.diagnose().stream())
                .map(Problem::message)
                .toList();
    }

    private static IntStream members() {
        return IntStream.range(0, SmallNodes.COUNT);
    }
}
