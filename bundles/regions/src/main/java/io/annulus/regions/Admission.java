package io.annulus.regions;

import io.annulus.api.admin.FeatureLevel;
import io.annulus.api.runtime.Completion;
import io.annulus.spi.region.LinkedKeyspace;
import io.annulus.spi.region.Links;
import io.annulus.spi.region.RegionReply;
import io.annulus.spi.region.RegionRequest.Item;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;

/** Decides which records of a shipment a gateway may store. Below feature level 3 that is all, and {@link Terms} refuses a region that was detached. Owned by the event loop. */
final class Admission {
    private final RegionsEnvironment environment;
    private final JointPurges purges;
    private final Function<String, Optional<ActiveLink>> links;
    private final Set<String> voting = new HashSet<>();

    Admission(RegionsEnvironment environment, JointPurges purges, Function<String, Optional<ActiveLink>> links) {
        this.links = links;
        this.environment = environment;
        this.purges = purges;
    }

    /** Exactly one of the two receivers is called. */
    void check(
            String region,
            LinkedKeyspace keyspace,
            List<Item> items,
            Consumer<OldValues.Result> admitted,
            Consumer<String> refused) {
        String name = keyspace.settings().name();
        if (environment.featureLevel() < FeatureLevel.THIRD) {
            admitted.accept(new OldValues.Result(items, List.of()));
            return;
        }
        Optional<String> objection =
                keyspace.settings().linearizable() ? objectionOfCopy(region, name, items) : Optional.empty();
        if (objection.isPresent()) {
            refused.accept(objection.get());
        } else {
            keyspace.confirmPurged(isKnown -> {
                if (isKnown) {
                    new OldValues(environment, keyspace, purges.horizonMillis(region, keyspace))
                            .start(
                                    items,
                                    Completion.of(
                                            admitted,
                                            failure -> refused.accept("old records of keyspace '" + name
                                                    + "' cannot be checked there: " + failure.getMessage())));
                } else {
                    refused.accept("too few members reply there");
                }
            });
        }
    }

    /** The reply to a shipment of which all but some records are stored. */
    RegionReply holdingBack(String region, List<Item> heldBack) {
        String own = new Links(environment.agreed()).name();
        byte[] key = heldBack.get(0).key();
        return RegionReply.holdingBack(
                "region " + region + " has old values that could bring deleted keys back, because region " + own
                        + " has not seen them and has purged tombstones since; delete those keys in " + region
                        + ", or detach and truncate the keyspace there, or run kv:region add " + region
                        + " --accept-old-data in " + own + "; one of the keys is " + shown(key),
                key);
    }

    /** Why a copy does not take records; see {@link Homes}. If that needs a vote, it starts one, and so does the next shipment if the vote fails. */
    private Optional<String> objectionOfCopy(String region, String keyspace, List<Item> items) {
        Optional<Long> era = links.apply(region)
                .flatMap(link -> link.channel().pastOf(keyspace))
                .map(KeyspacePast::era);
        if (era.isEmpty()) {
            return Optional.of("its gateway " + environment.self() + " has not reached the home of keyspace '"
                    + keyspace + "' yet");
        }
        long epoch = items.stream().mapToLong(this::ballotEpochOf).max().orElse(0);
        Optional<String> objection = Homes.objection(environment.agreed(), keyspace, era.get());
        if (objection.isPresent() || Homes.allows(environment.agreed(), keyspace, era.get(), epoch)) {
            return objection;
        }
        if (voting.add(keyspace)) {
            environment
                    .rings()
                    .agree(
                            ring -> Homes.allowing(ring.agreed(), keyspace, era.get(), epoch),
                            Completion.of(ring -> voting.remove(keyspace), failure -> voting.remove(keyspace)));
        }
        return Optional.of("its ring is recording the home's epoch for keyspace '" + keyspace + "'");
    }

    private long ballotEpochOf(Item item) {
        return environment.versioning().decode(item.record()).promised().epoch();
    }

    /** Keys can be binary, and the text ends up in logs and on terminals. */
    private static String shown(byte[] key) {
        String text = Terms.text(key);
        return text.matches("[ -~]{1,100}")
                ? "'" + text + "'"
                : Base64.getEncoder().encodeToString(key) + " (Base64)";
    }
}
