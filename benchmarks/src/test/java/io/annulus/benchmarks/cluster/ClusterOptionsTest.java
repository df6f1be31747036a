package io.annulus.benchmarks.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterOptionsTest {

    @Test
    void shortModeLeavesTimeForStartingNodesWithinNineMinutes() {
        ClusterOptions options = parse("--short");
        List<Run> runs = Run.plan(options);

        assertEquals(
                List.of(Contender.ANNULUS, Contender.ANNULUS_ONE, Contender.ANNULUS_CAUSAL, Contender.HAZELCAST),
                runs.stream().map(Run::contender).toList());
        double seconds = runs.stream()
                .mapToDouble(run -> run.loadSeconds(options.timing()))
                .sum();
        assertTrue(seconds <= 6.5 * 60, seconds + " s of load");
    }

    @Test
    void everyStoreLosesANodeByDefault() {
        List<Run> runs = Run.plan(ClusterOptions.parse(List.of()));

        assertEquals(
                List.of(
                        Contender.ANNULUS,
                        Contender.ANNULUS_LWW,
                        Contender.HAZELCAST,
                        Contender.CASSANDRA,
                        Contender.IGNITE),
                runs.stream().filter(Run::killsNode).map(Run::contender).toList());
    }

    @Test
    void scalingRunsOncePerClusterSize() {
        List<Run> runs = Run.plan(parse("--stores Annulus --variants default --parts scaling --nodes 3,9"));

        assertEquals(List.of(3, 9), runs.stream().map(Run::nodes).toList());
    }

    @Test
    void largerClustersWarmUpLonger() {
        List<Run> runs = Run.plan(parse("--stores annulus --variants default --parts scaling --nodes 3,9"));

        assertEquals(
                List.of(6, 18), runs.stream().map(run -> run.warmUp().size()).toList());
    }

    @Test
    void onlyChosenVariantsAndStepsRun() {
        List<Run> runs = Run.plan(parse("--short --variants default,causal --steps reads,mix"));

        assertEquals(
                List.of(Contender.ANNULUS, Contender.HAZELCAST),
                runs.stream().map(Run::contender).toList());
        runs.forEach(run -> assertEquals(List.of(Step.MIX, Step.READS), run.steps()));
    }

    @Test
    void largeValuesGetFewerKeys() {
        assertEquals(100_000, parse("--value 100").keys());
        assertEquals(1048, parse("--value 100000").keys());
        assertEquals(50, parse("--value 100000 --keys 50").keys());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--value 15 | from 16 to 500000",
                "--keys 9999999999 | Invalid --keys 9999999999",
                "--keys | needs a value",
                "--keys 10 --keys 20 | given twice",
                "--stores redis | annulus, cassandra, etcd, hazelcast, ignite",
                "--parts scaling --nodes 3,10 | from 3 to 9",
                "--nodes 5 | only to",
                "--stores ignite --parts idle | nothing to measure",
                "--speed 1 | Unknown option '--speed'",
                "short | Expected an option"
            })
    void invalidOptionsAreExplained(String line, String explanation) {
        String message =
                assertThrows(IllegalArgumentException.class, () -> parse(line)).getMessage();

        assertTrue(message.contains(explanation), message);
    }

    private static ClusterOptions parse(String line) {
        return ClusterOptions.parse(List.of(line.split(" ")));
    }
}
