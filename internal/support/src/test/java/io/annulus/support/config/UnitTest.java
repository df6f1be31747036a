package io.annulus.support.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class UnitTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            COUNT            | -8             | -8
            COUNT            | +007           | 7
            COUNT            | 1_000          | 1000
            COUNT            | 1,000,000      | 1000000
            COUNT            | 65 536         | 65536
            COUNT            | 1'000          | 1000
            COUNT            | 3.0            | 3
            PERCENT          | 5%             | 5
            BYTES            | 64MB           | 67108864
            BYTES            | 64 mib         | 67108864
            BYTES            | 1.5G           | 1610612736
            BYTES            | 1.1KB          | 1126
            BYTES_PER_SECOND | 16 MiB/s       | 16777216
            MILLIS           | 30s            | 30000
            MILLIS           | 0.125 S        | 125
            MILLIS           | 2 minutes      | 120000
            SECONDS          | 2000ms         | 2
            HOURS            | 10d            | 240
            """)
    void readsWhatPeopleType(Unit unit, String text, long value) {
        assertEquals(value, unit.parse(text));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            COUNT   | 1.000                | ambiguous
            BYTES   | 1,500 MB             | ambiguous
            BYTES   | 1,5 GB               | is not a size
            COUNT   | 2.5                  | is not a whole number
            COUNT   | 3 4                  | is not a whole number
            COUNT   | 4k                   | is not a whole number
            BYTES   | 30s                  | is not a size
            BYTES   | 0.5                  | is not a multiple
            MILLIS  | 64MB                 | is not a duration
            SECONDS | 1500ms               | is not a multiple of 1 s
            HOURS   | 90m                  | is not a multiple of 1 h
            BYTES   | 9223372036854775808  | is too large
            BYTES   | 99999PiB             | is too large
            """)
    void refusesWhatIsAmbiguousOrInexact(Unit unit, String text, String reason) {
        String message = assertThrows(IllegalArgumentException.class, () -> unit.parse(text))
                .getMessage();

        assertTrue(message.startsWith("'" + text + "' ") && message.contains(reason), message);
    }

    @ParameterizedTest
    @EnumSource
    void readsWhatItWrites(Unit unit) {
        Random random = new Random(1);
        for (int i = 0; i < 2_000; i++) {
            long value = (random.nextInt(100_000) - 10L) << random.nextInt(45);
            assertEquals(value, unit.parse(unit.format(value)));
        }
    }
}
