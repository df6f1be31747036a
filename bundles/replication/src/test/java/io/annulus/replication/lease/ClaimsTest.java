package io.annulus.replication.lease;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.spi.consensus.AcceptorState;
import io.annulus.spi.consensus.KeyBallot;
import io.annulus.spi.consensus.KeyValue;
import io.annulus.spi.consensus.RecentWrites;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ClaimsTest {
    private static final KeyBallot BALLOT = new KeyBallot(800, 1);

    @Test
    void onlyANewHolderMayFollowARelease() {
        KeyValue released = new KeyValue(Optional.empty(), 700, 1, 0, RecentWrites.NONE);

        assertTrue(Claims.isLateCopy(claim(600), released));
        assertFalse(Claims.isLateCopy(claim(600), KeyValue.absent(1)));
        assertFalse(Claims.isLateCopy(claim(Claim.NEW), released));
    }

    @Test
    void anAcquisitionByAnEarlierReleaseIsToldFromRenewalsAndRepeatedProposals() {
        assertTrue(Claims.grantsVersionAsToken(proposal(0, 801)));
        assertFalse(Claims.grantsVersionAsToken(proposal(600, 801)));
        assertFalse(Claims.grantsVersionAsToken(proposal(0, 600)));
        assertFalse(Claims.grantsVersionAsToken(proposal(1L << 62, 801)));
    }

    private static AcceptorState proposal(long token, long version) {
        return new AcceptorState(BALLOT, BALLOT, new KeyValue(claim(token), version, 1, 0, RecentWrites.NONE));
    }

    private static Optional<byte[]> claim(long token) {
        return Optional.of(new Claim(token, 1_000, 7, "me").encode());
    }
}
