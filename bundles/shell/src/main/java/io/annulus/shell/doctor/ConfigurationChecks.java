package io.annulus.shell.doctor;

import io.annulus.shell.doctor.Check.Fault;
import io.annulus.shell.setting.Change;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The files in Karaf's etc. */
final class ConfigurationChecks {

    static final List<Check> ALL = List.of(
            new Check("unknown-keys", ConfigurationChecks::unknownKeys),
            new Check("unknown-files", ConfigurationChecks::unknownFiles),
            new Check("keyspace-files", ConfigurationChecks::keyspaceFiles),
            new Check("keyspace-refused", ConfigurationChecks::keyspaceRefused),
            new Check("seeds", ConfigurationChecks::seeds),
            new Check("host", ConfigurationChecks::host),
            new Check("cluster-key", ConfigurationChecks::clusterKey),
            new Check("key-file", ConfigurationChecks::keyFile),
            new Check("port", ConfigurationChecks::port));

    private static final String OURS = "annulus";
    private static final int FAR = 3;

    private ConfigurationChecks() {}

    private static Stream<Fault> unknownKeys(Patient patient) {
        return patient.files().stream()
                .filter(file -> KnownKeys.of(file.pid()).isPresent())
                .flatMap(file -> file.entries().keySet().stream()
                        .filter(key -> !Change.isOfKaraf(key))
                        .filter(key -> !KnownKeys.of(file.pid()).orElseThrow().contains(key))
                        .flatMap(key -> Fault.warning(
                                file.place(key) + " has no effect",
                                "what it was to say is not so",
                                "correct it"
                                        + nearest(key, KnownKeys.of(file.pid()).orElseThrow())
                                        + ", or delete the line")));
    }

    private static Stream<Fault> unknownFiles(Patient patient) {
        return patient.files().stream()
                .filter(file -> file.pid().startsWith(OURS) && !file.pid().contains("keyspace"))
                .filter(file -> KnownKeys.of(file.pid()).isEmpty())
                .flatMap(file -> Fault.warning(
                        "nothing reads etc/" + file.name(),
                        "what it was to say is not so",
                        "rename it" + nearest(file.pid(), KnownKeys.pids()) + ", or delete it"));
    }

    /** Karaf takes name-x.cfg for one of several configurations, and name~x.cfg for a single one that nobody reads. */
    private static Stream<Fault> keyspaceFiles(Patient patient) {
        return patient.files().stream()
                .filter(file -> file.pid().startsWith(OURS) && file.pid().contains("keyspace"))
                .filter(file -> KnownKeys.of(file.pid()).isEmpty())
                .flatMap(file -> Fault.error(
                        "etc/" + file.name() + " makes no keyspace",
                        "the keyspace that it describes does not exist",
                        "rename it to annulus.keyspace-NAME.cfg"));
    }

    /** There is a mistake in it, another file has made its keyspace, or its keyspace has another mode than it says. */
    private static Stream<Fault> keyspaceRefused(Patient patient) {
        return patient.annulus().stream().flatMap(annulus -> patient.files().stream()
                .filter(file -> file.pid().startsWith(KnownKeys.KEYSPACE))
                .filter(file -> !isTaken(file, annulus.keyspaceSources()))
                .flatMap(file -> Fault.error(
                        "the node refuses the keyspace of etc/" + file.name(),
                        "nobody can use it on this node, and copies that belong here are missing",
                        "log:display says what is wrong; correct the file")));
    }

    /** A source is no file while {@code kv:set} has changed it for a while. */
    private static boolean isTaken(ConfigurationFile file, Map<String, String> sources) {
        String source = sources.get(file.value("name", file.pid().substring(KnownKeys.KEYSPACE.length())));
        return source != null && (source.equals(file.name()) || !source.endsWith(".cfg"));
    }

    private static Stream<Fault> seeds(Patient patient) {
        ConfigurationFile node = patient.node();
        List<String> seeds = seedsOf(node);
        String self = node.value("host", "127.0.0.1") + ":" + node.value("port", "7800");
        return seeds.isEmpty() || !seeds.stream().allMatch(self::equals)
                ? Stream.empty()
                : Fault.warning(
                        node.place("seeds") + " names this node alone",
                        "it finds no other, and forms a cluster of its own",
                        "name the other founding members too, the same list on each; or leave it empty for a cluster of one");
    }

