package io.annulus.benchmarks.cluster;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.benchmarks.harness.Result;
import io.annulus.benchmarks.harness.Results;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClusterReportTest {

    @Test
    void ratiosCompareMediansWithHazelcastAndUpdatesWithOwnWrites() {
        String report = render(
                window("annulus", "writes", 100),
                window("annulus", "writes", 900),
                window("annulus", "writes", 200),
                window("annulus-causal", "writes", 50),
                window("annulus-one", "reads", 3000),
                window("hazelcast", "writes", 400),
                window("hazelcast", "reads", 1000));

        assertTrue(report.contains("| Plain puts, synced, ops/s | 200 | 0.50 | 400 |"), report);
        assertTrue(report.contains("| Reads at R = 1, ops/s | 3,000 | 3.00 | 1,000 |"), report);
        assertTrue(report.contains("| update(), ops/s | 50.0 | 0.25 | - |"), report);
        assertFalse(report.contains("Idle"), report);
    }

    @Test
    void errorsOfAllWindowsAreShown() {
        String report = render(
                window("annulus", "mix", 100).put("failed", 2).put("first_failure", "timeout"),
                window("annulus", "mix", 100).put("failed", 1).put("wrong", 1),
                window("annulus", "mix", 100));

        assertTrue(report.contains("| 3 failed, 1 wrong |"), report);
        assertTrue(report.contains("First failure of annulus rates mix: timeout"), report);
    }

    private static Result window(String store, String step, double rate) {
        return new Result()
                .put("part", "rates")
                .put("store", store)
                .put("nodes", "3")
                .put("step", step)
                .put("ops_per_s", rate);
    }

    private static String render(Result... windows) {
        return new ClusterReport(new Results(List.of(windows))).render().replaceAll(" +", " ");
    }
}
