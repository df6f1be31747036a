package io.annulus.itests.resp;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CounterHistoryTest {
    /** The calls of a history do not overlap. */
    @ParameterizedTest
    @CsvSource({
        "true, READ 0;SET 1000000;SET_REFUSED 0;INCR 1000001",
        "true, INCR_UNKNOWN 0;READ 0;INCR 2",
        "true, SET_UNKNOWN 1000000;READ 0;READ 1000000",
        "false, INCR 1;INCR 1",
        "false, INCR_UNKNOWN 0;READ 2",
        "false, NOT_APPLIED 0;READ 1",
        "false, INCR 1;INCR 2;READ 1",
        "false, INCR 1;READ 0",
        "false, READ 1;INCR_UNKNOWN 0",
        "false, SET 1000000;SET 2000000",
        "false, SET_REFUSED 0;INCR 1"
    })
    void judges(boolean isLinearizable, String history) {
        List<CounterHistory.Event> events = new ArrayList<>();
        for (String call : history.split(";")) {
            String[] words = call.split(" ");
            events.add(new CounterHistory.Event(
                    CounterHistory.Kind.valueOf(words[0]),
                    Long.parseLong(words[1]),
                    2L * events.size(),
                    2L * events.size() + 1));
        }
        assertEquals(isLinearizable, CounterHistory.isLinearizable(events));
    }
}
