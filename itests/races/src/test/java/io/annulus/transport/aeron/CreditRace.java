package io.annulus.transport.aeron;

import java.util.Optional;
import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Expect;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.ZZ_Result;

/** The network thread sends one of two messages and queues the other, while the loop asks for room. The results are whether 10 and 20 bytes fit. */
@JCStressTest
@Outcome(
        id = {"false, false", "true, false"},
        expect = Expect.ACCEPTABLE)
@Outcome(expect = Expect.FORBIDDEN, desc = "The queued message's room was given back.")
@State
public class CreditRace {

    private final Credit credit = new Credit(25, 100);

    public CreditRace() {
        credit.spend(10);
        credit.spend(10);
    }

    @Actor
    public void network() {
        credit.taken(10);
        credit.taken(10);
        credit.settle(new Peer.Backlog(10, 1, Optional.empty()));
    }

    @Actor
    public void loop(ZZ_Result result) {
        result.r1 = credit.refusal(10).isEmpty();
        result.r2 = credit.refusal(20).isEmpty();
    }
}
