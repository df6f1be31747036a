package io.annulus.benchmarks.churn;

import io.annulus.api.cluster.Endpoint;
import io.annulus.rig.options.Options;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * How the load is to be.
 *
 * @param seeds founders of the cluster
 * @param endpoint where the client's own node receives messages
 * @param clients how many write and read at a time
 * @param perSecond how many steps all of them begin in a second at most
 * @param seconds when they end by themselves
 * @param keys the file of the cluster's keys, if it has any
 * @param history where all that was asked and told is written for judges, if anywhere
 */
record ChurnOptions(
        List<Endpoint> seeds,
        Endpoint endpoint,
        int clients,
        int perSecond,
        int seconds,
        Optional<Path> keys,
        Optional<Path> history) {

    static final String USAGE = "usage: churn [--seeds 127.0.0.1:7800,127.0.0.2:7800,127.0.0.3:7800] [--endpoint"
            + " 127.0.0.10:7800] [--clients 16] [--per-second 200] [--seconds 3600] [--key FILE] [--history"
            + " FILE]\n  Writes to a running cluster until a line arrives on standard input or the time is"
            + " up, then reads all keys back.";

    static ChurnOptions parse(String... arguments) {
        Options given = Options.parseOverriding(USAGE, List.of(arguments));
        String seeds = given.text("--seeds").orElse("127.0.0.1:7800,127.0.0.2:7800,127.0.0.3:7800");
        return new ChurnOptions(
                Arrays.stream(seeds.split(",")).map(Endpoint::parse).toList(),
                Endpoint.parse(given.text("--endpoint").orElse("127.0.0.10:7800")),
                given.number("--clients", 16, 1, 1000),
                given.number("--per-second", 200, 1, 1_000_000),
                given.number("--seconds", 3600, 1, 1_000_000),
                given.path("--key"),
                given.path("--history"));
    }
}
