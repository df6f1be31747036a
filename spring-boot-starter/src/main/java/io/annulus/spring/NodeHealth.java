package io.annulus.spring;

import io.annulus.api.Annulus;
import io.annulus.api.NodeStatus;
import io.annulus.api.admin.Problem;
import java.util.List;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;

/** Reports the node as down while it does not serve. It never waits for the node. */
record NodeHealth(Annulus annulus) implements HealthIndicator {
    @Override
    public Health health() {
        NodeStatus status = annulus.status();
        List<Problem> problems = annulus.diagnose();
        Health.Builder health =
                status.serving() && problems.stream().noneMatch(Problem::stopsService) ? Health.up() : Health.down();
        if (status.ring().ring().filter(ring -> ring.owningMembers() == 2).isPresent()) {
            health.withDetail("warning", "A cluster of two nodes tolerates no failure. Add a third node.");
        }
        return health.withDetail("node", status.self().node().name())
                .withDetail("members", status.members())
                .withDetail("membersUp", status.membersUp())
                .withDetail("problems", problems.stream().map(Problem::message).toList())
                .build();
    }
}
