package io.annulus.transport.aeron;

import io.aeron.ErrorCode;
import io.aeron.exceptions.RegistrationException;
import io.aeron.exceptions.StorageSpaceException;
import io.aeron.logbuffer.LogBufferDescriptor;
import io.annulus.transport.TrafficClass;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;

/**
 * The room that Aeron's mapped files need. A store into a sparse mapped file on a full file system kills the thread, so every
 * file is allocated in full when it is created, and a lack of room refuses the start or one stream.
 */
final class FileSpace {

    /** The driver's error log, command buffers and loss report. */
    private static final long FIXED_BYTES = 8 << 20;

    /** 32 counters of 128 bytes: two for the socket, six for each outgoing stream and four for each incoming one. */
    private static final int COUNTER_BYTES_PER_PEER = 4 << 10;

    private static final int PAGE_BYTES = 4 << 10;
    private static final String ADVICE =
            "free some space there, or set directory in annulus.transport (embedded: java.io.tmpdir) to"
                    + " a location with enough space";

    private FileSpace() {}

    static int counterBytes(int expectedPeers) {
        return expectedPeers * COUNTER_BYTES_PER_PEER;
    }

    /** The driver's own files. The label of a counter is four times as long as the counter. */
    static long driverBytes(int expectedPeers) {
        return FIXED_BYTES + 5L * counterBytes(expectedPeers);
    }

    /** The files of one peer with which messages of all classes are exchanged, both nodes having that term length. */
    static long peerBytes(int termBytes) {
        return Arrays.stream(TrafficClass.values())
                .mapToLong(
                        traffic -> 2 * LogBufferDescriptor.computeLogLength(traffic.termBytes(termBytes), PAGE_BYTES))
                .sum();
    }

    /** Refuses a directory without room for the driver. */
    static void require(Path parent, long usableBytes, int termBytes, int expectedPeers) throws IOException {
        long needed = driverBytes(expectedPeers);
        if (usableBytes < needed) {
            throw new IOException(
                    "cannot create the shared memory files in " + parent + ": " + usableBytes + " bytes are free, but "
                            + needed + " are needed, plus " + peerBytes(termBytes) + " for each peer; " + ADVICE);
        }
    }

    /** Allocates a file that Aeron has created sparse and not yet written to. */
    static void allocate(Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            ByteBuffer zeros = ByteBuffer.allocate((int) channel.size());
            while (zeros.hasRemaining()) {
                channel.write(zeros);
            }
        }
    }

    /** Whether an error says that there was no room for the files of a stream. */
    static boolean isLack(Throwable error) {
        return error instanceof StorageSpaceException
                || error instanceof RegistrationException refused && refused.errorCode() == ErrorCode.STORAGE_SPACE
                || error.getCause() != null && isLack(error.getCause());
    }

    /** What the operator is told about it. */
    static String explain(Path parent, int termBytes) {
        return "A connection with a peer was refused because " + parent
                + " has no space for its shared memory. Each peer needs " + peerBytes(termBytes)
                + " bytes, more if its term.length.bytes is larger. Its messages are dropped until there is"
                + " space; " + ADVICE + ".";
    }
}
