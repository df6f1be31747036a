package io.annulus.storage.log;

import io.annulus.storage.file.Directory;
import java.io.IOException;

/** How the files of a segment are written. */
public interface SegmentType {

    /** Largest batch in bytes that a segment takes. */
    int maxBatchBytes();

    /** Ends the names of files that hold batches. */
    String suffix();

    /** The length of the start of a file, in which its first frame begins and which never holds stale bytes. */
    int clearedBytes();

    /** Begins a segment in an empty folder, or in one that {@link LogSegment#clear} prepared. */
    LogSegment begin(Directory folder) throws IOException;
}
