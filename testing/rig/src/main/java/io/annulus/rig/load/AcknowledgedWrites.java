package io.annulus.rig.load;

import io.annulus.embedded.AnnulusNode;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Function;
import java.util.stream.IntStream;

/** The writes that a load got acknowledged, each with the read that shows whether it is kept. It holds one entry a write. Any thread. */
public final class AcknowledgedWrites {

    private static final int READS_AT_ONCE = 32;

    private final Queue<Write> writes = new ConcurrentLinkedQueue<>();

    /** @param millis the wall time of the acknowledgement */
    public record Write(String kind, int key, long millis, Function<AnnulusNode, CompletionStage<Boolean>> isKept) {}

    public void add(String kind, int key, Function<AnnulusNode, CompletionStage<Boolean>> isKept) {
        writes.add(new Write(kind, key, System.currentTimeMillis(), isKept));
    }

    public List<Write> all() {
        return List.copyOf(writes);
    }

    /** Reads the writes back, and returns those that are not kept. Throws if a read fails. */
    public static List<Write> lacking(List<Write> owed, AnnulusNode reader) {
        boolean[] kept = new boolean[owed.size()];
        LoadDriver.runOrThrow(
                kept.length,
                READS_AT_ONCE,
                i -> owed.get(i).isKept().apply(reader).thenAccept(is -> kept[i] = is));
        return IntStream.range(0, kept.length)
                .filter(i -> !kept[i])
                .mapToObj(owed::get)
                .toList();
    }
}
