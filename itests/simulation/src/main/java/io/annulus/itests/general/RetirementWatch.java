package io.annulus.itests.general;

import io.annulus.itests.simulation.ForwardingVersioning;
import io.annulus.simulator.SimulatedNode;
import io.annulus.spi.version.RecordFormat;
import io.annulus.testkit.wiring.Seams;
import java.util.Set;

/** Notes that origins were marked for retirement, which no status reports. */
record RetirementWatch(Set<Ingredient> met) implements Seams {

    @Override
    public RecordFormat recordFormat(SimulatedNode node, RecordFormat real) {
        return new ForwardingVersioning(real) {
            @Override
            public byte[] marked(byte[] record, long nowMillis) {
                met.add(Ingredient.RETIREMENT);
                return super.marked(record, nowMillis);
            }
        };
    }
}
