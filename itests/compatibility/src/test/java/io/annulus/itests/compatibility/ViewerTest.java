package io.annulus.itests.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.Annulus;
import io.annulus.api.HintStatus;
import io.annulus.api.Keyspace;
import io.annulus.embedded.AnnulusNode;
import io.annulus.itests.compatibility.osgi.Container;
import io.annulus.itests.compatibility.osgi.Overrides;
import io.annulus.rig.artifact.Artifact;
import io.annulus.rig.process.LocalNode;
import io.annulus.rig.process.NodeProgram;
import java.io.IOException;
import java.io.StringReader;
import java.lang.management.ManagementFactory;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.management.MBeanAttributeInfo;
import javax.management.MBeanOperationInfo;
import javax.management.MBeanParameterInfo;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import javax.management.RuntimeMBeanException;
import javax.security.auth.Subject;
import org.apache.karaf.jaas.boot.principal.RolePrincipal;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.w3c.dom.Element;

/** Runs every command, option and MBean operation as a viewer on a real node, without Karaf's own check of the ACL files. */
@Tag("slow")
@Timeout(300)
class ViewerTest {

    /** The methods of the node's services that change nothing. A viewer's command may call no other. */
    private static final Set<String> READS = Set.of("""
            Annulus.awaitHints Annulus.clients Annulus.clusterProblems Annulus.diagnose Annulus.endpoints
            Annulus.hints Annulus.hotKeys
            Annulus.keyspace Annulus.keyspaceSources Annulus.keyspaces Annulus.maintenance Annulus.members
            Annulus.operations Annulus.opinions Annulus.problems Annulus.reach Annulus.reports Annulus.ring
            Annulus.status Annulus.tombstones Backups.gaps Backups.list Backups.status Backups.verify EventLoop.fault
            EventLoop.tryExecute HybridClock.confirmed HybridClock.isTrusted HybridClock.isUndecided Integrity.quarantined Keyspace.changes
            Keyspace.get Keyspace.getTimed Keyspace.iterate Keyspace.leases Keyspace.records Keyspace.settings Keyspace.watch Leases.list
            JvmAccess.description Network.counters Network.pathMtus Network.peers Network.stages NodeRuntime.clock NodeRuntime.loop NodeRuntime.problems
            NodeRuntime.stages NodeWatch.events Records.configuration Records.open Regions.catchUp Regions.name Regions.survey Repairs.cleanup
            Repairs.doubts Repairs.stages Repairs.status Snapshots.list StorageEngine.figures StorageEngine.integrity
            StorageEngine.jobs StorageEngine.snapshots StorageEngine.space StorageEngine.stages StorageEngine.status StorageEngine.usage Topology.jobs
            Topology.plan Topology.upgradeStatus
            ConfirmedTime.isConfirmed HttpExposure.failure HttpExposure.openAddresses Settings.names Settings.nowMillis Settings.of
            StrayFiles.foreignEntries StrayFiles.undeletedFiles EventLoop.delays Delays.slowest
            """.split("\\s+"));