    private static Stream<Fault> host(Patient patient) {
        ConfigurationFile node = patient.node();
        boolean isLocal = isLoopback(node.value("host", "127.0.0.1"));
        boolean hasRemote = seedsOf(node).stream().anyMatch(seed -> !isLoopback(seed.replaceFirst(":[0-9]+$", "")));
        return !isLocal || !hasRemote
                ? Stream.empty()
                : Fault.error(
                        node.place("host") + " is " + node.value("host", "127.0.0.1")
                                + ", and the seeds are on other machines",
                        "they cannot reach this node at that address",
                        "set it to the address of this machine in their network");
    }

    private static Stream<Fault> clusterKey(Patient patient) {
        boolean isLocal = isLoopback(patient.node().value("host", "127.0.0.1"));
        if (patient.keys().isEmpty() && patient.keyProblem().isEmpty() && !isLocal) {
            return Fault.error(
                    "the cluster has no key",
                    "whoever reaches the port can read and change everything; without insecure.bind.anywhere the node does not start",
                    "kv:cluster-key --new, and copy its file to all nodes");
        }
        return patient.keys().size() < 2
                ? Stream.empty()
                : Fault.note(
                        "the old cluster key " + patient.keys().get(1) + " is still accepted",
                        "who has it is a member",
                        "once all nodes have the new one: kv:cluster-key --forget-old, and copy the file");
    }

    private static Stream<Fault> keyFile(Patient patient) {
        if (patient.keyProblem().isPresent()) {
            return Fault.error(patient.keyProblem().get(), "the node cannot start", "as it says");
        }
        String file = patient.file("annulus.transport").value("key.file", patient.etc() + "/annulus.key");
        return patient.host().text(file).isEmpty() || !patient.host().isOpenToOthers(file)
                ? Stream.empty()
                : Fault.error(
                        "others than its owner can read " + file,
                        "whoever can read it is a member of the cluster",
                        "chmod 600 " + file + "; if somebody may have read it, change the key: kv:cluster-key --new");
    }

    /** A node that runs has its port itself. */
    private static Stream<Fault> port(Patient patient) {
        int port = (int) patient.node().number("port", 7800);
        return patient.annulus().isPresent()
                ? Stream.empty()
                : patient.host().holderOfUdpPort(port).stream()
                        .flatMap(holder -> Fault.error(
                                "UDP port " + port + " is taken by " + holder,
                                "the node cannot start",
                                "stop that process, or set another "
                                        + patient.node().place("port")));
    }

    private static List<String> seedsOf(ConfigurationFile node) {
        return Arrays.stream(node.value("seeds", "").split(","))
                .map(String::strip)
                .filter(seed -> !seed.isEmpty())
                .toList();
    }

    private static boolean isLoopback(String host) {
        return host.startsWith("127.") || host.equals("localhost") || host.equals("::1") || host.equals("[::1]");
    }

    private static String nearest(String word, Collection<String> known) {
        return known.stream()
                .min(Comparator.comparingInt(other -> distance(word, other)))
                .filter(other -> distance(word, other) <= Math.max(FAR, word.length() / 3))
                .map(other -> " to " + other)
                .orElse("");
    }

    /** How many letters must be added, taken out or replaced (Levenshtein 1965). */
    static int distance(String one, String other) {
        int[] row = new int[other.length() + 1];
        Arrays.setAll(row, i -> i);
        for (int i = 1; i <= one.length(); i++) {
            int diagonal = row[0];
            row[0] = i;
            for (int j = 1; j <= other.length(); j++) {
                int replaced = diagonal + (one.charAt(i - 1) == other.charAt(j - 1) ? 0 : 1);
                diagonal = row[j];
                row[j] = Math.min(replaced, 1 + Math.min(row[j], row[j - 1]));
            }
        }
        return row[other.length()];
    }
}
