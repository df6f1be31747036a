package io.annulus.itests.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.rig.process.Await;
import io.annulus.rig.process.ChildProcess;
import io.annulus.rig.process.CommandResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code itests/release/proof} in a repository whose commands are stand-ins. */
@Tag("slow")
class ProofScriptTest {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final String PROOF = "exec itests/release/proof ../proof ";
    private static final String SOAK_PASSES = "echo 'Soak: passed, with no stall. See soak.html'";

    @TempDir
    private Path home;

    private String first;

    @BeforeEach
    void begin() throws Exception {
        script("itests/release/proof", Files.readString(Path.of("../release/proof")));
        for (String tool : List.of("java", "ip", "nft", "faketime", "chromedriver", "prometheus", "etcd")) {
            script("bin/" + tool, "");
        }
        script("bin/mvn", """
                echo BUILD SUCCESS
                echo 'Tests run: 1, Skipped: 0, in ManualIT LifecycleIT RollingUpgradeProof FaultsProof ValkeyProof PrometheusTest'
                find "${MAVEN_OPTS##*=}" -name '*.jar' || true
                """);
        script("itests/simulation/general", """
                echo "$1" >>~/seeds
                printf ' 1 causal  9\\n 2 relink  %d  4\\n%d passed, 0 failed\\n' $(($1 == 3501)) "$2"
                [ "$1" = 3501 ]
                """);
        script("itests/order-service", "echo 'Tests run: 3, Skipped: 0, in OrdersIT'");
        script("benchmarks/cluster", "echo 'The report, raw results'");
        shell(0, "git init -q");
        first = commit("itests/soak", SOAK_PASSES);
        proof(0, "start HEAD 1001");
    }

    @Test
    void resumingRunsEachChunkOnce() throws Exception {
        proof(0, "run seeds-3501");
        proof(1, "run seeds-pairs", "seeds-1001 pending", "seeds-pairs pending");

        proof(0, "run", "seeds-8501 passed on " + first, "0 passed on earlier commits, and 0 failed");

        assertEquals(4, Files.readAllLines(home.resolve("seeds")).size());
        shell(0, "cat ../proof/record.tsv", "itests/simulation/general 8501 2500");
        shell(0, "cp ../proof/steps/seeds-{1001,3501}/log");
        proof(0, "repeat seeds-pairs");
        proof(1, "run seeds-pairs");
        shell(0, "cat ../proof/steps/seeds-pairs/log", "Never met: causal with relink");
    }

    @Test
    void aViolationFailsItsChunk() throws Exception {
        commit("itests/simulation/general", "echo '2499 passed, 1 failed'; exit 1");
        proof(0, "move HEAD seeds");

        proof(1, "run seeds-1001", "seeds-1001 failed");
    }

    @Test
    void onlyCommittedFilesAndNoInstalledAnnulusAreUsed() throws Exception {
        shell(0, "mkdir -p ~/cache/io/annulus && touch ~/cache/{library,io/annulus/stale}.jar");
        script("itests/soak", "exit 1");

        proof(0, "run test soak");

        assertFalse(shell(0, "cat ../proof/steps/test/log").contains(".jar"));
        assertFalse(shell(0, "cat ../proof/steps/build-*/log", "library.jar").contains("stale.jar"));
    }

    @Test
    void aFailureStaysUntilItIsRepeatedAndIsShownAfterwards() throws Exception {
        String broken = commit("itests/soak", SOAK_PASSES + "; exit 1");
        proof(0, "move HEAD");
        proof(1, "run soak valkey", "soak failed on " + broken, "valkey passed");
        String fixed = commit("itests/soak", SOAK_PASSES);
        proof(0, "move HEAD");
        proof(1, "run soak", "soak failed on " + broken);

        proof(0, "move HEAD soak");

        proof(0, "run soak", "soak passed on " + fixed, "earlier failed on " + broken);
        proof(1, "status", "valkey passed on " + broken, "1 passed on earlier commits");
        assertTrue(Files.exists(home.resolve("proof/earlier/soak/log")));
    }

