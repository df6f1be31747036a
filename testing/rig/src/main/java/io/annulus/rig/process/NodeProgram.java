package io.annulus.rig.process;

import io.annulus.embedded.AnnulusConfig;
import io.annulus.embedded.AnnulusNode;
import java.io.BufferedReader;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The main class of a node in a child JVM. Its arguments are settings, as {@code FILE/KEY=VALUE}, and {@code --} begins those of a further
 * node. It answers {@link NodeCommands}; a test with its own work or commands calls {@link #run} from its own main method. SIGTERM stops the
 * nodes cleanly.
 */
public final class NodeProgram {

    /** What a child prints once it serves and takes requests. */
    public static final String READY = "The node is ready.";

    static final String NEXT_NODE = "--";
    static final String AWAIT_MEMBERS = "rig-await-members";
    static final int START_SECONDS = 600;

    /** What runs beside a node. */
    public interface Application {
        /** Called with the first node once it serves. */
        ChildProgram.Commands start(AnnulusNode node) throws Exception;
    }

    private NodeProgram() {}

    public static void main(String[] settings) {
        run(settings, NodeProgram::commands);
    }

    /** The standard commands, which need the keyspace {@code default} only when one is sent. */
    public static ChildProgram.Commands commands(AnnulusNode node) {
        return line -> new NodeCommands(node, NodeCommands.USAGE).answer(line);
    }

    /** Starts the nodes and the application, and answers requests. Never returns. */
    public static void run(String[] settings, Application application) {
        ChildProgram.run(() -> {
            List<AnnulusNode> nodes = new ArrayList<>();
            for (int from = 0; from < settings.length; ) {
                List<String> own = Stream.of(settings)
                        .skip(from)
                        .takeWhile(word -> !word.equals(NEXT_NODE))
                        .toList();
                nodes.add(start(config(own)));
                from += own.size() + 1;
            }
            if (nodes.isEmpty()) {
                throw new IllegalArgumentException(
                        "Expected settings, such as annulus.node/data.directory=/var/annulus.");
            }
            nodes.forEach(node -> node.awaitServing(START_SECONDS));
            ChildProgram.Commands commands = application.start(nodes.get(0));
            System.out.println(READY);
            ChildProgram.serve(request ->
                    request.startsWith(AWAIT_MEMBERS) ? awaitMembers(nodes.get(0), request) : commands.answer(request));
            return 0;
        });
    }

    private static String awaitMembers(AnnulusNode node, String request) {
        node.awaitMembersUp(Integer.parseInt(request.split(" ")[1]), START_SECONDS);
        return "up";
    }

    /** Starts a node that stops cleanly when this JVM exits. Unlike {@link #config}, it works with the jars of every release. */
    public static AnnulusNode start(AnnulusConfig config) {
        AnnulusNode node = config.start();
        Runtime.getRuntime().addShutdownHook(new Thread(node::close, "rig-shutdown"));
        return node;
    }

    /** Runs a node for a terminal: prints {@code ready}, and answers each line without a prefix until {@code quit} or the end of the input. */
    public static void runInteractive(AnnulusConfig config, int ringSeconds, InputStream input, String usage) {
        try (AnnulusNode node = start(config)) {
            node.awaitServing(ringSeconds);
            System.out.println("ready");
            new BufferedReader(new InputStreamReader(input, StandardCharsets.UTF_8))
                    .lines()
                    .takeWhile(line -> !line.equals("quit"))
                    .map(new NodeCommands(node, usage)::answer)
                    .forEach(System.out::println);
        }
    }

    /** Applies the settings in order. The node has the keyspaces that they name, or {@code default} if they name none. */
    public static AnnulusConfig config(List<String> settings) {
        AnnulusConfig config = AnnulusConfig.in(Path.of("data"));
        if (settings.stream().anyMatch(setting -> setting.startsWith("annulus.keyspace-"))) {
            config = config.withKeyspaces();
        }
        for (String setting : settings) {
            String[] pair = setting.split("=", 2);
            if (pair.length < 2) {
                throw new IllegalArgumentException("Expected KEY=VALUE, but got '" + setting + "'.");
            }
            config = config.with(pair[0], pair[1]);
        }
        return config;
    }
}
