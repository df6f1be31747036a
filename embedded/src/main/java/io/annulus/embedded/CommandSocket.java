package io.annulus.embedded;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.util.UUID;
import jdk.net.ExtendedSocketOptions;

/**
 * A Unix domain socket in a new directory that only this user can enter. It is not in the data directory, whose path may be too long for a socket, and
 * whose permissions a volume mount may widen.
 */
final class CommandSocket implements AutoCloseable {

    private static final String NAME = "s";

    /** A socket's path has at most 106 bytes. This leaves room for the directory's name and a client's {@code /proc/PID/root}. */
    private static final int MAX_PARENT_BYTES = 44;

    private final Path directory;
    private final UserPrincipal owner;
    private final ServerSocketChannel channel;

    private CommandSocket(Path directory) throws IOException {
        this.directory = directory;
        PosixFileAttributes attributes = Files.readAttributes(directory, PosixFileAttributes.class);
        if (!PosixFilePermissions.toString(attributes.permissions()).endsWith("------")) {
            throw new IOException("the file system of " + directory + " does not keep other users out");
        }
        this.owner = attributes.owner();
        this.channel = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
    }

    /** @param node identifies the node on this host, so that the socket of its last crash can be removed */
    static CommandSocket open(Path temporary, String node) throws IOException {
        Path parent = temporary.toAbsolutePath();
        String prefix = "annulus-kv-"
                + UUID.nameUUIDFromBytes(node.getBytes(UTF_8)).toString().substring(0, 8) + "-";
        Path directory = Files.createTempDirectory(
                parent.toString().getBytes(UTF_8).length > MAX_PARENT_BYTES ? Path.of("/tmp") : parent, prefix);
        try {
            CommandSocket socket = new CommandSocket(directory);
            socket.bind(prefix);
            return socket;
        } catch (IOException e) {
            remove(directory);
            throw e;
        }
    }

    private void bind(String prefix) throws IOException {
        try (DirectoryStream<Path> earlier = Files.newDirectoryStream(directory.getParent(), prefix + "*")) {
            for (Path stale : earlier) {
                if (!stale.equals(directory)
                        && Files.isDirectory(stale, LinkOption.NOFOLLOW_LINKS)
                        && Files.getOwner(stale, LinkOption.NOFOLLOW_LINKS).equals(owner)) {
                    remove(stale);
                }
            }
            channel.bind(UnixDomainSocketAddress.of(path()));
        } catch (IOException e) {
            channel.close();
            throw e;
        }
    }

    Path path() {
        return directory.resolve(NAME);
    }

    UserPrincipal owner() {
        return owner;
    }

    SocketChannel accept() throws IOException {
        return channel.accept();
    }

    /** Whether a client runs as the node's user. A runtime without {@code jdk.net} cannot ask, and relies on the directory's permissions. */
    boolean admits(SocketChannel client) throws IOException {
        return ModuleLayer.boot().findModule("jdk.net").isEmpty()
                || client.getOption(ExtendedSocketOptions.SO_PEERCRED).user().equals(owner);
    }

    @Override
    public void close() throws IOException {
        channel.close();
        remove(directory);
    }

    private static void remove(Path directory) throws IOException {
        Files.deleteIfExists(directory.resolve(NAME));
        Files.deleteIfExists(directory.resolve(ClientJar.NAME));
        Files.deleteIfExists(directory);
    }
}
