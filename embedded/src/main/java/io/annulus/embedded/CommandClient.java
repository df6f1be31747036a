package io.annulus.embedded;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarFile;

/**
 * The program in {@link ClientJar}. It is that jar's only class, so it must use nothing but {@code java.base} and have no nested class.
 *
 * <p>A request is the terminal's width (0 for none), the number of words, and each word as its length and UTF-8 bytes. The reply is a series of frames:
 * a kind, a length and bytes. The last has the exit code in place of the length. All numbers are 32-bit, big-endian.
 */
final class CommandClient {

    static final String SOCKET = "Annulus-Socket";
    static final String PROCESS = "Annulus-Process";

    static final int EXIT = 0;
    static final int OUTPUT = 1;
    static final int ERROR = 2;

    private static final int DEFAULT_COLUMNS = 80;

    private CommandClient() {}

    public static void main(String[] words) {
        System.exit(
                run(Path.of(System.getProperty("java.class.path")), List.of(words), columns(), System.out, System.err));
    }

    /** Runs a command on the node that wrote the jar, and returns the exit code. */
    static int run(Path jar, List<String> words, int columns, PrintStream out, PrintStream err) {
        SocketChannel channel;
        try {
            channel = SocketChannel.open(UnixDomainSocketAddress.of(socketOf(jar)));
        } catch (IOException e) {
            err.println("Cannot reach the node of " + jar + ": " + e
                    + ". Check that it is running, and run this as its user, on its host or in its container.");
            return 1;
        }
        try (channel) {
            send(channel, words, columns);
            return receive(new DataInputStream(Channels.newInputStream(channel)), out, err);
        } catch (IOException e) {
            err.println("The connection to the node ended before the command did, so its outcome is unknown: " + e);
            return 1;
        }
    }

    static Path socketOf(Path jar) throws IOException {
        try (JarFile file = new JarFile(jar.toFile())) {
            Attributes manifest = file.getManifest().getMainAttributes();
            Path named = Path.of(manifest.getValue(SOCKET));
            // A service can have a /tmp of its own.
            Path inService = Path.of("/proc", manifest.getValue(PROCESS), "root", named.toString());
            Path socket = Files.notExists(named) && Files.exists(inService) ? inService : named;
            if (!Files.getOwner(socket.getParent(), LinkOption.NOFOLLOW_LINKS).equals(Files.getOwner(jar))) {
                throw new IOException(socket + " belongs to another user");
            }
            return socket;
        }
    }

    private static void send(SocketChannel channel, List<String> words, int columns) throws IOException {
        DataOutputStream request = new DataOutputStream(new BufferedOutputStream(Channels.newOutputStream(channel)));
        try {
            request.writeInt(columns);
            request.writeInt(words.size());
            for (String word : words) {
                byte[] bytes = word.getBytes(UTF_8);
                request.writeInt(bytes.length);
                request.write(bytes);
            }
            request.flush();
        } catch (IOException refused) {
            // A node that refuses a request stops reading it, and its reply says why.
            channel.shutdownOutput();
        }
    }

    private static int receive(DataInputStream reply, PrintStream out, PrintStream err) throws IOException {
        for (int kind = reply.readInt(); kind != EXIT; kind = reply.readInt()) {
            PrintStream stream = kind == OUTPUT ? out : err;
            stream.writeBytes(reply.readNBytes(reply.readInt()));
            if (stream.checkError()) {
                // The reader of a pipe has gone.
                return 1;
            }
        }
        return reply.readInt();
    }

    private static int columns() {
        if (!isTerminal()) {
            return 0;
        }
        String width = System.getenv().getOrDefault("COLUMNS", "");
        return width.matches("[1-9][0-9]{1,3}") ? Integer.parseInt(width) : DEFAULT_COLUMNS;
    }

    private static boolean isTerminal() {
        try {
            return Files.readSymbolicLink(Path.of("/proc/self/fd/1")).toString().matches("/dev/(pts/|tty|console).*");
        } catch (IOException withoutProc) {
            return System.console() != null;
        }
    }
}
