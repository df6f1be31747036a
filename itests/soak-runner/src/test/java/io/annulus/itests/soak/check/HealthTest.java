package io.annulus.itests.soak.check;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class HealthTest {

    @Test
    void eventExplainsOnlyItsNodeTextAndTime() {
        Explanations errors = new Explanations();
        errors.add("kill", "node2"::equals, "Disconnected", 100).endAt(200);
        errors.endAllAt(900);

        assertEquals(Optional.of("kill"), errors.eventFor("node2", "Disconnected: reset", 90, 110));
        assertEquals(Optional.empty(), errors.eventFor("node0", "Disconnected: reset", 90, 110));
        assertEquals(Optional.empty(), errors.eventFor("node2", "OverloadedException", 90, 110));
        assertEquals(Optional.empty(), errors.eventFor("node2", "Disconnected: reset", 90, 99));
        assertEquals(Optional.empty(), errors.eventFor("node2", "Disconnected: reset", 201, 210));
    }

    @Test
    void readinessMustNotPassWhileOneKeyspaceFails() {
        assertEquals(
                Optional.of("readiness passed while 6 of 10 calls failed in locks"),
                afterFailures(6).checked(true, 10_000));
        assertEquals(Optional.empty(), afterFailures(6).checked(false, 10_000));
        assertEquals(Optional.empty(), afterFailures(6).checked(true, 9_000));
        assertEquals(Optional.empty(), afterFailures(5).checked(true, 10_000));
    }

    @Test
    void anOutageNeedsFailuresThroughoutFifteenSeconds() {
        Outages outages = new Outages();
        for (long millis = 100; millis < 15_000; millis += 500) {
            outages.called("lasting", millis % 1_500 != 100, millis);
            outages.called("brief", millis > 5_000, millis);
        }

        assertEquals(List.of("lasting"), outages.failingNodes(15_000));
        assertEquals(List.of(), outages.failingNodes(20_000));
        assertEquals(
                List.of(false, true, true, false),
                IntStream.of(0, 1_000, 5_999, 6_000)
                        .mapToObj(millis -> outages.hasAlarmed("node", millis == 1_000, millis))
                        .toList());
    }

    @Test
    void findingsAreBoundedAndAllCounted() {
        List<Findings.Row> announced = new ArrayList<>();
        Findings findings = new Findings(announced::add);

        IntStream.range(0, 1_000).forEach(number -> findings.add(number, "error", "node" + number, "text"));

        assertEquals(201, announced.size());
        assertEquals(
                1_000, findings.rows().stream().mapToLong(Findings.Row::count).sum());
    }

    private static Readiness afterFailures(int failures) {
        Readiness readiness = new Readiness();
        readiness.checked(true, 0);
        for (int call = 0; call < 10; call++) {
            readiness.called("carts", Ending.STRICT);
            readiness.called("locks", call < failures ? Ending.REFUSED : Ending.STRICT);
        }
        return readiness;
    }
}
