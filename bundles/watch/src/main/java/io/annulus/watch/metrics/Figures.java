package io.annulus.watch.metrics;

import io.annulus.api.Annulus;
import io.annulus.api.net.PeerTraffic;
import io.annulus.api.region.LinkStatus;
import io.annulus.api.storage.StorageFigures;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * What metrics are made of. Some of it is asked for at once, the rest when a metric wants it.
 *
 * @param annulus the cluster as the node sees it; empty while the node has not started
 * @param storage figures of its storage
 * @param quarantined ranges that it cannot read
 * @param counters counts of its transport
 * @param peers what goes between it and others
 * @param links its links to other regions
 * @param reported the metrics of optional features, by name
 */
public record Figures(
        Optional<Annulus> annulus,
        Optional<StorageFigures> storage,
        int quarantined,
        Map<String, Long> counters,
        List<PeerTraffic> peers,
        List<LinkStatus> links,
        Map<String, Long> reported) {

    public Figures {
        Objects.requireNonNull(annulus, "annulus");
        Objects.requireNonNull(storage, "storage");
        Objects.requireNonNull(counters, "counters");
        peers = List.copyOf(peers);
        links = List.copyOf(links);
        reported = Map.copyOf(reported);
    }
}
