package io.annulus.benchmarks.transport;

import io.annulus.benchmarks.harness.Program;
import io.annulus.benchmarks.harness.Station;
import io.annulus.rig.process.ChildProcess;
import io.annulus.rig.process.ChildProgram;
import io.annulus.rig.process.Directories;
import io.annulus.rig.process.JavaCommand;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The other side, in a process of its own: answers until it is killed. */
final class EchoMain {

    static final String BARE = "bare";
    static final String SEALED = "sealed";
    static final String PLAIN = "plain";
    static final String STARTED = "The echo has started.";

    private EchoMain() {}

    /** Starts an echo, and deletes the files of the previous one. */
    static ChildProcess start(String kind, Path directory, int port, int asker) throws IOException {
        Path own = directory.resolve("echo");
        Directories.deleteTree(own);
        List<String> arguments = List.of(kind, own.toString(), "" + port, "" + asker);
        return ChildProcess.start(
                JavaCommand.of(own, List.of("-Xmx1g", Program.OPENS), EchoMain.class, arguments),
                own.resolve("echo.log"));
    }

    /** Arguments: what kind of echo, a directory, its port, and the port of who asks. */
    public static void main(String[] arguments) {
        Path directory = Path.of(arguments[1]);
        int port = Integer.parseInt(arguments[2]);
        ChildProgram.run(() -> {
            System.out.println(STARTED);
            if (arguments[0].equals(BARE)) {
                new BareAeron(directory, port, Integer.parseInt(arguments[3])).echo();
            } else {
                new Station(directory, port, arguments[0].equals(SEALED)).echo(Optional.empty());
            }
            ChildProgram.awaitKill();
            return 0;
        });
    }
}
