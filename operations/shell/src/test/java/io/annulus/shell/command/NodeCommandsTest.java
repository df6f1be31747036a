package io.annulus.shell.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.cluster.MemberStatus;
import io.annulus.api.ring.RingState.Standing;
import io.annulus.shell.CommandException;
import io.annulus.shell.Described;
import io.annulus.spi.storage.Job;
import io.annulus.spi.storage.StorageFullException;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Commands about one node: what it is, whom it sees, what it stores and how busy it is. */
class NodeCommandsTest extends CommandFixture {

    @Test
    void infoTellsWhatTheNodeIs() throws Exception {
        new InfoCommand().run(node.node(), out);

        assertEquals("""
                node     n1 at 127.0.0.1:7800, rack rack1, weight 1
                version  1.2.3 on Karaf 4.4.10 and Java 17
                up       3 h 12 min, 1.0 MiB of 1.0 GiB heap in use
                store    b in /data, started 1 time, 1.0 TiB free
                ring     epoch 7, owner
                clock    confirmed; no majority of nodes contradicts it
                jobs     compaction of users, 30 of 70 entries
                """, printed());
    }

    @Test
    void infoOfANodeThatDoesNotServeSaysWhy() throws Exception {
        node.hasRing = false;
        new InfoCommand().run(node.node(), out);

        assertTrue(printed().contains("not serving: Waiting for 127.0.0.2:7800."), printed());
    }

    @Test
    void membersAreShownAsAnotherNodeSeesThem() throws Exception {
        MembersCommand members = new MembersCommand();
        members.run(node.node(), out);
        assertTrue(printed().startsWith("View of n1."), printed());
        assertTrue(
                printed().contains("n2   | down   | 9 s        | 127.0.0.2:7800 | rack2 | 3      | 75.0 % |"),
                printed());

        members.from = "n3";
        assertThrows(CommandException.class, () -> members.run(node.node(), out));
        node.beliefs.put(FakeNode.SECOND.node(), MemberStatus.UP);
        node.answer(FakeNode.THIRD, 7, Standing.CLIENT);
        node.beliefs.put(FakeNode.SECOND.node(), MemberStatus.DOWN);
        bytes.reset();
        members.run(node.node(), out);
        assertTrue(printed().contains("n2   | up     | -          |"), printed());
    }

    @Test
    void keyspaceStatsJoinUseAndCost() throws Exception {
        KeyspaceStatsCommand stats = new KeyspaceStatsCommand();
        stats.run(node.node(), out);
        assertTrue(printed().contains("default  | 4     | "), printed());

        stats.name = "users";
        assertTrue(assertThrows(CommandException.class, () -> stats.run(node.node(), out))
                .getMessage()
                .contains("default"));
    }

    @Test
    void stagesShowWhatIsNearlyFull() throws Exception {
        new StagesCommand().run(node.node(), out);

        assertEquals("""
                Stage      | Pending   | Limit   | Usage  | Completed | Rejected
                -----------+-----------+---------+--------+-----------+---------
                operations | 7         | 4096    | 0.2 %  | 6         | 3
                log.bytes  | 512 bytes | 2.0 KiB | 25.0 % | -         | 7
                """, printed());
    }

    @Test
    void aFlushShowsWhatItWrote() throws Exception {
        FlushCommand flush = new FlushCommand();
        flush.run(node.node(), out);

        assertEquals("""
                Keyspace | Memtables | Flushed   | SSTables
                ---------+-----------+-----------+---------
                users    | 512 bytes | 400 bytes | 3
                """, printed());
        flush.name = "none";
        assertThrows(CommandException.class, () -> flush.run(node.node(), out));
    }

    @Test
    void aFlushWithoutRoomFails() {
        node.storage.flush =
                new FakeJob(4, "flush on request", Job.State.FAILED, Optional.of(new StorageFullException("no room")));

        CommandException failure = assertThrows(CommandException.class, () -> new FlushCommand().run(node.node(), out));

        assertEquals("The flush failed: no room", failure.getMessage());
    }

    @Test
    void aCheckNamesWhatIsWrongAlone() throws Exception {
        StatusCommand status = new StatusCommand();
        status.check = true;
        status.run(node.node(), out);

        assertEquals(
                "another node uses the name node1 Calls work. Fix it.\nn2 is down. Calls work. Fix it.\n", printed());
    }

    @Test
    void aCheckDoesNotMissWhoIsInMaintenance() throws Exception {
        node.maintenance.put(FakeNode.SECOND.node(), 60_000L);
        StatusCommand status = new StatusCommand();
        status.check = true;
        status.run(node.node(), out);

        assertEquals("another node uses the name node1 Calls work. Fix it.\n", printed());
    }

    @Test
    void namesAreCompletedWithWhatTheyAre() {
        assertEquals(Map.of("n1", "up, rack1", "n2", "down for 9 s, rack2", "n3", "up, rack3"), Described.nodes(node));
        assertEquals(Map.of("default", "causal, N 3"), Described.keyspaces(node));
    }
}
