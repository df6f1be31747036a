package io.annulus.itests.resp;

import static java.util.concurrent.CompletableFuture.failedFuture;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.OutcomeUnknownException;
import io.annulus.api.Receipt;
import io.annulus.api.UnavailableException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** A client that retries as go-redis does gets through a fault, and applies nothing twice. */
class RetriesTest extends OnOneNode {
    /** The errors of {@code shouldRetry} in go-redis 9.24. */
    private static final String RETRIED =
            "-(ERR max number of clients|(LOADING|READONLY|CLUSTERDOWN|TRYAGAIN|MASTERDOWN|NOREPLICAS) ).*";

    private static final Map<String, String> UNORDERED = Map.of("ordered.pipelines", "false");

    @Test
    void aCommandThatWasNotAppliedIsRetried() throws IOException {
        for (Map<String, String> settings : List.of(Map.<String, String>of(), UNORDERED)) {
            assertEquals(List.of(":1"), retrying(failingOnce(settings), "INCR alone"));
            assertEquals(List.of("1", "1"), retrying(failingOnce(settings), "GET alone", "GET alone"));
            assertEquals(List.of("[alone]"), retrying(failingOnce(settings), "KEYS alone"));
            assertEquals(List.of(":1"), retrying(failingOnce(settings), "DEL alone"));
        }
    }

    @Test
    void anOrderedPipelineIsRetriedFromItsFailedWrite() throws IOException {
        assertEquals(List.of(":1", ":1"), retrying(failingOnce(Map.of()), "INCR first", "INCR second"));
    }

    @Test
    void aPipelineIsNotRetriedIfALaterWriteWasApplied() throws IOException {
        List<String> once = List.of("-NOTAPPLIED down", ":1");
        assertEquals(once, retrying(failingOnce(Map.of()), "GET a", "INCR behindRead"));
        assertEquals(once, retrying(failingOnce(Map.of()), "KEYS a", "INCR behindScan"));
        assertEquals(once, retrying(failingOnce(UNORDERED), "INCR a", "INCR besideWrite"));
    }

    /** The rest may be on its way, and would run before the retry of the whole. */
    @Test
    void aPipelineThatFillsAPacketIsNotRetried() throws IOException {
        for (String first : List.of("GET long", "INCR long")) {
            List<String> commands = new ArrayList<>(Collections.nCopies(40, "GET long"));
            commands.set(0, first);

            assertEquals(
                    "-NOTAPPLIED down", failingOnce(Map.of()).pipeline(commands).get(0));
        }
        assertEquals(List.of("+OK"), retrying(failingOnce(Map.of()), "SET large " + "x".repeat(2_000)));
    }

    @Test
    void anUnknownOutcomeIsNotRetried() throws IOException {
        RawClient client = intercepted((method, real) ->
                real.get().thenCompose(applied -> failedFuture(new OutcomeUnknownException("lost", Receipt.none(2)))));
        assertEquals(List.of("-UNKNOWN lost"), retrying(client, "INCR unknown"));
        assertTrue(retrying(client, "DEL x y").get(0).startsWith("-UNKNOWN Some"));
        connect(serve(Map.of())).expect("GET unknown -> 1");
    }

    private RawClient failingOnce(Map<String, String> settings) throws IOException {
        AtomicBoolean hasFailed = new AtomicBoolean();
        return intercepted(
                settings,
                (method, real) -> hasFailed.getAndSet(true)
                        ? real.get()
                        : failedFuture(new UnavailableException("down", Receipt.none(2))));
    }

    /** go-redis sends the whole pipeline again if it retries the first reply. */
    private static List<String> retrying(RawClient client, String... pipeline) throws IOException {
        List<String> replies = client.pipeline(List.of(pipeline));
        return replies.get(0).matches(RETRIED) ? client.pipeline(List.of(pipeline)) : replies;
    }
}
