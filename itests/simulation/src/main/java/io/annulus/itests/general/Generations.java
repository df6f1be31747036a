package io.annulus.itests.general;

import io.annulus.api.Annulus;
import io.annulus.api.cluster.NodeId;
import io.annulus.spi.metadata.Generation;
import io.annulus.spi.ring.AgreedValues;
import io.annulus.testkit.wiring.SimulatedAnnulus;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Truncations and drops. The ledger reads their effect from the generation that each call's node knows. */
final class Generations {

    private static final Pattern ADVICE = Pattern.compile("--accept-absent (\\S+)");

    private final Stage stage;

    Generations(Stage stage) {
        this.stage = stage;
    }

    static CompletionStage<Set<NodeId>> truncate(Annulus annulus, String keyspace) {
        return insist(annulus.truncate(keyspace), absent -> annulus.truncate(keyspace, absent));
    }

    static CompletionStage<Set<NodeId>> drop(Annulus annulus, String keyspace) {
        return insist(annulus.dropKeyspace(keyspace), absent -> annulus.dropKeyspace(keyspace, absent));
    }

    /** The operator accepts the loss on the members that a refusal names. */
    private static CompletionStage<Set<NodeId>> insist(
            CompletionStage<Set<NodeId>> plain, Function<Set<NodeId>, CompletionStage<Set<NodeId>>> accepting) {
        return plain.exceptionallyCompose(failure -> {
            Matcher advice = ADVICE.matcher(failure.toString());
            return advice.find()
                    ? accepting.apply(Stream.of(advice.group(1).split(","))
                            .map(NodeId::new)
                            .collect(Collectors.toSet()))
                    : CompletableFuture.failedStage(failure);
        });
    }

    boolean truncate(Region region, Space space) {
        return at(region, "truncates " + space, annulus -> truncate(annulus, space.keyspace));
    }

    boolean drop(Region region, Space space) {
        boolean isDropped = at(region, "drops " + space, annulus -> drop(annulus, space.keyspace));
        stage.pause(0, 1_500);
        createDropped(region);
        return isDropped;
    }

    /** Afterwards, a file defines the keyspace again. */
    void dropAndReuse(Region region, Space space) {
        at(region, "drops " + space, annulus -> drop(annulus, space.keyspace));
        at(region, "reuses " + space, annulus -> annulus.reuseKeyspace(space.keyspace));
    }

    /** Returns whether no keyspace was dropped. */
    boolean createDropped(Region region) {
        List<Space> dropped = stage.spaces.stream()
                .filter(space -> region.ring()
                        .filter(ring -> Generation.of(AgreedValues.of(ring), space.keyspace)
                                .isDropped())
                        .isPresent())
                .toList();
        for (Space space : dropped) {
            if (stage.oneIn(2)) {
                at(
                        region,
                        "creates " + space,
                        annulus -> annulus.createKeyspace(space.keyspace, region.settings.of(space)));
            } else {
                at(region, "reuses " + space, annulus -> annulus.reuseKeyspace(space.keyspace));
            }
        }
        return dropped.isEmpty();
    }

    private boolean at(Region region, String what, Function<Annulus, CompletionStage<Set<NodeId>>> command) {
        return region.desk()
                .flatMap(SimulatedAnnulus::annulus)
                .flatMap(annulus -> stage.command("OPERATOR " + what + " in " + region, () -> command.apply(annulus)))
                .isPresent();
    }
}
