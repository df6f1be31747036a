package io.annulus.shell.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.HintStatus;
import io.annulus.api.NodeOpinion;
import io.annulus.api.ring.RingState.Standing;
import io.annulus.shell.CommandException;
import io.annulus.spi.ring.Movement;
import io.annulus.support.config.keys.KeyspaceKeys;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ListCommandsTest extends CommandFixture {

    @Test
    void statusShowsTheNodeAndItsMembers() throws Exception {
        new StatusCommand().run(node.node(), out);
        String printed = printed();

        assertTrue(
                printed.startsWith("node     n1 at 127.0.0.1:7800\nserving  yes\nring     owner, epoch 7\n"), printed);
        assertTrue(printed.contains("storage  open, 2.0 KiB on disk, 10 bytes in memory, 3 SSTables\n"), printed);
        assertTrue(printed.contains("members  1 up of 2, 5 hints pending"), printed);
        assertTrue(
                printed.contains("load     7 operations running or waiting (current limit 4096), 3 rejected"), printed);
        assertTrue(
                printed.contains(
                        "n2   | down   | 0 of 0  | 127.0.0.2:7800 | rack2 | 3      | 3    | 75.0 % | 9000 ms | 7          | no"),
                printed);
    }

    @Test
    void eventsAreListedWithTheirTopics() throws Exception {
        EventsCommand events = new EventsCommand();
        events.noFormat = true;
        events.run(node.node(), out);
        assertEquals("1970-01-01T00:00:01Z\tmember/down\tn2 is down, was up\n", printed());
    }

    @Test
    void statusShowsWhatNodesSayThemselves() throws Exception {
        node.answer(FakeNode.FIRST, 7, Standing.OWNER);
        node.answer(FakeNode.THIRD, 6, Standing.CLIENT);
        new StatusCommand().run(node.node(), out);
        String printed = printed();

        assertTrue(
                printed.contains("cluster  ring epoch 7 at 1 node, ring epoch 6 at n3; no answer from n2\n"), printed);
        assertTrue(printed.contains("n1   | up     | 1 of 1 "), printed);
        assertTrue(printed.contains("n2   | down   | 0 of 2 "), printed);
        assertTrue(printed.contains("| 100 ms  | 6          | client     | 5"), printed);
    }

    @Test
    void hintsShowWhoOwesWhatToWhom() throws Exception {
        node.answer(FakeNode.THIRD, 6, Standing.CLIENT);
        new HintsCommand().run(node.node(), out);

        assertEquals("""
                Stored on | Target | Hints | Size    | Oldest
                ----------+--------+-------+---------+-------
                n1        | n2     | 5     | 2.0 KiB | 61 s
                n3        | (all)  | 5     | 2.0 KiB | 61 s
                """, printed());
    }

    @Test
    void whoeverStillOwesSomethingIsNamed() throws Exception {
        HintsCommand hints = new HintsCommand();
        hints.wait = "1s";
        hints.run(node.node(), out);
        node.owing = Set.of(FakeNode.THIRD.node());

        CommandException owing = assertThrows(CommandException.class, () -> hints.run(node.node(), out));

        assertTrue(owing.getMessage().contains("n3"), owing.getMessage());
    }

    @Test
    void heldHintsAreReplayedOrDroppedOnlyByName() throws Exception {
        HintsCommand hints = new HintsCommand();
        for (String order : List.of("drop", "replay")) {
            hints.held = order;
            hints.run(node.node(), out);
        }
        hints.held = "yes";

        assertThrows(CommandException.class, () -> hints.run(node.node(), out));
        assertEquals(List.of(false, true), node.released);
    }

    @Test
    void twoRingsOfOneEpochAreToldApart() throws Exception {
        node.answer(FakeNode.FIRST, 7, Standing.OWNER);
        node.opinions.put(
                FakeNode.THIRD.node(), new NodeOpinion(7, 9, Standing.CONFLICT, false, HintStatus.NONE, Map.of()));
        new StatusCommand().run(node.node(), out);

        assertTrue(printed().contains("ring epoch 7 (hash 8) at 1 node, ring epoch 7 (hash 9) at n3"), printed());
        assertTrue(printed().contains("conflict, not serving"), printed());
    }

    @Test
    void statusOfANodeWithoutARingSaysWhatItWaitsFor() throws Exception {
        node.hasRing = false;
        new StatusCommand().run(node.node(), out);

        assertTrue(printed().contains("serving  no\nring     forming: Waiting for 127.0.0.2:7800.\n"), printed());
    }

    @Test
    void statusPrintsJson() throws Exception {
        node.answer(FakeNode.FIRST, 7, Standing.OWNER);
        StatusCommand status = new StatusCommand();
        status.json = true;
        status.run(node.node(), out);
        String printed = printed();

        assertTrue(printed.startsWith("{\"node\":\"n1\",\"endpoint\":\"127.0.0.1:7800\",\"serving\":true,"), printed);
        assertTrue(printed.contains("\"membersUp\":1,\"membersHeardOf\":2,\"hints\":5,"), printed);
        assertTrue(printed.contains("{\"node\":\"n2\",\"status\":\"DOWN\",\"seenBy\":0,\"seenByOf\":1,"), printed);
        assertTrue(printed.contains("\"rings\":[{\"epoch\":7,\"hash\":\"8\",\"nodes\":[\"n1\"]}]"), printed);
        assertEquals(1, printed.lines().count());
        // The script ./annulus looks for these by their names alone.
        assertEquals(2, printed.split("\"serving\":").length, printed);
        assertEquals(2, printed.split("\"membersUp\":").length, printed);
    }

    @Test
    void ringShowsShares() throws Exception {
        new RingCommand().run(node.node(), out);

        assertTrue(printed().startsWith("epoch 7, hash 8, 4 arcs, this node: owner\n"), printed());
        assertTrue(printed().contains("n1   | 127.0.0.1:7800 | rack1 | 1      | 1    | 25.0 %"), printed());
    }

    @Test
    void ringShowsAChangeUnderWay() throws Exception {
        for (Movement movement : List.of(
                new Movement(8, Movement.Phase.COPYING, false, 1024),
                new Movement(8, Movement.Phase.COPYING, true, 1024),
                new Movement(8, Movement.Phase.SWITCHED, false, 1024))) {
            node.movement = Optional.of(movement);
            new RingCommand().run(node.node(), out);
        }
        RingCommand ring = new RingCommand();
        ring.json = true;
        ring.run(node.node(), out);

        assertTrue(
                printed().contains("\njob 8 is streaming data to the new owners; kv:job 8 shows its progress\n"),
                printed());
        assertTrue(printed().contains("\njob 8 is paused; "), printed());
        assertTrue(printed().contains("\njob 8 is finishing, and the new owners are serving; "), printed());
        assertTrue(
                printed()
                        .contains(
                                "\"movement\":{\"job\":8,\"phase\":\"SWITCHED\",\"paused\":false,\"bytesPerSecond\":1024}"),
                printed());
    }

    @Test
    void ringShowsArcsByTheirFirstToken() throws Exception {
        RingCommand ring = new RingCommand();
        ring.arcs = true;
        ring.noFormat = true;
        ring.run(node.node(), out);

        assertEquals("""
                0\t00000000000000000000000000000000\tn1\track1
                1\t40000000000000000000000000000000\tn2\track2
                2\t80000000000000000000000000000000\tn2\track2
                3\tc0000000000000000000000000000000\tn2\track2
                """, printed());
    }

    @Test
    void ringPrintsJsonWithOwners() throws Exception {
        RingCommand ring = new RingCommand();
        ring.json = true;
        ring.arcs = true;
        ring.run(node.node(), out);

        assertTrue(
                printed().startsWith("{\"standing\":\"OWNER\",\"explanation\":\"\",\"epoch\":7,\"hash\":\"8\","),
                printed());
        assertTrue(printed().endsWith("\"owners\":[\"n1\",\"n2\",\"n2\",\"n2\"]}\n"), printed());
    }

    @Test
    void noRingYetIsExplained() throws Exception {
        node.hasRing = false;
        new RingCommand().run(node.node(), out);
        assertEquals("There is no ring yet: Waiting for 127.0.0.2:7800.\n", printed());
    }

    @Test
    void keyspacesShowTheirSettings() throws Exception {
        new KeyspacesCommand().run(node.node(), out);
        assertTrue(
                printed()
                        .contains(
                                "default | causal | 3 | 2 | 2 | true   | 5000 ms | 1048576 bytes | 64           | synced"),
                printed());
        assertTrue(printed().contains("| annulus.keyspace-default.cfg | 60000 ms | 500 ms"), printed());
    }

    @Test
    void keyspacesPrintJsonWithTheKeysOfTheirConfiguration() throws Exception {
        KeyspacesCommand keyspaces = new KeyspacesCommand();
        keyspaces.json = true;
        keyspaces.run(node.node(), out);
        assertEquals(
                "[{\"name\":\"default\",\"mode\":\"causal\",\"copies\":3,\"reads\":2,\"writes\":2,\"sloppy\":true,"
                        + "\"timeoutMillis\":5000,\"maxValueBytes\":1048576,\"maxSiblings\":64,\"durability\":\"synced\","
                        + "\"compression\":\"lz4\",\"filterBits\":10,\"tuning\":-2,\"source\":\"annulus.keyspace-default.cfg\",\"maxTtlMillis\":60000,"
                        + "\"defaultTtlMillis\":500,\"merge\":\"sum\",\"feed\":true,\"maxVersionsBehind\":0}]\n",
                printed());
        KeyspaceKeys.FILE
                .settings()
                .forEach(setting -> assertTrue(printed().contains('"' + setting.key() + "\":"), setting.key()));
    }
}
