package io.annulus.itests.mutants;

import io.annulus.api.cluster.Member;
import io.annulus.simulator.SimulatedNode;
import io.annulus.spi.membership.Membership;
import io.annulus.testkit.wiring.Seams;
import java.util.List;
import java.util.function.BooleanSupplier;

/** Bugs in the problem list of the cluster. */
public final class HealthBugs {

    private HealthBugs() {}

    /** While a condition holds, no node passes a report on. */
    public static Seams silentWhile(BooleanSupplier condition) {
        return new Seams() {
            @Override
            public Membership membership(SimulatedNode node, Membership real) {
                return new ForwardingMembership(real) {
                    @Override
                    public List<Member> neighbours() {
                        return condition.getAsBoolean() ? List.of() : super.neighbours();
                    }
                };
            }
        };
    }
}
