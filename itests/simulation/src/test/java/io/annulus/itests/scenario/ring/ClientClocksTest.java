package io.annulus.itests.scenario.ring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.rig.sim.SimulatedRing;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Clients outnumber the members, and share a machine whose clock runs fast. */
class ClientClocksTest {

    @ParameterizedTest
    @ValueSource(ints = {3, 5})
    void onlyTheClientsDistrustTheirClocks(int members) {
        Deployment app = new Deployment(Deployment.lasting(members));
        SimulatedRing ring = app.ring;
        List<Integer> clients =
                Stream.generate(() -> app.start(0)).limit(members + 2L).toList();
        app.awaitReady();

        ring.machines(clients).forEach(client -> client.drift(50));
        ring.seconds(140);

        for (int i : ring.founders()) {
            assertEquals(List.of(), ring.annulus(i).diagnose());
            assertTrue(ring.await(app.locks(i).leases().acquire("job" + i, "n" + i, Deployment.LEASE, Duration.ZERO))
                    .isPresent());
        }
        clients.forEach(
                i -> assertTrue(ring.problems(i, "membership").toString().contains("ahead of the clocks")));
    }
}
