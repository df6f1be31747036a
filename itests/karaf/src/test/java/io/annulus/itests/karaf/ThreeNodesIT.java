package io.annulus.itests.karaf;

import static io.annulus.exam.AnnulusOptions.annulus;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.Assert.assertArrayEquals;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertNotEquals;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;
import static org.ops4j.pax.exam.CoreOptions.mavenBundle;
import static org.ops4j.pax.exam.CoreOptions.options;

import io.annulus.api.Keyspace;
import io.annulus.api.KeyspaceMode;
import io.annulus.api.ReadOptions;
import io.annulus.api.WriteOptions;
import io.annulus.exam.Peer;
import io.annulus.exam.Peers;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import javax.inject.Inject;
import org.junit.FixMethodOrder;
import org.junit.Test;
import org.junit.runner.RunWith;
import org.junit.runners.MethodSorters;
import org.ops4j.pax.exam.Configuration;
import org.ops4j.pax.exam.Option;
import org.ops4j.pax.exam.junit.PaxExam;
import org.ops4j.pax.exam.spi.reactors.ExamReactorStrategy;
import org.ops4j.pax.exam.spi.reactors.PerClass;
import org.ops4j.pax.exam.util.Filter;

/** Three Karafs run an application. The last test leaves a peer killed. */
@RunWith(PaxExam.class)
@ExamReactorStrategy(PerClass.class)
@FixMethodOrder(MethodSorters.NAME_ASCENDING)
public class ThreeNodesIT {

    private static final byte[] CITY = "city".getBytes(UTF_8);
    private static final byte[] RIVER = "river".getBytes(UTF_8);

    @Inject
    @Filter(value = "(kv.keyspace=places)", timeout = 120_000)
    private Keyspace places;

    @Inject
    private Peers peers;

    @Configuration
    public static Option[] karafWithTwoPeers() {
        Option job = mavenBundle("io.annulus.examples", "single-job", System.getProperty("annulus.version"));
        return options(
                ShortRun.option(),
                annulus()
                        .withKeyspace("places", KeyspaceMode.CAUSAL)
                        .withApplication(job)
                        .withPeers(2));
    }

    @Test
    public void aQuorumOutlivesAPeer() throws Exception {
        await(places.put(CITY, "Lisbon".getBytes(UTF_8), WriteOptions.all()));
        assertEquals("Lisbon", new String(peers.peer(1).get("places", CITY).get(0), UTF_8));

        peers.peer(2).kill();
        await(places.put(RIVER, "Tagus".getBytes(UTF_8), WriteOptions.quorum()));
        assertEquals("Tagus", new String(peers.peer(1).get("places", RIVER).get(0), UTF_8));

        peers.peer(2).restart();
        assertArrayEquals(
                "Tagus".getBytes(UTF_8), peers.peer(2).get("places", RIVER).get(0));
        assertEquals(1, await(places.get(RIVER, ReadOptions.all())).values().size());
    }

    @Test
    public void commandsRunOnAPeer() {
        Peer peer = peers.peer(1);

        peer.run("kv:put -k places hill Sintra");

        assertEquals("Sintra", peer.run("kv:get -k places hill").strip());
        assertEquals("Sintra", peers.runHere("kv:get -k places hill").strip());
        String error = assertThrows(IllegalStateException.class, () -> peer.run("kv:get -k nowhere hill"))
                .getMessage();
        assertTrue(error, error.contains("peer1") && error.contains("nowhere"));
    }

    @Test
    public void theSingletonOutlivesItsNode() {
        Peer first = peers.running("jobs", "report");

        first.kill();

        assertNotEquals(first.name(), peers.running("jobs", "report").name());
    }

    private static <T> T await(CompletionStage<T> stage) throws Exception {
        return stage.toCompletableFuture().get(60, TimeUnit.SECONDS);
    }
}
