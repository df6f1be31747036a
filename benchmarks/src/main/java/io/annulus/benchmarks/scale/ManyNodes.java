package io.annulus.benchmarks.scale;

import io.annulus.api.ring.RingChange;
import io.annulus.api.ring.RingMember;
import io.annulus.api.ring.Topology;
import io.annulus.benchmarks.harness.ScaleRow;
import io.annulus.embedded.AnnulusNode;
import io.annulus.rig.load.CheckedLoad;
import io.annulus.rig.process.ChildProcess;
import io.annulus.rig.process.LocalCluster;
import io.annulus.shell.doctor.Finding;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Forms a ring in three zones with Aeron's files in memory, and otherwise default settings. Under load it kills some nodes of one zone, and then removes them and joins as many new
 * ones. The arguments are the two numbers of nodes. The doctor examines the ring after each step.
 */
public final class ManyNodes {

    private static final int ZONES = 3;
    private static final int PER_SECOND = 25;
    private static final Pattern BUFFER_ADVICE = Pattern.compile("rmem_max=([0-9]+)");

    private final LocalCluster nodes;
    private final int size;
    private final List<Integer> doomed;
    private final Set<String> checks = new TreeSet<>();
    private int useless;

    private ManyNodes(LocalCluster nodes, int size, int killed) {
        this.nodes = nodes;
        this.size = size;
        doomed = IntStream.range(0, killed).mapToObj(i -> i * ZONES).toList();
    }

    public static void main(String[] arguments) throws IOException, InterruptedException {
        int size = Integer.parseInt(arguments[0]);
        int killed = Integer.parseInt(arguments[1]);
        if (killed < 1 || killed > size / ZONES) {
            throw new IllegalArgumentException(
                    "Expected to kill 1 to " + size / ZONES + " of " + size + " nodes, but got " + killed + ".");
        }
        try (LocalCluster nodes = Rings.zoned(size, killed, ZONES).set("directory", "/dev/shm")) {
            new ManyNodes(nodes, size, killed).run();
        }
    }

    private void run() throws IOException, InterruptedException {
        long start = System.nanoTime();
        ChildProcess apart = Rings.startApart(nodes, doomed.stream().mapToInt(Integer::intValue));
        RingWatch watch = new RingWatch(nodes, List.of(apart));
        List<AnnulusNode> survivors =
                Rings.start(nodes, IntStream.range(0, size).filter(i -> !doomed.contains(i)));
        watch.awaitUp(size);
        watch.awaitRest();
        watch.awaitConnections();
        double formSeconds = (System.nanoTime() - start) / 1e9;
        AnnulusNode desk = survivors.get(0);
        List<RingMember> dead = watch.ring().members().stream()
                .filter(member -> doomed.stream()
                        .map(i -> nodes.node(i).name())
                        .anyMatch(member.node().name()::equals))
                .toList();
        try (CheckedLoad load = new CheckedLoad(survivors, Rings.ZONED_KEYSPACES, PER_SECOND)) {
            load.read(PER_SECOND);
            TimeUnit.SECONDS.sleep(15);
            examine(desk, List.of());
            load.kill(apart);
            watch.awaitUp(size - dead.size());
            examine(desk, dead);
            List<AnnulusNode> added = Rings.start(nodes, IntStream.range(size, size + dead.size()));
            watch.awaitUp(size);
            start = System.nanoTime();
            exchange(desk.topology(), dead, added);
            watch.awaitRest();
            double jobSeconds = (System.nanoTime() - start) / 1e9;
            load.finish();
            examine(desk, dead);
            int lacking = load.countLacking();
            boolean haveJoined = watch.ring().owningMembers() == size
                    && Collections.disjoint(watch.ring().members(), dead);
            ScaleRow.print(
                    String.format(
                            Locale.ROOT,
                            "%d whole nodes in two JVMs, %d operations a second: form, kill %d of one zone, remove them and join as many",
                            size,
                            2 * PER_SECOND,
                            dead.size()),
                    "no lost write; quorum operations go on; the doctor gives no advice that cannot help",
                    haveJoined && load.hasSucceeded() && lacking == 0 && useless == 0,
                    "started in %.0f s, changed in %.0f s; %s; %d keys lack a replica; %d findings cannot help (checks with findings: %s)",
                    formSeconds,
                    jobSeconds,
                    load.summary(),
                    lacking,
                    useless,
                    String.join(", ", checks));
        }
    }

    private static void exchange(Topology topology, List<RingMember> dead, List<AnnulusNode> added) {
        Stream<RingChange> joins = added.stream().map(Rings::joinOf);
        Stream.concat(joins, dead.stream().map(member -> new RingChange.Remove(member.node())))
                .forEach(change -> topology.add(change).toCompletableFuture().join());
        topology.commit(false).toCompletableFuture().join();
    }

    /** Nothing here is broken but the dead nodes, so an error is a false alarm. Only starting or removing them helps, while they are members. */
    private void examine(AnnulusNode desk, List<RingMember> dead) {
        for (Finding finding : EmbeddedDoctor.examine(desk, nodes.directory())) {
            checks.add(finding.check());
            List<RingMember> named = dead.stream()
                    .filter(member -> Pattern.compile("\\b(" + member.node() + "|" + member.endpoint() + ")\\b")
                            .matcher(finding.evidence())
                            .find())
                    .toList();
            boolean helps = finding.check().equals("members-down")
                    ? !named.isEmpty()
                            && desk.annulus()
                                    .ring()
                                    .ring()
                                    .orElseThrow()
                                    .members()
                                    .containsAll(named)
                    : named.isEmpty()
                            && finding.severity() != Finding.Severity.ERROR
                            && !advisesBufferInUse(finding, desk);
            if (!helps) {
                useless++;
                System.err.println("Cannot help: " + finding);
            }
        }
    }

    private static boolean advisesBufferInUse(Finding finding, AnnulusNode desk) {
        Matcher advice = BUFFER_ADVICE.matcher(finding.mend());
        return advice.find()
                && Long.parseLong(advice.group(1))
                        <= desk.annulus().reports(5_000).toCompletableFuture().join().values().stream()
                                .mapToLong(report -> report.figure("transport.socket.buffer.bytes"))
                                .max()
                                .orElseThrow();
    }
}
