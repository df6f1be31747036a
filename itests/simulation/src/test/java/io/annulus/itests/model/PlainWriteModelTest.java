package io.annulus.itests.model;

import static io.annulus.itests.model.PlainCall.STAND_IN;
import static io.annulus.itests.model.PlainCall.delete;
import static io.annulus.itests.model.PlainCall.get;
import static io.annulus.itests.model.PlainCall.put;
import static io.annulus.itests.model.PlainCall.update;
import static io.annulus.itests.model.PlainPromise.NO_DELETED_VALUE_RETURNS;
import static io.annulus.itests.model.PlainPromise.ONE_REGISTER;
import static io.annulus.itests.model.PlainPromise.PUTS_LEAVE_ONE_VALUE;
import static io.annulus.itests.model.PlainPromise.UPDATES_APPLY_ONCE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.annulus.itests.model.PlainWriteModel.Variant;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Plain writes, updates and gets keep their promises in every order of events of one key, and each faulty variant breaks one. */
@Tag("slow")
class PlainWriteModelTest {

    /** A write id's time that is after both clocks, and one between them. */
    private static final long LATEST = 30;

    private static final long BETWEEN = 15;

    static Stream<List<PlainCall>> connected() {
        PlainCall named = put("a", 0).withId(LATEST);
        return Stream.of(
                List.of(put("a", 0), put("b", 1), delete(2)),
                List.of(put("a", 0), put("b", 0), put("c", 1)),
                List.of(put("a", 0), put("b", 2), get()),
                List.of(put("a", 2), delete(1), get()),
                List.of(put("a", 0), put("b", 2), get(), get()),
                List.of(update("u"), update("v"), get()),
                List.of(update("u").inTurn(), update("v").inTurn(), put("a", 2), get()),
                List.of(update("u"), put("a", 2), get()),
                List.of(update("u").inTurn(), update("v"), put("a", 2)),
                List.of(update("u").inTurn(), update("v").inTurn(), delete(1)),
                List.of(update("u").inTurn(), put("a", 0), put("b", 1)),
                List.of(named, named.retriedThrough(2), put("b", 1)),
                List.of(named, named.retriedThrough(2), delete(1)),
                List.of(named, named.retriedThrough(2), update("u")));
    }

    @ParameterizedTest
    @MethodSource
    @Tag("thorough")
    void connected(List<PlainCall> calls) {
        assertEquals("", fault(Variant.SOUND, EnumSet.allOf(PlainPromise.class), calls));
    }

    /** Here clocks decide, so the calls need not fit one register. */
    static Stream<List<PlainCall>> withoutMajorityOrWithLateId() {
        PlainCall named = put("a", 0).withId(BETWEEN);
        return Stream.of(
                List.of(put("a", 0).alone(), put("b", 2).alone(), delete(1).alone()),
                List.of(put("a", STAND_IN).alone(), put("b", STAND_IN).alone(), put("c", 2)),
                List.of(put("a", STAND_IN).alone(), delete(STAND_IN).alone(), update("u")),
                List.of(put("a", STAND_IN).alone(), put("b", STAND_IN).alone(), delete(1)),
                List.of(named, named.retriedThrough(2), put("b", 1).alone()),
                List.of(named, named.retriedThrough(2), delete(1).alone()),
                List.of(named, named.retriedThrough(2), put("b", 1).withId(BETWEEN)));
    }

    @ParameterizedTest
    @MethodSource
    void withoutMajorityOrWithLateId(List<PlainCall> calls) {
        assertEquals("", fault(Variant.SOUND, EnumSet.complementOf(EnumSet.of(ONE_REGISTER)), calls));
    }

    @Test
    void updatesThroughTwoOwnersAreBothKept() {
        List<PlainCall> calls = List.of(update("u"), update("v").through(1));

        assertEquals("", fault(Variant.SOUND, Set.of(UPDATES_APPLY_ONCE), calls));
        assertBreaks(Variant.SOUND, ONE_REGISTER, calls);
    }

    @Test
    void aSecondRoundThatRemovesLetsTwoPutsEraseEachOther() {
        assertBreaks(Variant.SECOND_ROUND_REMOVES, PUTS_LEAVE_ONE_VALUE, List.of(put("a", 0), put("b", 1)));
    }

    @Test
    void aSecondRoundThatRewritesBringsADeletedValueBack() {
        assertBreaks(Variant.SECOND_ROUND_REWRITES, NO_DELETED_VALUE_RETURNS, List.of(put("a", 0), delete(1)));
    }

    @Test
    void aPutThatDoesNotAskLosesToAnEarlierOne() {
        assertBreaks(Variant.NO_QUESTION, ONE_REGISTER, List.of(put("a", 0), put("b", 1)));
    }

    @Test
    void uncheckedUpdatesReadTheSameValue() {
        assertBreaks(Variant.UNCHECKED_UPDATE, ONE_REGISTER, List.of(update("u"), update("v")));
    }

    @Test
    void anUpdateInAnotherOnesTurnReadsTheSameValue() {
        assertBreaks(Variant.SHARED_TURN, ONE_REGISTER, List.of(update("u").inTurn(), update("v"), put("a", 2)));
    }

    @Test
    void getsGoBackWithoutTheWriteBack() {
        assertBreaks(Variant.NO_WRITE_BACK, ONE_REGISTER, List.of(put("a", 2), get(), get()));
    }

    private static void assertBreaks(Variant variant, PlainPromise promise, List<PlainCall> calls) {
        assertNotEquals("", fault(variant, Set.of(promise), calls));
    }

    /** The shortest way to a broken promise, from an absent key or a written one; empty if there is none. */
    private static String fault(Variant variant, Set<PlainPromise> promises, List<PlainCall> calls) {
        PlainWriteModel model = new PlainWriteModel(variant, calls);
        return Stream.of(model.written(), model.absent())
                .map(first -> wayToFault(model, first, promises, calls))
                .filter(way -> !way.isEmpty())
                .findFirst()
                .orElse("");
    }

    private static String wayToFault(
            PlainWriteModel model, PlainKey first, Set<PlainPromise> promises, List<PlainCall> calls) {
        RecordTable records = model.records();
        List<String> firstValue = records.current(first.owners().get(0));
        Explorer<PlainKey> explorer = new Explorer<>(model::next, key -> {
            PlainPromise.Scene scene = new PlainPromise.Scene(records, calls, firstValue, key);
            return !promises.stream().allMatch(promise -> promise.holds(scene));
        });
        List<PlainKey> way = explorer.explore(List.of(first));
        return way.stream()
                .map(key -> key.owners().stream().map(records::all).toList() + " " + key)
                .collect(Collectors.joining("\n"));
    }
}
