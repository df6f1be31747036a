package io.annulus.shell.command;

import static io.annulus.shell.command.FakeTopology.job;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.ring.RingChange;
import io.annulus.api.ring.RingJob.State;
import io.annulus.shell.CommandException;
import java.util.List;
import org.junit.jupiter.api.Test;

class JobCommandsTest extends CommandFixture {

    private static final RingChange CHANGE = new RingChange.Join(FakeNode.THIRD);

    @Test
    void planIsShownAndDropped() throws Exception {
        node.topology.planned.add(CHANGE);
        PlanCommand plan = new PlanCommand();
        plan.discard = true;
        plan.run(node.node(), out);
        plan.run(node.node(), out);

        assertEquals("""
                Discarded: n3 joins
                Nothing is planned on this node. Each node has its own plan. Plan changes with kv:join, kv:decommission, \
                kv:replace, kv:remove, kv:weight or kv:keyspace-alter.
                """, printed());
    }

    @Test
    void recoverPrintsTheNameThatConfirmsIt() throws Exception {
        RecoverCommand recover = new RecoverCommand();
        recover.run(node.node(), out);
        assertTrue(printed().endsWith("kv:recover --confirm annulus\n"), printed());
        recover.confirm = "shop";
        assertTrue(failure(() -> recover.run(node.node(), out)).contains("cluster.name (default: annulus)"));
    }

    @Test
    void anEmptyOrRefusedPlanIsNotCommitted() throws Exception {
        CommitCommand commit = new CommitCommand();
        assertTrue(failure(() -> commit.run(node.node(), out)).startsWith("Nothing is planned on this node"));
        node.topology.planned.add(CHANGE);
        node.topology.refusals.add("two copies would be in rack3");
        assertEquals(
                "The plan violates the replica placement rules: two copies would be in rack3. Run kv:plan"
                        + " --discard to discard it, or kv:commit --despite-refusals to commit it anyway.",
                failure(() -> commit.run(node.node(), out)));
        new PlanCommand().run(node.node(), out);
        assertTrue(printed().contains("refused  two copies would be in rack3\n"), printed());
        assertTrue(printed().contains("kv:commit --despite-refusals to commit the plan"), printed());

        commit.despiteRefusals = true;
        commit.run(node.node(), out);
        assertEquals("commit true", node.topology.asked);
    }

    @Test
    void aJobIsFollowedFromItsWaitToItsEnd() throws Exception {
        node.topology.planned.add(CHANGE);
        node.topology.looks.addAll(List.of(
                job(0, State.WAITING, 0, "job 6 is under way", CHANGE),
                job(8, State.COPYING, 10, "n3 copies", CHANGE),
                job(8, State.COPYING, 20, "n3 copies", CHANGE),
                job(8, State.FINISHING, 40, "n1 uses an older ring", CHANGE),
                job(8, State.DONE, 40, "", CHANGE)));
        CommitCommand commit = new CommitCommand();
        commit.follow = true;
        commit.run(node.node(), out);

        assertEquals("""
                Committed: n3 joins. It starts when the running job ends. Run kv:jobs to see both.
                job 0 waiting: job 6 is under way
                job 8 copying, 25.0 % (10 of 40 ranges, 10.0 MiB): n3 copies
                job 8 finishing, 100.0 % (40 of 40 ranges, 40.0 MiB): n1 uses an older ring
                job 8 done, 100.0 % (40 of 40 ranges, 40.0 MiB)
                """, printed());
    }

    @Test
    void aTerminalRewritesItsLine() throws Exception {
        node.columns = 20;
        node.topology.looks.addAll(
                List.of(job(8, State.COPYING, 20, "n3 copies", CHANGE), job(8, State.DONE, 40, "", CHANGE)));
        JobCommand job = command("8");
        job.follow = true;
        job.run(node.node(), out);

        assertEquals(
                "\rjob 8 copying, 50.0\u001b[K\rjob 8 done, 100.0 %\u001b[K"
                        + "\rjob 8 done, 100.0 % (40 of 40 ranges, 40.0 MiB)\u001b[K\n",
                printed());
    }

    @Test
    void anInterruptLeavesTheJobRunning() {
        node.isInterrupted = true;
        node.topology.looks.add(job(8, State.COPYING, 10, "n3 copies", CHANGE));
        JobCommand job = command("8");
        job.follow = true;
        assertThrows(InterruptedException.class, () -> job.run(node.node(), out));

        assertTrue(printed().endsWith("The job continues. Run kv:job --follow 8 to follow it again.\n"), printed());
        assertEquals("", node.topology.asked);
    }

