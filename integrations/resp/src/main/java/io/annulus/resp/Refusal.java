package io.annulus.resp;

import io.annulus.api.AnnulusException;
import io.annulus.api.LimitExceededException;
import io.annulus.api.WrongTypeException;
import io.annulus.spi.resp.Reply;
import io.annulus.spi.text.EscapedLog;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An error reply. Its message starts with the error code. {@code ERR} is for what Redis would reject too, because phpredis returns false for that
 * code, which looks like a result. What only Annulus rejects is {@code REFUSED}.
 */
final class Refusal extends RuntimeException {
    private static final long serialVersionUID = 1L;
    private static final Logger LOG = EscapedLog.of(Logger.class, LoggerFactory.getLogger(Refusal.class));
    private static final String REFUSED = "REFUSED ";
    private static final String TRY_AGAIN = "TRYAGAIN ";

    /** The name for the doctor's list, or empty for that of the running command. */
    private final String subject;

    Refusal(String message) {
        this(message, "");
    }

    Refusal(String message, String subject) {
        super(message, null, false, false);
        this.subject = subject;
    }

    static Refusal syntax() {
        return new Refusal("ERR syntax error");
    }

    /** Nothing was applied, and a retry will fail too. */
    static Refusal refused(String reason) {
        return new Refusal(REFUSED + reason);
    }

    /** Nothing was applied, and nothing will be. go-redis retries this code without asking the application. */
    static Refusal tryAgain(String reason) {
        return new Refusal(TRY_AGAIN + reason);
    }

    /** The same reply, but with a code that no client retries in place of {@code TRYAGAIN}. */
    static Reply withoutRetry(Reply reply) {
        return reply instanceof Reply.Line line
                        && line.type() == '-'
                        && line.text().startsWith(TRY_AGAIN)
                ? Reply.error("NOTAPPLIED " + line.text().substring(TRY_AGAIN.length()))
                : reply;
    }

    static Refusal unsupported(String name, String reason) {
        return new Refusal(REFUSED + name + " is not supported: " + reason + ".", name);
    }

    /** The reply for any failure of a command. */
    static Refusal of(Throwable thrown) {
        return expected(thrown).orElseGet(() -> {
            LOG.error("A Redis command failed unexpectedly.", causeOf(thrown));
            return new Refusal(
                    "UNKNOWN The command failed unexpectedly and may have been applied. See the node's log.");
        });
    }

    /** The reply for a refusal or an error of the store. */
    static Optional<Refusal> expected(Throwable thrown) {
        Throwable failure = causeOf(thrown);
        if (failure instanceof Refusal refusal) {
            return Optional.of(refusal);
        }
        if (failure instanceof LimitExceededException || failure instanceof WrongTypeException) {
            return Optional.of(refused(failure.getMessage()));
        }
        if (failure instanceof AnnulusException known) {
            return Optional.of(
                    known.effect() == AnnulusException.Effect.NOT_APPLIED
                            ? tryAgain(known.getMessage())
                            : new Refusal("UNKNOWN " + known.getMessage()));
        }
        return Optional.empty();
    }

    static Throwable causeOf(Throwable failure) {
        return failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
    }

    /** The message without its code. */
    String reason() {
        return getMessage().substring(getMessage().indexOf(' ') + 1);
    }

    /** Whether the cluster failed to run a valid command. */
    boolean isFault() {
        return getMessage().startsWith(TRY_AGAIN) || getMessage().startsWith("UNKNOWN ");
    }

    boolean isRefused() {
        return getMessage().startsWith(REFUSED);
    }

    /** The name under which the doctor lists it, if it does. */
    Optional<String> listedAs(String command) {
        return subject.isEmpty() ? Optional.of(command).filter(any -> isRefused()) : Optional.of(subject);
    }

    /** This as the result of one command in a transaction or script. What Redis would have run is thrown, and so ends the whole. */
    Reply asResult() {
        if (isRefused()) {
            throw this;
        }
        return Reply.error(getMessage());
    }
}
