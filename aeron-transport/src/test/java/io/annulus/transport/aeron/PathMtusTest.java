package io.annulus.transport.aeron;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.admin.Problem;
import io.annulus.api.cluster.Endpoint;
import org.junit.jupiter.api.Test;

class PathMtusTest {

    @Test
    void aBlockedPathIsReportedInTheWordsThatTheDoctorLooksFor() {
        PathMtus paths = new PathMtus();
        paths.put(new Endpoint("127.0.0.2", 7800), 1244, true);

        Problem problem = paths.problems().get(0);
        assertEquals(Problem.TRANSPORT, problem.kind());
        assertTrue(problem.message().contains("do not reach 127.0.0.2:7800 in one piece"), problem.message());
    }
}
