package io.annulus.itests.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.EnumSet;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Owners drop dead keys by themselves, in every order of events of one key. */
class DeadKeysModelTest {

    @Test
    void theLastWriteAlwaysWins() {
        DeadTimestampModel model = new DeadTimestampModel(EnumSet.allOf(DeadTimestampModel.Rule.class));

        assertEquals(List.of(), new Explorer<>(model::next, model::isBad).explore(model.firsts()));
        Predicate<DeadTimestampModel.State> isDropped =
                state -> state.acknowledged().size() == 2
                        && state.owners().stream().allMatch(DeadTimestampModel.Version.NONE::equals);
        assertFalse(
                new Explorer<>(model::next, isDropped).explore(model.firsts()).isEmpty(), "the key never goes");
    }

    @ParameterizedTest
    @EnumSource
    void lastWriteWinsNeedsEachRule(DeadTimestampModel.Rule left) {
        DeadTimestampModel model = new DeadTimestampModel(EnumSet.complementOf(EnumSet.of(left)));

        assertFalse(new Explorer<>(model::next, model::isBad)
                .explore(model.firsts())
                .isEmpty());
    }

    @Test
    void noDecisionIsUndone() {
        DeadBallotModel model = new DeadBallotModel(EnumSet.allOf(DeadBallotModel.Rule.class));

        assertEquals(List.of(), new Explorer<>(model::next, model::isBad).explore(model.firsts()));
        Predicate<DeadBallotModel.State> isDropped =
                state -> state.decided() == 2 && state.owners().stream().allMatch(owner -> owner.promised() == 0);
        assertFalse(
                new Explorer<>(model::next, isDropped).explore(model.firsts()).isEmpty(), "the key never goes");
    }

    @ParameterizedTest
    @EnumSource
    void consensusNeedsEachRule(DeadBallotModel.Rule left) {
        DeadBallotModel model = new DeadBallotModel(EnumSet.complementOf(EnumSet.of(left)));

        assertFalse(new Explorer<>(model::next, model::isBad)
                .explore(model.firsts())
                .isEmpty());
    }
}
