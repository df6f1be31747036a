package io.annulus.benchmarks.harness;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.SynchronousQueue;

/** Runs the main method of a benchmark process, and makes sure that the processes it started end with it. */
public final class Program {

    static final String REPLY = "Reply to request ";

    /** The lines of the standard input, on their way from the thread that watches for its end. */
    private static final BlockingQueue<String> REQUESTS = new SynchronousQueue<>();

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
        Runtime.getRuntime().addShutdownHook(new Thread(Program::killDescendants));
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

    /** Runs a {@link ChildProcess}. It ends when the body does, or when the parent dies and the standard input closes. */
    public static void runChild(Body body) throws IOException, InterruptedException {
        Thread watcher = new Thread(Program::awaitEndOfInput, "bench-parent-watcher");
        watcher.setDaemon(true);
        watcher.start();
        Thread.currentThread().setUncaughtExceptionHandler((thread, failure) -> {
            failure.printStackTrace();
            halt(1);
        });
        halt(body.run());
    }

    /** Answers each {@link ChildProcess#request} until the process is killed. Call it inside {@link #runChild}. */
    public static void serve(Server server) throws IOException, InterruptedException {
        for (int number = 1; ; number++) {
            System.out.print(
                    REPLY + number + " " + server.answer(REQUESTS.take()).toLine());
        }
    }

    /** Blocks until the process is killed. */
    public static void awaitKill() throws InterruptedException {
        new CountDownLatch(1).await();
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

    private static void awaitEndOfInput() {
        try {
            BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
            for (String line = input.readLine(); line != null; line = input.readLine()) {
                REQUESTS.put(line);
            }
        } catch (IOException | InterruptedException e) {
            e.printStackTrace();
        }
        halt(1);
    }

    /** Skips the shutdown hooks of the stores, which would wait for nodes that are already dead. */
    private static void halt(int status) {
        killDescendants();
        Runtime.getRuntime().halt(status);
    }

    private static void killDescendants() {
        ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly);
    }
}
