package io.annulus.benchmarks.harness;

import io.annulus.rig.process.ChildProgram;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;

/** Runs the main method of a benchmark process, and makes sure that the processes it started end with it. */
public final class Program {

    /** The JVM option that an embedded node needs. */
    public static final String OPENS = "--add-opens=java.base/java.lang=ALL-UNNAMED";

    private Program() {}

    /** Answers the requests of the parent process. */
    public interface Server {
        Result answer(String request) throws IOException, InterruptedException;
    }

    /** The work of a process. */
    public interface Body {
        /** Returns the exit status. */
        int run() throws IOException, InterruptedException;
    }

    /** Runs a command that a user typed. Exits with 0 on success, 1 if the benchmark failed and 2 for invalid options. */
    public static void runCommand(String usage, List<String> arguments, Body body) throws InterruptedException {
        if (arguments.contains("--help") || arguments.contains("-h")) {
            System.out.print(usage);
            return;
        }
        Runtime.getRuntime().addShutdownHook(new Thread(ChildProgram::killDescendants));
        try {
            System.exit(body.run());
        } catch (IllegalArgumentException e) {
            System.err.println(e.getMessage() + " See --help.");
            System.exit(2);
        } catch (IOException e) {
            System.err.println("The benchmark failed: " + e);
            System.exit(1);
        }
    }

    /** Returns what the parser makes of the arguments, or prints the usage and exits: with 0 for {@code --help}, and with 2 if they are invalid. */
    public static <T> T parseOrExit(String usage, String[] arguments, Callable<T> parser) throws Exception {
        if (List.of(arguments).contains("--help")) {
            System.out.println(usage);
            System.exit(0);
        }
        try {
            return parser.call();
        } catch (IllegalArgumentException e) {
            System.err.println(e.getMessage() + "\n" + usage);
            System.exit(2);
            throw e;
        }
    }

    /** Answers each {@link Result#ask} until the process is killed. Call it inside {@link ChildProgram#run}. */
    public static void serve(Server server) throws IOException, InterruptedException {
        ChildProgram.serve(request -> server.answer(request).toJson());
    }

    /** Creates an adapter that may have been compiled separately, through its constructor without parameters. */
    public static <T> T instantiate(String className, Class<T> type) {
        try {
            return Class.forName(className)
                    .asSubclass(type)
                    .getDeclaredConstructor()
                    .newInstance();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Cannot create " + className + ".", e);
        }
    }
}
