package io.annulus.testkit.consensus;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.annulus.api.Expiry;
import io.annulus.api.Keyspace;
import io.annulus.api.ReadOptions;
import io.annulus.api.TimedRead;
import io.annulus.api.admin.FeatureLevel;
import io.annulus.simulator.SimulatedNode;
import io.annulus.simulator.SimulatedWorld;
import io.annulus.testkit.wiring.Seams;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KeptExpiryTest {
    private static final byte[] KEY = {'k'};

    @ParameterizedTest
    @ValueSource(ints = {FeatureLevel.SECOND, FeatureLevel.THIRD, FeatureLevel.FOURTH})
    void contendedIncrementsKeepTheExpiryAtEveryFeatureLevel(int level) {
        Cluster cluster = new Cluster(new SimulatedWorld(1), "n", 3, 0, new Seams() {
            @Override
            public int featureLevel(SimulatedNode node, int highest) {
                return level;
            }
        });
        Keyspace first = Cluster.keys(cluster.members.get(0));
        Instant end = cluster.await(first.confirmedTime()).plusSeconds(600);
        cluster.await(first.withExpiry(Expiry.at(end)).put(KEY, new byte[1]));

        IntStream.range(0, 60)
                .mapToObj(i -> Cluster.keys(cluster.members.get(i % 3))
                        .withExpiry(Expiry.keep())
                        .update(KEY, values -> Optional.of(new byte[] {(byte) (values.get(0)[0] + 1)})))
                .toList()
                .forEach(cluster::await);

        TimedRead read = cluster.await(first.getTimed(KEY, ReadOptions.defaults()));
        assertEquals(60, read.result().value().orElseThrow()[0]);
        assertEquals(Optional.of(end), read.expiry());
    }
}