    @Test
    void aStepThatLeavesOutItsWorkFails() throws Exception {
        script("bin/mvn", "echo BUILD SUCCESS; echo 'Tests run: 3, Skipped: 3, in ValkeyProof'");
        commit("itests/soak", "echo 'Soak: passed, with no stall. Events not reached: fill. See soak.html'");
        proof(0, "move HEAD");

        proof(1, "run test valkey soak", "test failed", "valkey failed", "soak failed");
    }

    @Test
    void nothingRunsOnAFailedBuild() throws Exception {
        script("bin/mvn", "exit 1");

        proof(1, "run soak", "build-" + first + " failed", "soak pending");
    }

    @Test
    void anInterruptEndsEvenDetachedNodesAndTheStepRunsAgain() throws Exception {
        commit("itests/soak", SOAK_PASSES + """

                [ ! -e ~/held ] || exit 0
                exec 7>~/held && flock 7 && cp "$BASH" ~/java && mkfifo ~/never
                (setsid ~/java -c 'touch ~/ready; read -t 200 <>~/never' &)
                read -t 200 <>~/never
                """);
        proof(0, "move HEAD");
        try (ChildProcess run = ChildProcess.start(command(PROOF + "run soak"), home.resolve("run.log"))) {
            Await.until("the node runs", () -> Files.exists(home.resolve("ready")));
            proof(0, "run valkey", "soak running");
            proof(2, "repeat soak", "soak is running");
            shell(1, "flock -n ~/held true");

            run.signal("TERM");

            assertEquals(143, run.awaitExit(LIMIT));
            shell(0, "flock -n ~/held true");
        }
        proof(0, "run soak", "soak passed", "earlier interrupted");
    }

    @Test
    void badArgumentsChangeNothing() throws Exception {
        String later = commit("itests/soak", "");
        proof(2, "start HEAD", "Usage");
        proof(2, "start HEAD 1e6", "'1e6'");
        proof(2, "start nowhere 5", "'nowhere' is not a commit");
        proof(2, "start HEAD 5", "is not empty");
        proof(2, "run soak seed", "no step 'seed'");
        proof(2, "move HEAD sock", "no step 'sock'");
        shell(2, "itests/release/proof ../other run", "has no proof");
        proof(1, "status", "0 passed on " + first);
        proof(0, "move HEAD");
        proof(2, "move " + first, "does not descend from " + later);
    }

    private String commit(String name, String text) throws Exception {
        script(name, text);
        shell(0, "git add . && git -c user.name=test -c user.email=test@example.org commit -qm change");
        return shell(0, "git rev-parse --short=10 HEAD").strip();
    }

    private void script(String name, String text) throws IOException {
        Path file = home.resolve("source").resolve(name);
        Files.createDirectories(file.getParent());
        assertTrue(
                Files.writeString(file, "#!/usr/bin/env bash\n" + text).toFile().setExecutable(true));
    }

    private void proof(int status, String arguments, String... expected) throws Exception {
        shell(status, PROOF + arguments, expected);
    }

    private String shell(int status, String line, String... expected) throws Exception {
        CommandResult result = CommandResult.of(command(line), Files.createTempFile(home, "shell", ".log"), LIMIT);
        assertEquals(status, result.status(), result.text());
        for (String text : expected) {
            assertTrue(result.text().replaceAll(" +", " ").contains(text), text + " is not in:\n" + result.text());
        }
        return result.text();
    }

    private ProcessBuilder command(String line) {
        ProcessBuilder command = new ProcessBuilder("bash", "-c", "cd ~/source; " + line);
        Map<String, String> environment = command.environment();
        environment.keySet().retainAll(List.of("PATH"));
        environment.put("PATH", home.resolve("source/bin") + ":" + environment.get("PATH"));
        environment.put("HOME", home.toString());
        environment.put("MAVEN_REPOSITORY", home.resolve("cache").toString());
        return command;
    }
}
