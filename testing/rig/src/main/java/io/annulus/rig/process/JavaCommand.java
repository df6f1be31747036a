package io.annulus.rig.process;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Builds the command line of a child JVM, which uses the same Java installation as this one. Any thread. */
public final class JavaCommand {

    /** Options for a JVM that starts quickly and shares the machine with several others. */
    public static final List<String> SMALL = List.of("-Xmx384m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC");

    private JavaCommand() {}

    /**
     * Like {@link #SMALL}, for a JVM that encrypts much. Only the optimizing compiler uses the CPU's instructions for AES, so it compiles the
     * ciphers and nothing else. Writes a file into {@code directory}.
     */
    public static List<String> smallWithFastEncryption(Path directory) throws IOException {
        Path directives = Files.writeString(directory.resolve("compiler.json"), """
        [{match: "com/sun/crypto/provider/*.*", c2: {Exclude: false}}, {match: "*.*", c2: {Exclude: true}}]
        """);
        return List.of(
                "-Xmx384m",
                "-XX:+UseSerialGC",
                "-XX:+UnlockDiagnosticVMOptions",
                "-XX:CompilerDirectivesFile=" + directives.toAbsolutePath(),
                "-XX:CompileCommand=quiet",
                "-XX:-C1ProfileBranches",
                "-XX:-C1ProfileCalls",
                "-XX:-C1ProfileCheckcasts",
                "-XX:TypeProfileLevel=0",
                "-XX:Tier4InvocationThreshold=30000",
                "-XX:Tier4CompileThreshold=100000");
    }

    /** The command for a main class on the class path of this JVM. */
    public static List<String> of(Path directory, List<String> options, Class<?> main, List<String> arguments)
            throws IOException {
        // The child has another working directory.
        String classPath = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(entry -> new File(entry).getAbsolutePath())
                .collect(Collectors.joining(File.pathSeparator));
        return of(directory, options, classPath, main.getName(), arguments);
    }

    /** The command, with the JVM's temporary files in {@code directory}, which is created. */
    public static List<String> of(
            Path directory, List<String> options, String classPath, String mainClass, List<String> arguments)
            throws IOException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.add("-Djava.io.tmpdir=" + Files.createDirectories(directory));
        command.add("-XX:+PerfDisableSharedMem");
        command.add("-Dorg.slf4j.simpleLogger.defaultLogLevel=warn");
        command.addAll(options);
        command.addAll(List.of("-cp", classPath, mainClass));
        command.addAll(arguments);
        return command;
    }

    /** Options that open packages, given as {@code module/package}, to the class path. */
    public static List<String> opens(String... packages) {
        return Stream.of(packages)
                .map(name -> "--add-opens=" + name + "=ALL-UNNAMED")
                .toList();
    }
}
