package io.annulus.itests.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.version.Versioning;
import io.annulus.simulator.SimulatedNode;
import io.annulus.spi.consensus.AcceptorState;
import io.annulus.spi.consensus.KeyBallot;
import io.annulus.testkit.wiring.Seams;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Linearizable keyspaces on whole nodes. The system property {@code annulus.consensus.runs} sets the number of seeds. */
class ConsensusSeedsTest {
    private static final long FIRST = Long.getLong("annulus.seed", 1);
    private static final long RUNS = Long.getLong("annulus.consensus.runs", 100);

    @Test
    void everyHistoryIsLinearizableAndVersionsOnlyRise() {
        long completed = 0;
        long purged = 0;
        for (long seed = FIRST; seed < FIRST + RUNS; seed++) {
            ConsensusRun.Result result = ConsensusRun.of(seed, Seams.NONE);
            assertEquals(List.of(), result.violations(), "seed " + seed);
            completed += result.completed();
            purged += result.purged();
        }
        assertTrue(completed > 100 * RUNS && purged > 0, completed + " operations, " + purged + " tombstones purged");
    }

    @Test
    void theCheckerFindsAcceptorsThatForgetTheirPromises() {
        Seams forgetful = new Seams() {
            @Override
            public Versioning versioning(SimulatedNode node, Versioning real) {
                return new ForwardingVersioning(real) {
                    @Override
                    public AcceptorState decode(byte[] record) {
                        AcceptorState state = super.decode(record);
                        return state.accepted().equals(KeyBallot.NONE)
                                ? state
                                : new AcceptorState(state.accepted(), state.accepted(), state.value());
                    }
                };
            }
        };

        assertTrue(LongStream.range(FIRST, FIRST + 300)
                .anyMatch(seed -> ConsensusRun.of(seed, forgetful).violations().stream()
                        .anyMatch(text -> text.startsWith("not linearizable"))));
    }
}
