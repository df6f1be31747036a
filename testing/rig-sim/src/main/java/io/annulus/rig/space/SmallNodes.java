package io.annulus.rig.space;

import io.annulus.api.Annulus;
import java.io.IOException;
import java.util.concurrent.CompletionStage;

/** Three members, numbered from 0, whose disks are small and keep their size. Each call returns when it is done. */
public interface SmallNodes {
    int COUNT = 3;

    Annulus annulus(int node);

    /** About how much data fits on each disk. */
    int roomBytes();

    /** Throws a {@link java.util.concurrent.CompletionException} if the stage fails. */
    <T> T await(CompletionStage<T> stage);

    /** A monotonic time. */
    long millis();

    void pause(long millis) throws InterruptedException;

    void createSnapshot(int node, String name);

    void deleteSnapshot(int node, String name);

    /** Joins a fourth member. */
    void grow() throws IOException, InterruptedException;
}