    @Test
    void aJobThatIsCancelledOrForgottenFailsWhoFollowsIt() {
        node.topology.looks.addAll(
                List.of(job(8, State.COPYING, 10, "n3 copies", CHANGE), job(8, State.CANCELLED, 10, "", CHANGE)));
        JobCommand job = command("8");
        job.follow = true;
        job.json = true;
        assertEquals("Job 8 was cancelled. The ring is unchanged.", failure(() -> job.run(node.node(), out)));
        node.topology.looks.add(job(8, State.COPYING, 10, "n3 copies", CHANGE));
        assertTrue(failure(() -> job.run(node.node(), out)).startsWith("Job 8 is no longer listed"));
        assertEquals("", printed());
    }

    @Test
    void jobsAreListed() throws Exception {
        node.topology.looks.add(job(8, State.COPYING, 20, "n3 copies", CHANGE));
        new JobsCommand().run(node.node(), out);

        assertEquals("""
                Job | State   | Streamed | Changes  | Explanation
                ----+---------+----------+----------+------------
                5   | done    | 100.0 %  |          |
                8   | copying | 50.0 %   | n3 joins | n3 copies
                """, printed().replaceAll(" +\n", "\n"));
    }

    @Test
    void aJobIsShownNodeByNode() throws Exception {
        node.topology.looks.add(job(8, State.COPYING, 20, "n3 copies", CHANGE));
        command("8").run(node.node(), out);

        assertEquals("""
                job      8, copying: n3 copies
                change   n3 joins
                throttle 32.0 MiB/s per streaming node
                Node | Ranges | Streamed | Received | Problem
                -----+--------+----------+----------+-----------
                n3   | 40     | 20       | 20.0 MiB | n1 is slow
                """, printed());
    }

    @Test
    void aJobIsPrintedAsJson() throws Exception {
        JobCommand job = command("5");
        job.json = true;
        job.run(node.node(), out);

        assertEquals(
                "{\"id\":5,\"state\":\"DONE\",\"explanation\":\"\",\"changes\":[],\"bytesPerSecond\":33554432,"
                        + "\"ranges\":40,\"rangesDone\":40,\"bytes\":41943040,\"progress\":[{\"node\":\"n3\",\"ranges\":40,"
                        + "\"rangesDone\":40,\"bytes\":41943040,\"problem\":\"\"}]}\n",
                printed());
    }

    @Test
    void aJobIsSteered() throws Exception {
        JobCommand job = command("8");
        job.pause = true;
        assertSteered("pause 8", job);
        job.pause = false;
        job.resume = true;
        assertSteered("resume 8", job);
        job.resume = false;
        job.cancel = true;
        assertSteered("cancel 8", job);
        job.throttle = "1MiB";
        assertTrue(failure(() -> job.run(node.node(), out)).contains("Use only one of"));
        job.cancel = false;
        assertSteered("throttle 8 to 1048576", job);
        job.throttle = "1000";
        assertTrue(failure(() -> job.run(node.node(), out)).contains("'1000' is below the minimum of 1KiB per second"));
    }

    @Test
    void aJobThatIsNotThereIsNamed() {
        assertEquals("There is no job 9. Jobs: 5.", failure(() -> command("9").run(node.node(), out)));
        assertEquals(
                "'x' is not a job id. Run kv:jobs to list the jobs.",
                failure(() -> command("x").run(node.node(), out)));
    }

    @Test
    void anOptionBehindANameIsNoName() {
        JobCommand job = new JobCommand();
        job.id = List.of("8", "--follow");
        assertEquals(
                "Expected a name, but got --follow. Put options before or after all arguments.",
                failure(() -> job.run(node.node(), out)));
        job.id = List.of("8", "9");
        assertEquals("Expected one argument, but got: 8 9", failure(() -> job.run(node.node(), out)));
    }

    private void assertSteered(String asked, JobCommand command) throws Exception {
        command.run(node.node(), out);
        assertEquals(asked, node.topology.asked);
    }

    private static String failure(org.junit.jupiter.api.function.Executable command) {
        return assertThrows(CommandException.class, command).getMessage();
    }

    private static JobCommand command(String id) {
        JobCommand command = new JobCommand();
        command.id = List.of(id);
        return command;
    }
}
