package io.annulus.replication.schema;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.replication.node.context.MaxTtl;
import io.annulus.spi.metadata.Generation;
import io.annulus.spi.ring.AgreedValues;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Frozen samples of the agreed value: one of format 9, four of format 10, and three of format 11. */
class DefinitionTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "causal 3 2 2  true 0;causal 3 2 2  false 0;0;tuning=0|unknown",
                "causal 3 2 2  false 0;causal 3 2 2  false 0;0;;|[]",
                "linearizable 3 2 2  false 0 60000;linearizable 3 2 2  false 0;0;;maxTtlMillis|[maxTtlMillis]",
                "causal 3 2 2  true 0;causal 3 2 2  false 0;0;tuning=0;feed,tuning|[feed, tuning]",
                "causal 3 2 2  false 0;causal 3 2 2  false 0;0;-|unknown",
                "causal 3 2 2  false 0;causal 3 2 2  false 0;0;;-;|unknown",
                "causal 3 2 2  false 0;causal 3 2 2  false 0;0;sloppy=false,tuning=0;-;sloppy=false|unknown",
                "linearizable 3 2 2  false 0 90000;linearizable 3 2 2  false 0 60000;0;;maxTtlMillis;-;7 1700000000000|[maxTtlMillis]"
            })
    void aStoredDefinitionIsReadAndWrittenAlike(String text, String tuned) {
        Definition definition = Definition.parse(text);

        assertEquals(tuned, definition.tuned().map(Object::toString).orElse("unknown"));
        assertEquals(Optional.of(text), definition.addTo(AgreedValues.NONE, "k").get("definition/k"));
    }

    /** A node that misses the second vote stays in this state. */
    @Test
    void betweenTheVotesOfARaiseWritesKeepToTheLowerLimitAndTheCutoffToTheHigher() {
        Definition raising = Definition.parse("""
                linearizable 3 2 2  false 0 60000;linearizable 3 2 2  false 0 60000;0;
                7
                linearizable 3 2 2  false 0 90000;linearizable 3 2 2  false 0 60000;0;;-;-;7 1700000000000""");

        assertTrue(raising.isRaising());
        assertEquals(60_000, raising.maxTtl(Generation.FIRST).millis());
        assertEquals(
                new MaxTtl(90_000, 1_700_000_000_000L, Optional.empty()),
                raising.maxTtl(Generation.FIRST).highest());
        assertEquals(
                new MaxTtl(90_000),
                raising.maxTtl(new Generation(8, 0, Generation.Cause.TRUNCATED)).highest());
    }
}
