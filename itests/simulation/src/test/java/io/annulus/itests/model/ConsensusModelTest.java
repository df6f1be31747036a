package io.annulus.itests.model;

import static io.annulus.itests.model.ConsensusModel.Operation.DELETE;
import static io.annulus.itests.model.ConsensusModel.Operation.PUT;
import static io.annulus.itests.model.ConsensusModel.Operation.READ;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.itests.model.ConsensusModel.Bug;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Two operations across a topology change, and three without one. Later operations have higher ballots. */
class ConsensusModelTest {
    @Test
    @Tag("thorough")
    void everyInterleavingIsLinearizable() {
        models(Bug.NONE).forEach(model -> {
            assertEquals(Optional.empty(), model.violation());
            assertTrue(model.states() > 10_000, model.states() + " states");
        });
    }

    @ParameterizedTest
    @EnumSource(value = Bug.class, mode = EnumSource.Mode.EXCLUDE, names = "NONE")
    @Tag("thorough")
    void eachRuleIsNeeded(Bug bug) {
        assertTrue(models(bug).anyMatch(model -> model.violation().isPresent()));
    }

    private static Stream<ConsensusModel> models(Bug bug) {
        return Stream.of(
                        List.of(PUT, DELETE),
                        List.of(DELETE, PUT),
                        List.of(DELETE, READ),
                        List.of(READ, PUT),
                        List.of(PUT, READ, READ),
                        List.of(PUT, DELETE, READ),
                        List.of(DELETE, READ, PUT))
                .map(operations -> new ConsensusModel(operations, operations.size() == 2, bug));
    }
}
