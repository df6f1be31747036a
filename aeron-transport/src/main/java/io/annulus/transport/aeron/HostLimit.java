package io.annulus.transport.aeron;

import io.annulus.api.admin.Problem;
import io.annulus.spi.runtime.TimeSource;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Remembers for a while that a limit of the host has kept a connection from opening. Any thread. */
final class HostLimit {

    /** Longer than the pause between two attempts to connect. */
    private static final long REMEMBERED_NANOS = TimeUnit.SECONDS.toNanos(15);

    private static final String NO_DESCRIPTOR =
            "A connection with a peer was refused because the process has too many open files, so its messages are dropped."
                    + " Set LimitNOFILE=65536 in the systemd unit or run ulimit -n 65536, and restart the node.";

    private record Hit(Problem problem, long nanos) {}

    private final TimeSource time;

    /** Replaced by whichever thread meets a limit. */
    private volatile Optional<Hit> last = Optional.empty();

    HostLimit(TimeSource time) {
        this.time = time;
    }

    void hit(String message) {
        last = Optional.of(new Hit(Problem.degraded(Problem.TRANSPORT, message), time.nanos()));
    }

    /** Java gives no error number, so this looks for the text of EMFILE. */
    void noteIfOutOfDescriptors(Throwable error) {
        if (Stream.iterate(error, Objects::nonNull, Throwable::getCause)
                .anyMatch(cause -> String.valueOf(cause.getMessage()).contains("Too many open files"))) {
            hit(NO_DESCRIPTOR);
        }
    }

    Optional<Problem> problem() {
        return last.filter(hit -> time.nanos() - hit.nanos() < REMEMBERED_NANOS).map(Hit::problem);
    }
}
