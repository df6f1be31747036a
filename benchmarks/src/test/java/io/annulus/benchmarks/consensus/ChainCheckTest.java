package io.annulus.benchmarks.consensus;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ChainCheckTest {
    private static final List<Call> FIRST =
            List.of(new Call(1, "invoke", "a", "1/a", ""), new Call(2, "ok", "a", "1/a", "1/a"));

    @Test
    void anUnknownWriteMayTakeEffect() {
        assertEquals(
                List.of(),
                violations(
                        new Call(3, "invoke", "b", "2/b", "1/a"),
                        new Call(4, "info", "b", "2/b", Call.NOTHING),
                        new Call(5, "invoke", "c", "", Call.NOTHING),
                        new Call(6, "ok", "c", "", "2/b")));
    }

    @Test
    void aFailedWriteMayNot() {
        assertEquals(
                List.of("a failed write took effect"),
                violations(
                        new Call(3, "invoke", "b", "2/b", "1/a"),
                        new Call(4, "fail", "b", "2/b", Call.NOTHING),
                        new Call(5, "invoke", "c", "", Call.NOTHING),
                        new Call(6, "ok", "c", "", "2/b")));
    }

    @Test
    void twoWinnersAndStaleReadsAreFound() {
        assertEquals(
                List.of("a value was lost", "an old value was used"),
                violations(new Call(3, "invoke", "b", "1/b", ""), new Call(4, "ok", "b", "1/b", "1/b")));
        assertEquals(
                List.of("an old value was used"),
                violations(new Call(3, "invoke", "b", "", Call.NOTHING), new Call(4, "ok", "b", "", "")));
    }

    private static List<String> violations(Call... more) {
        return new ChainCheck(Stream.concat(FIRST.stream(), Stream.of(more)).toList())
                .violations().stream()
                        .map(text -> text.substring(0, text.indexOf(':')))
                        .toList();
    }
}
