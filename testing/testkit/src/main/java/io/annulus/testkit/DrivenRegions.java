package io.annulus.testkit;

import io.annulus.api.WriteResult;
import io.annulus.api.region.LinkStatus;
import io.annulus.api.region.RegionLink;
import io.annulus.api.region.Regions;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** The {@link Regions} service of the first running node of a test cluster. Any thread. */
final class DrivenRegions implements Regions {
    private final DrivenWorld driven;
    private final TestCluster cluster;

    DrivenRegions(DrivenWorld driven, TestCluster cluster) {
        this.driven = driven;
        this.cluster = cluster;
    }

    @Override
    public Optional<String> name() {
        return ask(Regions::name);
    }

    @Override
    public List<LinkStatus> links() {
        return ask(Regions::links);
    }

    @Override
    public CompletionStage<List<LinkStatus>> survey() {
        return begin(Regions::survey);
    }

    @Override
    public CompletionStage<RegionLink> add(String ownName, RegionLink link, boolean acceptsOldData) {
        return begin(real -> real.add(ownName, link, acceptsOldData));
    }

    @Override
    public CompletionStage<RegionLink> pause(String region, boolean paused) {
        return begin(real -> real.pause(region, paused));
    }

    @Override
    public CompletionStage<RegionLink> sync(String region) {
        return begin(real -> real.sync(region));
    }

    @Override
    public CompletionStage<RegionLink> detach(String region) {
        return begin(real -> real.detach(region));
    }

    @Override
    public CompletionStage<String> promote(String keyspace) {
        return begin(real -> real.promote(keyspace));
    }

    @Override
    public CompletionStage<RegionLink> acceptLoss(String region) {
        return begin(real -> real.acceptLoss(region));
    }

    @Override
    public CompletionStage<String> awaitWrite(
            String region, String keyspace, byte[] key, WriteResult write, Duration timeout) {
        return begin(real -> real.awaitWrite(region, keyspace, key, write, timeout));
    }

    @Override
    public CompletionStage<String> catchUp(String region, Duration timeout) {
        return begin(real -> real.catchUp(region, timeout));
    }

    @Override
    public List<Path> createCredentials(String one, String other, Optional<Path> directory) throws IOException {
        return ask(Function.identity()).createCredentials(one, other, directory);
    }

    private <T> T ask(Function<Regions, T> question) {
        return driven.ask(world -> question.apply(
                cluster.nodes().get(cluster.nodes().firstRunning()).regions().orElseThrow()));
    }

    private <T> CompletionStage<T> begin(Function<Regions, CompletionStage<T>> call) {
        return cluster.onFirstNode(node -> call.apply(node.regions().orElseThrow()));
    }
}
