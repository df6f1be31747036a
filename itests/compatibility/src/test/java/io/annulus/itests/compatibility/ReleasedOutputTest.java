package io.annulus.itests.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.annulus.api.Annulus;
import io.annulus.api.watch.NodeWatch;
import io.annulus.embedded.AnnulusNode;
import io.annulus.itests.compatibility.osgi.Container;
import io.annulus.itests.compatibility.osgi.Overrides;
import io.annulus.resp.RespServer;
import io.annulus.rig.process.LocalNode;
import io.annulus.rig.process.NodeProgram;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.management.MBeanAttributeInfo;
import javax.management.MBeanInfo;
import javax.management.MBeanOperationInfo;
import javax.management.MBeanParameterInfo;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import javax.management.openmbean.CompositeData;
import javax.management.openmbean.TabularData;
import org.apache.felix.hc.api.HealthCheck;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a running node shows to scripts and monitoring still includes everything that the release showed. */
@Tag("slow")
class ReleasedOutputTest {

    private static final Pattern LABEL = Pattern.compile("(\\w+)=\"");

    private static final Overrides OVERRIDES = new Overrides();
    private static AnnulusNode node;
    private static RespServer redisPort;
    private static Container container;

    private final RareStates states = new RareStates(node.annulus(), OVERRIDES);
    private final Surface surface = new Surface();

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        LocalNode local = SingleNode.start(directory);
        node = local.embedded();
        redisPort = RespServer.start(node.annulus(), Map.of());
        container = new Container(
                node, OVERRIDES, NodeProgram.config(local.settings()).node(), SingleNode.changedSettings());
    }

    @AfterAll
    static void stop() throws Exception {
        try {
            if (container != null) {
                container.deactivate();
                redisPort.close();
            }
        } finally {
            node.close();
        }
    }

    @BeforeEach
    void healthy() {
        OVERRIDES.clear();
        // The host may have problems of its own, such as a nearly full disk.
        OVERRIDES.answer(Annulus.class, "problems", List.of());
        OVERRIDES.answer(Annulus.class, "clusterProblems", List.of());
    }

    @Test
    void exitCodesAndJsonFields(@TempDir Path folder) throws Exception {
        CommandOutput output = new CommandOutput(container, surface, folder);
        output.run(CommandOutput.HEALTHY);
        states.all();
        output.run(CommandOutput.TROUBLED);
        if (Surface.RECORDING) {
            assertEquals(
                    List.of(),
                    CommandOutput.uncovered(),
                    "Add a line to CommandOutput for these commands, then record again.");
        }
        surface.assertKeeps("command-output");
    }

    @Test
    void prometheusMetrics() throws Exception {
        states.all();
        for (String line :
                new Routes(container).get("/annulus/metrics").body().lines().toList()) {
            String[] words = line.split("[ {]");
            if (line.startsWith("# TYPE ")) {
                surface.offer(words[2], words[3]);
            } else if (!line.startsWith("#")) {
                surface.offer(words[0]);
                LABEL.matcher(line).results().forEach(label -> surface.offer(words[0], "label " + label.group(1)));
            }
        }
        surface.assertKeeps("metrics");
    }

    @Test
    void httpRoutes() throws Exception {
        Routes routes = new Routes(container);
        TreeSet<String> paths = new TreeSet<>();
        routes.patterns()
                .forEach(pattern -> paths.addAll(List.of(pattern.replace("/*", ""), pattern.replace("*", ""))));
        Stream.of(NodeWatch.Question.values())
                .forEach(each -> paths.add("/annulus/health/" + each.name().toLowerCase(Locale.ROOT)));
        for (String path : paths) {
            Routes.Response response = routes.get(path);
            if (response.status != 404 && response.status != 405) {
                surface.offer("GET " + path, response.status == 302 ? "redirects" : response.type);
            }
        }
        surface.assertKeeps("routes");
    }

    @Test
    void healthChecks() throws Exception {
        for (Container.Registration check : container.registrations(HealthCheck.class)) {
            for (String tag : (String[]) check.properties().get(HealthCheck.TAGS)) {
                surface.offer((String) check.properties().get(HealthCheck.NAME), "tag " + tag);
            }
        }
        surface.assertKeeps("health-checks");
    }

    @Test
    void eventTopics() throws Exception {
        new EventScript(container, OVERRIDES, states)
                .run()
                .forEach(event -> event.properties().forEach(name -> surface.offer(event.topic(), name)));
        surface.assertKeeps("events");
    }

    @Test
    void jmxBeans() throws Exception {
        states.all();
        MBeanServer server = ManagementFactory.getPlatformMBeanServer();
        for (ObjectName bean : server.queryNames(new ObjectName("io.annulus:*"), null)) {
            MBeanInfo info = server.getMBeanInfo(bean);
            for (MBeanAttributeInfo attribute : info.getAttributes()) {
                surface.offer(bean.toString(), attribute.getName() + ": " + attribute.getType());
                jmxKeys(bean.toString(), attribute.getName(), server.getAttribute(bean, attribute.getName()));
            }
            for (MBeanOperationInfo operation : info.getOperations()) {
                String parameters = Stream.of(operation.getSignature())
                        .map(MBeanParameterInfo::getType)
                        .collect(Collectors.joining(", "));
                surface.offer(
                        bean.toString(), operation.getName() + "(" + parameters + "): " + operation.getReturnType());
            }
        }
        surface.assertKeeps("jmx");
    }

    /** Tables whose names start with an underscore are internal. */
    private void jmxKeys(String bean, String path, Object value) {
        if (value instanceof TabularData map) {
            for (Object row : map.values()) {
                if (row instanceof CompositeData entry
                        && !entry.get("key").toString().startsWith("_")) {
                    surface.offer(bean, path + "." + entry.get("key"));
                    jmxKeys(bean, path + "." + entry.get("key"), entry.get("value"));
                }
            }
        }
    }
}
