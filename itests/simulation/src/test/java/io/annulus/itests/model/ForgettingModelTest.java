package io.annulus.itests.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.itests.model.ForgettingModel.Rule;
import java.util.EnumSet;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Deletes are forgotten, and nothing comes back: in every order of events of one key. */
@Tag("slow")
class ForgettingModelTest {

    @Test
    void noOrderOfEventsBringsADeletedValueBack() {
        ForgettingModel model = new ForgettingModel(EnumSet.allOf(Rule.class));
        Explorer<DeletedKey> explorer = new Explorer<>(model::next, model::isBad);

        List<DeletedKey> way = explorer.explore(model.firsts());

        assertEquals(
                List.of(),
                way,
                () -> String.join("\n", way.stream().map(DeletedKey::toString).toList()));
        assertTrue(explorer.states() > 1_000, explorer.states() + " states are not all");
    }

    @ParameterizedTest
    @EnumSource
    void withoutOneOfTheRulesSomeOrderDoes(Rule left) {
        ForgettingModel model = new ForgettingModel(EnumSet.complementOf(EnumSet.of(left)));

        List<DeletedKey> way = new Explorer<>(model::next, model::isBad).explore(model.firsts());

        assertFalse(way.isEmpty(), "nothing goes wrong without " + left);
    }

    @Test
    void noClockMakesADeletedValueLookYoung() {
        AgeModel model = new AgeModel(EnumSet.allOf(AgeModel.Rule.class));

        assertEquals(List.of(), new Explorer<>(model::next, model::isBad).explore(model.firsts()));
    }

    @ParameterizedTest
    @EnumSource
    void withoutOneOfTheRulesOfAgeSomeClockDoes(AgeModel.Rule left) {
        AgeModel model = new AgeModel(EnumSet.complementOf(EnumSet.of(left)));

        assertFalse(new Explorer<>(model::next, model::isBad)
                .explore(model.firsts())
                .isEmpty());
    }
}
