package io.annulus.support.limit;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.annulus.internal.hash.Hashing;
import java.time.Duration;
import java.util.HexFormat;
import java.util.function.LongSupplier;

/**
 * Blocks an address for a minute after ten different wrong logins without a minute's pause. A client that repeats an outdated password makes only
 * one guess. Credentials that were recently admitted from an address are exempt there, so that its other clients cannot lock them out. A blocked
 * client could go on guessing those, so many different attempts suspend the exemptions too. Any thread; logins that run when the limit is reached finish.
 */
public final class FailedLogins {
    public static final Duration PAUSE = Duration.ofMinutes(1);

    private static final int MAX_FAILURES = 10;
    private static final int MAX_GUESSES = 100;
    private static final int MAX_ENTRIES = 4096;
    private static final Duration EXEMPTION = Duration.ofHours(1);

    private final RecentCounts<String> admitted;
    private final Guesses failed;
    private final Guesses blocked;

    /** Counts the different logins of each address. */
    private record Guesses(RecentCounts<String> logins, RecentCounts<String> byAddress) {
        Guesses(LongSupplier nanos) {
            this(new RecentCounts<>(MAX_ENTRIES, PAUSE, nanos), new RecentCounts<>(MAX_ENTRIES, PAUSE, nanos));
        }

        void add(String address, String login) {
            if (logins.of(login) == 0) {
                byAddress.add(address);
            }
            logins.add(login);
        }
    }

    public FailedLogins(LongSupplier nanos) {
        admitted = new RecentCounts<>(MAX_ENTRIES, EXEMPTION, nanos);
        failed = new Guesses(nanos);
        blocked = new Guesses(nanos);
    }

    /** Whether the credentials may be checked. A refusal counts as a guess. */
    public boolean allows(String address, String credentials) {
        if (blocked.byAddress().of(address) >= MAX_GUESSES) {
            return false;
        }
        String login = digest(address, credentials);
        if (admitted.of(login) > 0 || failed.byAddress().of(address) < MAX_FAILURES) {
            return true;
        }
        blocked.add(address, login);
        return false;
    }

    public void succeeded(String address, String credentials) {
        admitted.add(digest(address, credentials));
    }

    public void failed(String address, String credentials) {
        failed.add(address, digest(address, credentials));
    }

    /** The message for a blocked client. */
    public static String refusal(String address) {
        return "Too many logins from " + address + " have failed. Retry in a minute.";
    }

    /** Keeps passwords out of the tables, and their entries small. */
    private static String digest(String address, String credentials) {
        return HexFormat.of().formatHex(Hashing.sha256().digest((address + " " + credentials).getBytes(UTF_8)));
    }
}
