package io.annulus.rig.process;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.SynchronousQueue;

/** The child's side of a {@link ChildProcess}: it answers requests, and does not outlive its parent. Call it from the main thread. */
public final class ChildProgram {

    static final String REPLY = "Reply to request ";

    /** The lines of the standard input, on their way from the thread that watches for its end. */
    private static final BlockingQueue<String> REQUESTS = new SynchronousQueue<>();

    /** Answers each request with one line. An exception ends the process, which fails the request. */
    public interface Commands {
        String answer(String request) throws IOException, InterruptedException;
    }

    /** The work of a process. */
    public interface Body {
        /** Returns the exit status. */
        int run() throws Exception;
    }

    private ChildProgram() {}

    /** Ends the process when the body returns or throws, or when the parent dies and the standard input closes. */
    public static void run(Body body) {
        Await.NEW_THREAD.execute(ChildProgram::readInput);
        int status = 1;
        try {
            status = body.run();
        } catch (Exception | Error e) {
            e.printStackTrace();
        } finally {
            halt(status);
        }
    }

    /** Answers each {@link ChildProcess#request} until the process ends. Call it inside {@link #run}. */
    public static void serve(Commands commands) throws IOException, InterruptedException {
        for (int number = 1; ; number++) {
            System.out.print(REPLY + number + " " + commands.answer(REQUESTS.take()) + "\n");
        }
    }

    /** Blocks until the process is killed. */
    public static void awaitKill() throws InterruptedException {
        new CountDownLatch(1).await();
    }

    public static void killDescendants() {
        ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly);
    }

    private static void readInput() {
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
}
