package io.annulus.replication.consensus.cas;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProposerStateTest {
    @ParameterizedTest
    @CsvSource({
        "NEW, CHOOSING STOPPED",
        "CHOOSING, READING PREPARING CALLING PAUSED PARKED STOPPED",
        "READING, CHOOSING PREPARING PAUSED STOPPED",
        "PREPARING, CALLING PAUSED STOPPED",
        "CALLING, PROPOSING PAUSED STOPPED",
        "PROPOSING, CHOOSING PAUSED STOPPED",
        "PAUSED, CHOOSING STOPPED",
        "PARKED, CHOOSING STOPPED",
        "STOPPED, STOPPED"
    })
    void noPhaseOfARoundCanBeSkipped(Proposer.State from, String allowed) {
        assertEquals(
                List.of(allowed.split(" ")),
                Stream.of(Proposer.State.values())
                        .filter(from::mayBecome)
                        .map(Proposer.State::name)
                        .toList());
    }
}
