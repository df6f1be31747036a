package io.annulus.rig.process;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Resource usage of processes and of the machine, from Linux's {@code /proc} (see proc(5)). Any thread. */
public final class ProcFs {

    /** Linux reports CPU time in hundredths of a second (USER_HZ). */
    private static final long MICROS_PER_TICK = 10_000;

    private static final Pattern WHOLE_DISK = Pattern.compile("(vd|sd|xvd)[a-z]|nvme\\d+n\\d+");

    private ProcFs() {}

    /** User and system time of all threads of a process. */
    public static long cpuMicros(long pid) throws IOException {
        return cpuMicros(Files.readString(file(pid, "stat")));
    }

    /** User and system time of the JIT compiler threads of a HotSpot JVM. Threads that have ended are not included. */
    public static long compilerMicros(long pid) throws IOException {
        long micros = 0;
        for (Path thread : list(pid, "task")) {
            micros += readOfThread(thread.resolve("stat"))
                    .filter(stat -> stat.contains(" CompilerThre"))
                    .map(ProcFs::cpuMicros)
                    .orElse(0L);
        }
        return micros;
    }

    /** The entries of a folder of a process, such as {@code fd} or {@code task}. */
    public static List<Path> list(long pid, String folder) throws IOException {
        try (Stream<Path> entries = Files.list(file(pid, folder))) {
            return entries.toList();
        }
    }

    /** Empty if the thread has ended since it was listed. */
    public static Optional<String> readOfThread(Path file) throws IOException {
        try {
            // The kernel truncates names to 15 bytes, possibly inside a UTF-8 sequence.
            return Optional.of(Files.readString(file, StandardCharsets.ISO_8859_1));
        } catch (IOException e) {
            if (Files.exists(file)) {
                throw e;
            }
            return Optional.empty();
        }
    }

    private static long cpuMicros(String stat) {
        // The command name may contain spaces, so counting starts after it, at field 3.
        String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ");
        return (Long.parseLong(fields[14 - 3]) + Long.parseLong(fields[15 - 3])) * MICROS_PER_TICK;
    }

    /** A memory size from the status of a process, such as {@code VmRSS}, in MiB. */
    public static double memoryMib(long pid, String field) throws IOException {
        return field(file(pid, "status"), field) / 1024.0;
    }

    /** An I/O counter of a process, such as {@code write_bytes}. */
    public static long io(long pid, String field) throws IOException {
        return field(file(pid, "io"), field);
    }

    /** Restarts the measurement of {@code VmHWM}, the peak resident memory. */
    public static void resetPeakMemory(long pid) throws IOException {
        Files.writeString(file(pid, "clear_refs"), "5");
    }

    /** CPU time of the whole machine: user, nice, system and interrupts. */
    public static long machineBusyMicros() throws IOException {
        return machineMicros(1, 2, 3, 6, 7);
    }

    /** CPU time that the hypervisor gave to other machines. */
    public static long machineStealMicros() throws IOException {
        return machineMicros(8);
    }

    /** Flush requests that all disks have completed. Kernels before 5.5 do not count them. */
    public static long diskFlushes() throws IOException {
        return Files.readAllLines(Path.of("/proc/diskstats")).stream()
                .map(line -> line.trim().split("\\s+"))
                .filter(fields ->
                        fields.length > 18 && WHOLE_DISK.matcher(fields[2]).matches())
                .mapToLong(fields -> Long.parseLong(fields[18]))
                .sum();
    }

    /** The load average of the last minute. */
    public static double loadAverage() throws IOException {
        return Double.parseDouble(Files.readString(Path.of("/proc/loadavg")).split(" ")[0]);
    }

    private static long machineMicros(int... columns) throws IOException {
        String[] fields = Files.readAllLines(Path.of("/proc/stat")).get(0).split("\\s+");
        return Arrays.stream(columns)
                        .mapToLong(column -> Long.parseLong(fields[column]))
                        .sum()
                * MICROS_PER_TICK;
    }

    private static long field(Path file, String name) throws IOException {
        for (String line : Files.readAllLines(file)) {
            if (line.startsWith(name + ":")) {
                return Long.parseLong(line.split("\\s+")[1]);
            }
        }
        throw new IOException(file + " has no field " + name + ". The process may have exited.");
    }

    private static Path file(long pid, String name) {
        return Path.of("/proc", Long.toString(pid), name);
    }
}
