package io.annulus.monitoring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.admin.Problem;
import io.annulus.api.ring.RingState.Standing;
import io.annulus.api.storage.StorageStatus.State;
import io.annulus.api.watch.NodeEvent;
import io.annulus.spi.storage.Job;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class EventsTest {

    private final FakeAnnulus node = new FakeAnnulus();
    private final Events events = new Events(0);
    private String page;
    private long millis;

    @BeforeEach
    void readPage() throws IOException {
        page = Files.readString(Path.of("../../docs/monitoring.md"));
    }

    @Test
    void whatWasSoFromTheStartIsNoEvent() {
        node.down.add(2);
        assertTold();
        assertTold();
    }

    @Test
    void changesAreToldWithWhatWasBefore() {
        assertTold();
        node.down.add(2);
        assertTold("member/down: n2 is down, was up");
        node.standing = Standing.CONFLICT;
        node.down.clear();
        assertTold("node/standing: the ring state is conflict, was owner", "member/up: n2 is up, was down");
        assertEquals(
                Map.of("member", "n2", "status", "up", "was", "down"),
                events.latest().get(0).details());
        assertEquals(
                List.of("member/up", "node/standing", "member/down"),
                events.latest().stream().map(NodeEvent::topic).toList());
    }

    @Test
    void aNodeThatStopsAndStartsTellsThatAlone() {
        assertTold();
        events.look(new StatusSample(Optional.empty(), Pulse.STEADY, List.of(), List.of(), 5));
        assertEquals("the node stopped", events.latest().get(0).message());
        assertTold("node/started: the node started");
    }

    @Test
    void backupsAreReportedByName() {
        String good = "ff 1 1000 a";
        series(good, false, good, "", "");
        assertTold();
        series("ff 2 2000 b", true, good, "", "");
        assertTold("backup/started: backup 19700101T000002Z-ff-2 started on b");
        series("ff 2 2000 b", false, good, "Backup 19700101T000002Z-ff-2 failed on b. No room.", "");
        assertTold("backup/failed: backup 19700101T000002Z-ff-2 failed: No room.");
        assertEquals(
                Map.of("backup", "19700101T000002Z-ff-2", "member", "b", "cause", "No room."),
                events.latest().get(0).details());
        series("ff 3 3000 b", false, good, "Backup 19700101T000003Z-ff-3 is incomplete. 2 arcs.", "ff 3 3000 b");
        assertTold("backup/incomplete: backup 19700101T000003Z-ff-3 is incomplete: 2 arcs.");
        series("ff 5 5000 a", true, "ff 4 4000 b", "", "");
        assertTold(
                "backup/finished: backup 19700101T000004Z-ff-4 finished",
                "backup/started: backup 19700101T000005Z-ff-5 started on a");
        assertTold();
    }

    @Test
    void aRestoreIsReportedOnceAndStopsTheRunningBackup() {
        series("ff 1 1000 a", true, "", "", "");
        assertTold();
        node.agreed = node.agreed.without("backup").with("restoring/carts", "older 0 0 0");
        assertTold(
                "backup/failed: backup 19700101T000001Z-ff-1 failed: A restore, a clone or an operator ended its series.",
                "restore/started: the restore of backup older started");
        node.agreed = node.agreed.with("restoring/carts", "older 0 0 8");
        assertTold();
        node.agreed = node.agreed.without("restoring/carts");
        assertTold("restore/ended: the restore of backup older ended");
    }

    private void series(String last, boolean isRunning, String good, String failure, String incomplete) {
        node.agreed = node.agreed.with(
                "backup", String.join("\n", "0", last, "" + isRunning, good, "0", "0", failure, incomplete));
    }

    @Test
    void storageAndClock() {
        assertTold();
        node.cause = "12 bytes left";
        node.pulse = Pulse.DOUBTS_CLOCK;
        assertTold(
                "storage/troubled: the storage engine is degraded: 12 bytes left",
                "clock/distrusted: this node's clock differs from most other nodes");
        node.cause = "11 bytes left";
        node.pulse = Pulse.NONE;
        assertTold();
        node.storage = State.FENCED;
        assertEquals("sound", events.latest().get(1).details().get("was"));
        assertTold("storage/fenced: the storage engine is fenced: 11 bytes left");
        node.storage = State.OPEN;
        node.cause = "";
        assertTold("storage/recovered: the storage engine is healthy");
    }

    @Test
    void damageIsToldWhenItGrowsAndWhenItHeals() {
        assertTold();
        node.damaged = 2;
        assertTold("damage/found: table carts has 2 corrupt ranges");
        node.damaged = 1;
        assertTold("damage/healed: table carts has 1 corrupt range");
        node.damaged = 0;
        assertTold("damage/healed: table carts was repaired");
    }

    @Test
    void jobsAreToldButForThoseOfEveryDay() {
        assertTold();
        node.jobs.put("verification", Job.State.RUNNING);
        node.jobs.put("flush", Job.State.RUNNING);
        assertTold("job/started: job 1 (verification) started");
        node.jobs.put("verification", Job.State.DONE);
        node.jobs.put("flush", Job.State.FAILED);
        assertTold("job/finished: job 1 (verification) finished", "job/failed: job 2 (flush) failed: no room");
        node.jobs.clear();
        assertTold();
    }

    @Test
    void anOverloadEndsAfterSomeCalmLooks() {
        assertTold();
        node.refused += 1;
        assertTold("overload/begun: this node is overloaded");
        for (int i = 0; i < 9; i++) {
            assertTold();
        }
        assertTold("overload/ended: this node is no longer overloaded");
    }

    @Test
    void aProblemThatPassesWithinSecondsIsNoEvent() {
        Events patient = new Events();
        for (int second = 0; second < 20; second++) {
            report(
                    Problem.COMPONENT,
                    second > 0 && second < 6 || second > 9 ? new String[] {"It is disabled."} : new String[0]);
            patient.look(node.sight(second));
        }
        assertEquals(
                List.of(15L),
                patient.latest().stream().map(NodeEvent::wallMillis).toList());
    }

    @Test
    void aProblemIsToldOnceWhateverItsFigures() {
        assertTold();
        report(Problem.MEMBERSHIP, "the clock is 700 ms ahead");
        assertTold("problem/found: problem found: the clock is 700 ms ahead");
        report(Problem.MEMBERSHIP, "the clock is 701 ms ahead");
        assertTold();
    }

    @Test
    void problemsOfNodesWhoseNamesDifferInDigitsAreToldApart() {
        for (String name : List.of("node", "node-", "10.0.0.")) {
            report(Problem.MEMBERSHIP, "hints for " + name + "2 wait for 9.5 s");
            events.look(node.sight(millis));
            report(Problem.MEMBERSHIP, "hints for " + name + "2 wait for 61.5 s");
            assertTold();
            report(Problem.MEMBERSHIP, "hints for " + name + "3 wait for 61.5 s");
            assertTold(
                    "problem/found: problem found: " + node.diagnosed.get(0).message(),
                    "problem/gone: problem resolved: hints for " + name + "2 wait for 61.5 s");
        }
    }

    @Test
    void aLinkThatIsDownStaysOneProblemWhileItsCauseChanges() {
        String west = "The link to region west is held up: ";
        String north = "The link to region north is held up: ";
        assertTold();
        report(Problem.REGIONS, west + "connecting");
        assertTold("problem/found: problem found: " + west + "connecting");
        report(Problem.REGIONS, north + "connecting", west + "connection refused");
        assertTold("problem/found: problem found: " + north + "connecting");
        report(Problem.REGIONS, north + "no reply");
        assertTold("problem/gone: problem resolved: " + west + "connection refused");
        assertEquals(
                List.of(1L, 2L, 1L),
                events.latest().stream().map(event -> event.details().get("id")).toList());
    }

    @Test
    void ofTwoProblemsWithOneHeadlineTheRightOneIsResolved() {
        report(Problem.STORAGE, "Storage: 9 bytes left", "Storage: 9 files left");
        assertTold();
        report(Problem.STORAGE, "Storage: 8 files left");
        assertTold("problem/gone: problem resolved: Storage: 9 bytes left");
    }

    @Test
    void theOnlyProblemOfItsKindIsToldAgainOnlyWithAnotherImpact() {
        report(Problem.READS, "Reads of carts fail");
        assertTold();
        report(Problem.READS, "Reads of notes fail");
        assertTold();
        node.diagnosed = List.of(new Problem(Problem.READS, Problem.Impact.NOT_SERVING, "All fail"));
        assertTold("problem/found: problem found: All fail", "problem/gone: problem resolved: Reads of notes fail");
    }

    @Test
    void onlyTheLastAreKept() {
        for (int i = 0; i < 900; i++) {
            node.standing = i % 2 == 0 ? Standing.OWNER : Standing.JOINING;
            events.look(node.sight(i));
        }
        assertEquals(500, events.latest().size());
        assertEquals(899, events.latest().get(0).wallMillis());
    }

    @Test
    void ofManyChangesAtOnceTheFirstAreTold() {
        assertTold();
        for (int i = 0; i < 60; i++) {
            node.jobs.put("snapshot " + i, Job.State.DONE);
        }
        List<NodeEvent> told = events.look(node.sight(1));
        assertEquals(51, told.size());
        assertEquals(
                "10 more events occurred at the same time and were omitted",
                told.get(50).message());
    }

    private void report(String kind, String... messages) {
        node.diagnosed = Stream.of(messages)
                .map(message -> Problem.degraded(kind, message))
                .toList();
    }

    private void assertTold(String... expected) {
        millis++;
        List<NodeEvent> told = events.look(node.sight(millis));
        assertEquals(
                List.of(expected),
                told.stream()
                        .map(event -> event.topic() + ": " + event.message())
                        .toList());
        assertTrue(told.stream().allMatch(event -> event.wallMillis() == millis));
        told.forEach(event -> assertTrue(page.contains("`io/annulus/" + event.topic() + "`"), event.topic()));
    }
}