    private static final Overrides OVERRIDES = new Overrides(ViewerTest::observe);
    private static final Properties ACL = new Properties();
    private static final Set<String> CALLED = new ConcurrentSkipListSet<>();
    private static AnnulusNode node;
    private static Container container;
    private static Console console;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        LocalNode local = SingleNode.start(directory);
        node = local.embedded();
        container = new Container(
                node,
                OVERRIDES,
                NodeProgram.config(local.settings()).node(),
                SingleNode.changedSettings(),
                Container.withCommandAcl(ACL));
        console = new Console(container);
        OVERRIDES.answer(Annulus.class, "heldHints", new HintStatus(1, 1, 1));
        OVERRIDES.answer(Annulus.class, "hotKeys", CompletableFuture.completedFuture(List.of()));
        OVERRIDES.edit(
                Annulus.class,
                "keyspace",
                found -> ((Optional<?>) found).map(keyspace -> OVERRIDES.wrap(Keyspace.class, keyspace)));
    }

    /** Counts only the calls of commands, because the monitoring bundles poll the same services. Ends those that follow changes for ever. */
    private static void observe(Method method) {
        if (StackWalker.getInstance()
                .walk(frames -> frames.anyMatch(frame -> frame.getClassName().startsWith("io.annulus.shell.")))) {
            CALLED.add(method.getDeclaringClass().getSimpleName() + "." + method.getName());
        }
        if (Set.of("watch", "changes").contains(method.getName())) {
            throw new IllegalStateException("The test does not wait for changes.");
        }
    }

    @AfterAll
    static void stop() throws Exception {
        try {
            container.deactivate();
        } finally {
            node.close();
        }
    }

    @Test
    void noCommandOrOptionChangesAnythingEvenIfTheAclAllowsIt() throws Exception {
        useAcl("* = viewer, ssh");
        Map<String, String> changes = new TreeMap<>();
        for (Map.Entry<String, Class<?>> command : Console.commands().entrySet()) {
            for (String line : CommandLines.of(command.getKey(), command.getValue())) {
                CALLED.clear();
                String error = error("viewer ssh", line);
                assertFalse(error.startsWith("org.apache.karaf"), line + " was not parsed: " + error);
                CALLED.stream()
                        .filter(method -> isRefusal(error) || !READS.contains(method))
                        .forEach(method -> changes.putIfAbsent(method, line));
            }
        }
        assertEquals(Map.of(), changes, "Add a method to READS only if it changes nothing.");
    }

    @Test
    void viewersKeepAllElseThatTheShippedAclGivesThem() throws Exception {
        Element features = Artifact.parse(Files.readAllBytes(Path.of("../../features/src/main/feature/feature.xml")));
        useAcl(Artifact.elements(features, "config").stream()
                .filter(config -> config.getAttribute("name").endsWith("acl.kv"))
                .findAny()
                .orElseThrow()
                .getTextContent());
        List<String> refused = new ArrayList<>();
        for (Map.Entry<String, Class<?>> command : Console.commands().entrySet()) {
            if (ACL.getProperty(command.getKey().substring("kv:".length())).contains("viewer")) {
                for (String line : CommandLines.of(command.getKey(), command.getValue())) {
                    if (isRefusal(error("viewer", line))) {
                        refused.add(line);
                    }
                }
            }
        }
        assertEquals(List.of("kv:hints --held drop"), refused, "List a read-only option in CommandCall.");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            hints = viewer, manager, admin | viewer        | kv:hints --held=replay    | false
            hints = viewer, monitor        | monitor       | kv:hints --held drop      | false
            hints = viewer, manager, admin | admin viewer  | kv:hints --held drop      | true
            hints[/.*--held.*/] = operator | operator      | kv:hints --held drop      | true
            hints[/.*--held.*/] = viewer   | viewer        | kv:hints --held drop      | false
            flush = manager, admin         | manager       | kv:flush                  | true
            put = admin, writer # comment  | viewer writer | kv:put a b                | true
            get = reader                   | reader        | kv:put a b                | false
            get = viewer                   | viewer        | kv:get a                  | true
            repair = viewer                | viewer        | kv:repair --status        | true
            repair = viewer                | viewer        | kv:repair --status --stop | false
            * = viewer                     | viewer        | kv:cluster-key            | false
            * = viewer                     | viewer        | kv:set --revert           | false
            * = viewer                     | viewer ssh    | kv:demo stop              | false
            ''                             | viewer        | kv:put a b                | false
            ''                             | admin         | kv:put a b                | true
            """)
    void aChangeNeedsAdminOrARoleThatIsNamedForIt(String acl, String roles, String line, boolean isAllowed)
            throws Exception {
        useAcl(acl);
        String error = error(roles, line);
        assertTrue(isAllowed ? error.isEmpty() : isRefusal(error), error);
    }

    @Test
    void aConsoleWithoutAUserMayMakeChanges() throws Exception {
        useAcl("hints = viewer");
        CALLED.clear();
        assertEquals(Optional.empty(), console.run("kv:hints --held drop").error());
        assertTrue(CALLED.contains("Annulus.releaseHeldHints"), CALLED.toString());
    }

    @Test
    void mbeansLetAViewerOnlyReadAttributes() throws Exception {
        MBeanServer server = ManagementFactory.getPlatformMBeanServer();
        Set<String> refused = new TreeSet<>();
        for (ObjectName bean : server.queryNames(new ObjectName("io.annulus:*"), null)) {
            for (MBeanAttributeInfo attribute : server.getMBeanInfo(bean).getAttributes()) {
                as("viewer", () -> server.getAttribute(bean, attribute.getName()));
            }
            for (MBeanOperationInfo operation : server.getMBeanInfo(bean).getOperations()) {
                String[] types = Stream.of(operation.getSignature())
                        .map(MBeanParameterInfo::getType)
                        .toArray(String[]::new);
                Exception error = assertThrows(
                        CompletionException.class,
                        () -> as(
                                "viewer",
                                () -> server.invoke(bean, operation.getName(), new Object[types.length], types)));
                Exception refusal = assertInstanceOf(RuntimeMBeanException.class, error.getCause());
                assertInstanceOf(SecurityException.class, refusal.getCause());
                refused.add(operation.getName());
            }
        }
        assertEquals(declaredOperationsAndSetters(), refused);

        ObjectName storage = new ObjectName("io.annulus:type=Storage");
        String[] text = {String.class.getName()};
        assertInstanceOf(
                String.class,
                as("admin", () -> server.invoke(storage, "createSnapshot", new Object[] {"admin"}, text)));
        assertInstanceOf(String.class, server.invoke(storage, "createSnapshot", new Object[] {"nobody"}, text));
    }

    /** Includes the MBeans that only a node in Karaf registers. */
    private static Set<String> declaredOperationsAndSetters() throws IOException {
        return Artifact.bundles().values().stream()
                .flatMap(bundle -> bundle.read("io/annulus", "(?!.*/shaded/).*MX?Bean\\.class").keySet().stream())
                .flatMap(file -> Stream.of(
                        Artifact.load("io.annulus." + file.replace(".class", "").replace('/', '.'))
                                .getMethods()))
                .filter(method ->
                        method.getParameterCount() > 0 || !method.getName().matches("(get|is)[A-Z].*"))
                .map(Method::getName)
                .collect(Collectors.toSet());
    }

    private static void useAcl(String text) throws IOException {
        ACL.clear();
        ACL.load(new StringReader(text));
    }

    private static boolean isRefusal(String error) {
        return error.contains("needs the role admin");
    }

    private static String error(String roles, String line) {
        return as(roles, () -> console.run(line)).error().orElse("");
    }

    private static <T> T as(String roles, Callable<T> action) {
        Subject user = new Subject();
        Stream.of(roles.split(" ")).map(RolePrincipal::new).forEach(user.getPrincipals()::add);
        return Subject.callAs(user, action);
    }
}
