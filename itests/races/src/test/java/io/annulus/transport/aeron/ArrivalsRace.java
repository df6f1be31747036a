package io.annulus.transport.aeron;

import io.annulus.api.cluster.Endpoint;
import io.annulus.api.cluster.NodeId;
import io.annulus.spi.message.RingRequest;
import io.annulus.spi.runtime.Sender;
import io.annulus.transport.frame.Frame;
import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Arbiter;
import org.openjdk.jcstress.annotations.Expect;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.ZZ_Result;

/** The network thread fills the loop's inbox while the loop empties it. The results are whether it found room, and whether it was woken. */
@JCStressTest
@Outcome(id = "false, false", expect = Expect.FORBIDDEN, desc = "The network thread never reads again.")
@Outcome(expect = Expect.ACCEPTABLE)
@State
public class ArrivalsRace {

    private static final Frame FRAME =
            new Frame(new Sender(new NodeId("n1"), 1, new Endpoint("127.0.0.1", 1)), new RingRequest(1));

    private final Arrivals arrivals;
    private boolean isWoken;

    public ArrivalsRace() {
        arrivals = new Arrivals(1, () -> isWoken = true);
        receive();
    }

    @Actor
    public void network(ZZ_Result result) {
        receive();
        result.r1 = arrivals.hasRoom();
    }

    @Actor
    public void loop() {
        arrivals.deliver(frame -> {});
    }

    @Arbiter
    public void result(ZZ_Result result) {
        result.r2 = arrivals.deliver(frame -> {}) == 1 && isWoken && arrivals.hasRoom();
    }

    private void receive() {
        arrivals.add(FRAME, Arrivals.MOST_BYTES / 2);
        arrivals.flush();
    }
}
