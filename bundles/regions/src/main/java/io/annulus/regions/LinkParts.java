package io.annulus.regions;

import io.annulus.spi.region.Links.Link;
import io.annulus.support.scan.Pacer;
import java.util.function.Consumer;

/** What all links of a node share. Owned by the event loop. */
record LinkParts(
        Members members,
        Pacer syncReads,
        Roll roll,
        Departures departures,
        Surveys surveys,
        JointPurges purges,
        Consumer<Link> lostSender) {}
