package io.annulus.itests.general;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.Keyspace;
import io.annulus.api.WriteOptions;
import io.annulus.api.admin.Problem;
import io.annulus.api.backup.BackupFolder;
import io.annulus.api.transfer.Progress;
import io.annulus.backup.BackupConfig;
import io.annulus.backup.disk.NodeBackups;
import io.annulus.rig.sim.RingSetup;
import io.annulus.rig.sim.SimulatedRing;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A simulated ring whose nodes have the backup service, and the steps that tests of backups share. */
final class BackupRing implements AutoCloseable {
    final BackupNodes services = new BackupNodes();

    /** Each runs once, after the call that its key names: {@code KEYSPACE METHOD}, or {@code NODE KEYSPACE METHOD}. */
    final Map<String, Runnable> after = new HashMap<>();

    /** The pages that each node has written. */
    final Map<Integer, Integer> pages = new TreeMap<>();

    /** The calls of each node, by {@code NODE METHOD}. */
    final Map<String, Integer> calls = new TreeMap<>();

    /** Runs before a node writes a page. */
    Writing writing = node -> {};

    SimulatedRing ring;

    interface Writing {
        void on(int node) throws IOException;
    }

    /** One backup an hour, of which one is kept. */
    static BackupConfig hourly(Path directory, int slices) {
        return new BackupConfig(
                Optional.of(directory),
                new BackupConfig.Schedule(3_600_000, 0, 7_200_000),
                1,
                Set.of(),
                slices,
                1,
                Optional.empty());
    }

    static BackupConfig withoutPath() {
        return BackupNodes.config(Optional.empty(), 3_600_000, 1);
    }

    /** Starts the nodes, and gives them four seconds. */
    SimulatedRing start(RingSetup setup, IntFunction<BackupConfig> configs) {
        return serve(setup.seams(services).boot(), configs);
    }

    /** The same for a ring that was wired with {@link #services}. */
    SimulatedRing serve(SimulatedRing started, IntFunction<BackupConfig> configs) {
        ring = started;
        ring.all().forEach(node -> services.add(ring.at(node), configs.apply(node), new Observer(node)));
        ring.seconds(4);
        return ring;
    }

    @Override
    public void close() {
        services.close();
    }

    /** Written in format 9. Never change its files. */
    static Path frozen() {
        return Path.of("src/test/resources/backup-format-9").toAbsolutePath();
    }

    NodeBackups service(int node) {
        return services.of(ring.at(node)).orElseThrow();
    }

    /** @return null if the node was killed */
    <T> T run(int node, BackupNodes.Command<T> command) {
        return services.command(ring.at(node), command).getNow(null);
    }

    /** The message with which a command fails. */
    String refusal(int node, BackupNodes.Command<?> command) {
        return assertThrows(CompletionException.class, () -> run(node, command)).getMessage();
    }

    BackupFolder create(int node) {
        until(() -> service(node).status().running().isEmpty());
        return run(node, () -> service(node).create(BackupNodes.VIRTUAL));
    }

    BackupFolder restore(int node, Path backup) {
        return run(node, () -> service(node).restore(backup, Set.of(), BackupNodes.VIRTUAL));
    }

    void assertRefused(String reason, Path backup) {
        assertHas(refusal(1, () -> service(1).restore(backup, Set.of(), BackupNodes.VIRTUAL)), reason);
    }

    /** Collects the notes of a command, whose pauses take virtual time. */
    static Progress noting(List<String> notes) {
        return new Progress() {
            @Override
            public void at(long keys, double share) {}

            @Override
            public void note(String text) {
                notes.add(text);
            }

            @Override
            public void pause(Duration time) {
                Coroutine.pause(time);
            }
        };
    }

    static void assertHas(String text, String part) {
        assertTrue(text.contains(part), text);
    }

    /** The name of the last good backup, once there is one. */
    String lastGood(int node) {
        until(() -> service(node).status().lastGood().isPresent());
        return service(node).status().lastGood().orElseThrow().name();
    }

    String problem(int node) {
        return String.join("", ring.problems(node, Problem.BACKUP));
    }

    void restart(int node) {
        ring.node(node).crash();
        ring.node(node).restart();
        ring.seconds(4);
    }

    void until(BooleanSupplier condition) {
        for (int second = 0; !condition.getAsBoolean(); second++) {
            assertTrue(
                    second < 200, () -> service(ring.running().get(0)).status().toString());
            ring.seconds(1);
        }
    }

    Keyspace keyspace(String name) {
        return ring.at(ring.running().get(0)).keyspace(name).orElseThrow();
    }

    /** Writes the keys {@code k0} and so on to all owners, each with its name as its value. */
    void fill(String keyspace, int keys) {
        WriteOptions options =
                keyspace(keyspace).settings().linearizable() ? WriteOptions.defaults() : WriteOptions.all();
        ring.each(keys, key -> keyspace(keyspace).put(bytes("k" + key), bytes("k" + key), options));
    }

    /** How many of the keys of {@link #fill} have their value. */
    long filled(String keyspace, int keys) {
        return IntStream.range(0, keys)
                .mapToObj(key -> bytes("k" + key))
                .filter(key -> ring.await(keyspace(keyspace).get(key)).values().stream()
                        .anyMatch(value -> Arrays.equals(key, value)))
                .count();
    }

    static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private final class Observer implements BackupNodes.Observer {
        private final int node;

        Observer(int node) {
            this.node = node;
        }

        @Override
        public void called(String keyspace, String method) {
            calls.merge(node + " " + method, 1, Integer::sum);
            Stream.of(keyspace + " " + method, node + " " + keyspace + " " + method)
                    .flatMap(call -> Stream.ofNullable(after.remove(call)))
                    .forEach(Runnable::run);
        }

        @Override
        public void writing() throws IOException {
            writing.on(node);
            pages.merge(node, 1, Integer::sum);
        }
    }
}
