package io.annulus.regions;

import io.annulus.api.region.RegionLink;
import io.annulus.api.ring.Ring;
import io.annulus.spi.region.RegionReply;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Asks all members for their progress on a link. Callers share the next survey, so a large ring is asked once at a time. Owned by the event loop. */
final class Surveys {
    private final RegionsEnvironment environment;
    private final Members members;

    /** By region: present while a survey runs, with those who wait for the next. Bounded by the requests of gateways and callers. */
    private final Map<String, List<Consumer<List<Progress>>>> waiting = new HashMap<>();

    Surveys(RegionsEnvironment environment, Members members) {
        this.environment = environment;
        this.members = members;
    }

    /** Every member is asked after this call. */
    void ask(RegionLink link, Consumer<List<Progress>> receiver) {
        if (waiting.containsKey(link.region())) {
            waiting.get(link.region()).add(receiver);
        } else {
            begin(link, List.of(receiver));
        }
    }

    /** The answer to a {@link Kind#LAG} request. Under different rings, a member that has left could be missed with its backlog. */
    void lag(RegionLink link, Consumer<RegionReply> reply) {
        long epoch = environment.epoch();
        ask(
                link,
                all -> reply.accept(all.stream()
                        .filter(member ->
                                !member.isComplete() || member.ringEpoch() != epoch || environment.epoch() != epoch)
                        .findFirst()
                        .map(behind -> RegionReply.refused(
                                behind.status().problem().isEmpty()
                                        ? "a full sync or a topology change is running there"
                                        : behind.status().problem()))
                        .orElseGet(() -> RegionReply.done(
                                all.stream().map(member -> member.status().lagMillis()).max(Long::compare).stream()
                                        .toList()))));
    }

    private void begin(RegionLink link, List<Consumer<List<Progress>>> receivers) {
        waiting.put(link.region(), new ArrayList<>());
        Progress.ask(members, environment.ring().map(Ring::members).orElse(List.of()), link, all -> {
            List<Consumer<List<Progress>>> next = waiting.remove(link.region());
            if (!next.isEmpty()) {
                begin(link, next);
            }
            receivers.forEach(receiver -> receiver.accept(all));
        });
    }
}
