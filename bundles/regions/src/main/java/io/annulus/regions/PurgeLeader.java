package io.annulus.regions;

import io.annulus.api.message.ForgetRequest.Tombstone;
import io.annulus.spi.region.Links;
import io.annulus.spi.region.Links.Link;
import io.annulus.spi.region.OtherRegions;
import io.annulus.spi.region.RegionRequest;
import io.annulus.spi.region.RegionRequest.Item;
import io.annulus.spi.region.RegionRequest.Kind;
import io.annulus.spi.ring.AgreedValues;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The other regions' part in one round of purge that this node leads. Owned by the event loop. */
final class PurgeLeader implements OtherRegions.Purge {
    /** The ring of another region when it first agreed. */
    private record Pin(long linkId, long ringEpoch) {}

    /** One request to one region, which passes on the tombstones that it agrees to. */
    private interface Step {
        void run(Channel channel, List<Tombstone> tombstones, Consumer<OtherRegions.Agreed> receiver);
    }

    private final RegionsEnvironment environment;
    private final Function<String, Optional<ActiveLink>> links;
    private final Map<String, Pin> pins = new HashMap<>();

    /** By region, a time since which each of its nodes has been without hints at some moment. */
    private final Map<String, Long> clearNanos = new HashMap<>();

    PurgeLeader(RegionsEnvironment environment, Function<String, Optional<ActiveLink>> links) {
        this.environment = environment;
        this.links = links;
    }

    @Override
    public void confirm(String keyspace, List<Tombstone> tombstones, Consumer<OtherRegions.Agreed> receiver) {
        inEachRegion(keyspace, asking(Kind.TOMBSTONES, keyspace), new OtherRegions.Agreed(tombstones, ""), receiver);
    }

    /** No region purges before all have confirmed again under the same rings. One that then fails to purge returns the tombstone with its next full sync. */
    @Override
    public void purge(
            String keyspace, List<Tombstone> tombstones, long quietEndNanos, Consumer<OtherRegions.Agreed> receiver) {
        Step hints = (channel, left, next) -> awaitNoHints(channel, left, quietEndNanos, next);
        Step purge = (channel, left, next) ->
                asking(Kind.PURGE, keyspace).run(channel, left, any -> next.accept(new OtherRegions.Agreed(left, "")));
        inEachRegion(
                keyspace,
                hints,
                new OtherRegions.Agreed(tombstones, ""),
                clear -> inEachRegion(
                        keyspace,
                        asking(Kind.TOMBSTONES, keyspace),
                        clear,
                        held -> inEachRegion(keyspace, purge, held, receiver)));
    }

    private Links agreedLinks() {
        return new Links(AgreedValues.of(environment.rings().state()));
    }

    private void inEachRegion(
            String keyspace, Step step, OtherRegions.Agreed before, Consumer<OtherRegions.Agreed> receiver) {
        goOn(agreedLinks().of(keyspace).iterator(), step, before, receiver);
    }

    private void goOn(
            Iterator<Link> regions, Step step, OtherRegions.Agreed sofar, Consumer<OtherRegions.Agreed> receiver) {
        if (sofar.tombstones().isEmpty() || !regions.hasNext()) {
            receiver.accept(sofar);
            return;
        }
        String region = regions.next().region();
        links.apply(region)
                .ifPresentOrElse(
                        link -> step.run(
                                link.channel(), sofar.tombstones(), agreed -> goOn(regions, step, agreed, receiver)),
                        () -> receiver.accept(refusal(region, "the link is not running")));
    }

    private Step asking(Kind kind, String keyspace) {
        return (channel, tombstones, receiver) -> {
            String region = channel.link().region();
            Links all = agreedLinks();
            Pin pin = pins.getOrDefault(region, new Pin(channel.remoteId(), 0));
            if (pin.linkId() != channel.remoteId()) {
                receiver.accept(refusal(region, channel.isUp() ? "its link has changed" : channel.problem()));
                return;
            }
            RegionRequest request = RegionRequest.of(
                            kind,
                            keyspace,
                            List.of(pin.ringEpoch(), environment.host().keepMillis()),
                            tombstones.stream()
                                    .map(tombstone -> new Item(tombstone.key(), tombstone.digest()))
                                    .toList())
                    .withNote(Stream.concat(
                                    Stream.of(all.name()),
                                    all.of(keyspace).stream().map(Link::region))
                            .collect(Collectors.joining(",")));
            channel.ask(request, reply -> {
                if (!reply.isDone() || reply.numbers().isEmpty()) {
                    receiver.accept(refusal(region, reply.note()));
                    return;
                }
                pins.putIfAbsent(region, new Pin(pin.linkId(), reply.numbers().get(0)));
                Set<Long> agreed =
                        new HashSet<>(reply.numbers().subList(1, reply.numbers().size()));
                receiver.accept(new OtherRegions.Agreed(
                        IntStream.range(0, tombstones.size())
                                .filter(index -> agreed.contains((long) index))
                                .mapToObj(tombstones::get)
                                .toList(),
                        ""));
            });
        };
    }

    private void awaitNoHints(
            Channel channel, List<Tombstone> tombstones, long quietEndNanos, Consumer<OtherRegions.Agreed> receiver) {
        String region = channel.link().region();
        if (!pins.containsKey(region)) {
            receiver.accept(refusal(region, "it has not confirmed them"));
        } else if (clearNanos.containsKey(region) && clearNanos.get(region) - quietEndNanos >= 0) {
            receiver.accept(new OtherRegions.Agreed(tombstones, ""));
        } else {
            channel.ask(
                    RegionRequest.of(
                            Kind.HINTS,
                            "",
                            List.of(pins.get(region).ringEpoch(), environment.millisSince(quietEndNanos)),
                            List.of()),
                    reply -> {
                        if (reply.isDone()) {
                            clearNanos.put(region, quietEndNanos);
                        }
                        receiver.accept(
                                reply.isDone()
                                        ? new OtherRegions.Agreed(tombstones, "")
                                        : refusal(region, reply.note()));
                    });
        }
    }

    private static OtherRegions.Agreed refusal(String region, String why) {
        return new OtherRegions.Agreed(
                List.of(), "region " + region + " may still hold the deleted values (" + why + ")");
    }
}
