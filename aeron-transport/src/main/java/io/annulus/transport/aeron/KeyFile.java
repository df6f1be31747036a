package io.annulus.transport.aeron;

import io.annulus.transport.seal.ClusterKey;
import io.annulus.transport.seal.Keyring;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * The file of a cluster's keys, the same on all its nodes: a line for each key, the one in use first; a line that begins with # says something to people. Any
 * thread, but one at a time writes.
 */
public final class KeyFile {

    private static final String HEAD =
            "# Annulus cluster keys. Anyone who has this file can read and change all data in the cluster.\n";
    private static final Set<PosixFilePermission> OTHERS = EnumSet.of(
            PosixFilePermission.GROUP_WRITE, PosixFilePermission.OTHERS_READ, PosixFilePermission.OTHERS_WRITE);

    private final Path path;

    public KeyFile(Path path) {
        this.path = Objects.requireNonNull(path, "path").toAbsolutePath().normalize();
    }

    /** Where it is. */
    public Path path() {
        return path;
    }

    /**
     * The keys; none when there is no file.
     *
     * @throws IOException when the file cannot be read, or holds no key, or more than two
     */
    public List<ClusterKey> read() throws IOException {
        List<String> lines;
        try {
            lines = Files.readAllLines(path);
        } catch (NoSuchFileException e) {
            return List.of();
        }
        List<ClusterKey> keys = new ArrayList<>();
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i).strip();
            if (!line.isEmpty() && !line.startsWith("#")) {
                try {
                    keys.add(ClusterKey.ofText(line));
                } catch (IllegalArgumentException e) {
                    throw new IOException(
                            "line " + (i + 1) + " of " + path + ": " + e.getMessage()
                                    + "; copy the file from a node that has a valid one",
                            e);
                }
            }
        }
        if (keys.isEmpty()
                || keys.size() > Keyring.MOST
                || keys.stream().distinct().count() < keys.size()) {
            throw new IOException(path + " contains " + keys.size()
                    + " cluster keys; expected one key, or two different keys during key rotation; copy the file"
                    + " from a node that has a valid one, or delete it to run the cluster without a key");
        }
        return keys;
    }

    /** The keys that messages are sealed with; empty when there is no file. */
    public Optional<Keyring> keyring() throws IOException {
        List<ClusterKey> keys = read();
        return keys.isEmpty() ? Optional.empty() : Optional.of(new Keyring(keys));
    }

    /** Whether anybody but its owner can change it, or anybody outside its group can read it. Kubernetes mounts secrets group-readable. */
    public boolean isOpenToOthers() throws IOException {
        return Files.getFileStore(path).supportsFileAttributeView("posix")
                && Files.getPosixFilePermissions(path).stream().anyMatch(OTHERS::contains);
    }

    /**
     * Puts a new key before the one in use, which stays good for nodes that do not have the new one yet.
     *
     * @return all keys
     * @throws IOException when the file cannot be read or written, or holds two keys already
     */
    public List<ClusterKey> renew() throws IOException {
        List<ClusterKey> keys = new ArrayList<>(read());
        if (keys.size() == Keyring.MOST) {
            throw new IOException(
                    path + " already contains two keys; once all nodes have the new key, remove the old one first"
                            + " (kv:cluster-key --forget-old)");
        }
        byte[] secret = new byte[ClusterKey.BYTES];
        new SecureRandom().nextBytes(secret);
        keys.add(0, new ClusterKey(secret));
        write(keys);
        return keys;
    }

    /**
     * Forgets the old key.
     *
     * @return the one that is left
     * @throws IOException when the file cannot be read or written, or holds no second key
     */
    public List<ClusterKey> forgetOld() throws IOException {
        List<ClusterKey> keys = read();
        if (keys.size() < Keyring.MOST) {
            throw new IOException(path + " contains no old key");
        }
        write(keys.subList(0, 1));
        return keys.subList(0, 1);
    }

    /** All of it or nothing, also after a power cut. */
    private void write(List<ClusterKey> keys) throws IOException {
        StringBuilder text = new StringBuilder(HEAD);
        keys.forEach(key -> text.append(key.text()).append('\n'));
        Path temporary = path.resolveSibling(path.getFileName() + ".tmp");
        Files.deleteIfExists(temporary);
        Files.createFile(temporary, ownerOnly());
        Files.writeString(temporary, text);
        try (FileChannel channel = FileChannel.open(temporary, StandardOpenOption.WRITE)) {
            channel.force(true);
        }
        Files.move(temporary, path, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }

    private FileAttribute<?>[] ownerOnly() throws IOException {
        return Files.getFileStore(path.getParent()).supportsFileAttributeView("posix")
                ? new FileAttribute<?>[] {
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"))
                }
                : new FileAttribute<?>[0];
    }
}
