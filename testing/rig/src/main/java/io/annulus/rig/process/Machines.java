package io.annulus.rig.process;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.stream.Stream;

/**
 * Gives nodes in child processes, Karafs too, a disk or a network path of their own. Both live in a user namespace, so they need no root,
 * change nothing on the host, and vanish with their processes. Assign them before the first node starts. One thread.
 */
public final class Machines implements AutoCloseable {
    private static final List<String> UNSHARE = List.of("unshare", "--map-root-user", "--mount", "--net");
    private static final int MAX_PATHS = 250;

    private final LocalCluster cluster;
    private final Namespace shared;
    private final List<Namespace> opened = new ArrayList<>();
    private final Map<LocalNode, List<String>> prefixes = new HashMap<>();
    private final Map<LocalNode, OwnPath> withPath = new HashMap<>();
    private final Queue<OwnPath> released = new ArrayDeque<>();
    private int paths;

    private Machines(LocalCluster cluster, Namespace shared) {
        this.cluster = cluster;
        this.shared = shared;
        opened.add(shared);
    }

    public static Machines of(LocalCluster cluster) throws IOException, InterruptedException {
        return new Machines(cluster, Namespace.open(UNSHARE, cluster.directory()));
    }

    /** Why this machine cannot provide disks, if so. The directory takes a log. */
    public static Optional<String> obstacleToDisks(Path directory) throws IOException, InterruptedException {
        return obstacle("Disks need user namespaces and util-linux", "mount -t tmpfs tmpfs .", directory);
    }

    /** Why this machine cannot provide paths, if so. The directory takes a log. */
    public static Optional<String> obstacleToPaths(Path directory) throws IOException, InterruptedException {
        return obstacle(
                "Paths need user namespaces, util-linux, iproute2 and nftables",
                "ip link add type veth; nft add table inet probe; " + OwnPath.FORWARD,
                directory);
    }

    private static Optional<String> obstacle(String needs, String probe, Path directory)
            throws IOException, InterruptedException {
        String script = "PATH=$PATH:/usr/sbin:/sbin; " + String.join(" ", UNSHARE) + " sh -ec '" + probe + "'";
        CommandResult result = CommandResult.of(
                new ProcessBuilder("sh", "-c", script), directory.resolve("probe.log"), Duration.ofMinutes(1));
        return result.status() == 0
                ? Optional.empty()
                : Optional.of(needs + ": " + result.text().strip());
    }

    /** Moves the node's data directory to an empty disk. The size includes the node's {@code reserve.bytes}. */
    public OwnDisk disk(LocalNode node, long bytes) throws IOException, InterruptedException {
        requireStopped(node, "disk");
        Path mountPoint = shared.directory().resolve(node.name() + "-disk");
        OwnDisk disk = new OwnDisk(shared, mountPoint, bytes);
        admit(node).in(mountPoint.resolve("data"));
        return disk;
    }

    /**
     * Moves the node to an address behind a gateway of its own. It then reaches only the other nodes with a path, and this JVM reaches it only
     * through its standard input or a Unix domain socket. The cluster needs {@link LocalCluster#withClusterKey}.
     */
    public OwnPath path(LocalNode node) throws IOException, InterruptedException {
        requireStopped(node, "path");
        if (paths == MAX_PATHS && released.isEmpty()) {
            throw new IllegalStateException(
                    "All " + MAX_PATHS + " paths are taken. Reuse a node that has one, or release it.");
        }
        OwnPath path =
                released.isEmpty() ? new OwnPath(shared, newNetwork(), newNetwork(), ++paths) : released.remove();
        admit(node).at(path.host()).under(this::requireAllPaths);
        withPath.put(node, path);
        prefixes.put(node, path.enter());
        return path;
    }

    /** Starts a DNS server for the nodes with a path. It needs dnsmasq, and ends with the calling thread at the latest. */
    public NameServer nameServer() throws IOException, InterruptedException {
        return new NameServer(shared);
    }

    static void requireStopped(LocalNode node, String what) {
        if (node.isRunning()) {
            throw new IllegalStateException(node.name() + " is running. Give it its " + what + " before it starts.");
        }
    }

    /** Lets a later node take the path of one that will not start again. */
    public void release(LocalNode node) {
        released.add(withPath.get(node));
    }

    private ProcessBuilder requireAllPaths(ProcessBuilder unchanged) {
        for (LocalNode node : cluster.nodes()) {
            if (!withPath.containsKey(node)) {
                throw new IllegalStateException(
                        node.name() + " has no path, so nodes with one cannot reach it. Call path() for every node.");
            }
        }
        return unchanged;
    }

    private Namespace newNetwork() throws IOException, InterruptedException {
        Namespace network = shared.withNewNetwork();
        opened.add(network);
        return network;
    }

    private LocalNode admit(LocalNode node) {
        if (prefixes.putIfAbsent(node, shared.enter()) == null) {
            node.under(builder -> builder.command(
                    new ArrayList<>(Stream.concat(prefixes.get(node).stream(), builder.command().stream())
                            .toList())));
        }
        return node;
    }

    @Override
    public void close() {
        opened.forEach(namespace -> namespace.holder().kill());
    }
}
