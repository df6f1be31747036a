package io.annulus.repair.backup.disk;

import io.annulus.api.bulk.Records;
import io.annulus.api.bulk.StoredRecord;
import io.annulus.api.transfer.FileFormat;
import io.annulus.api.transfer.Progress;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Optional;

/** One file of a backup. */
record Slice(String file, long keys, long bytes, String sha256) {
    private static final int BUFFER_BYTES = 1 << 16;

    static String fileOf(String keyspace, int index) {
        return keyspace + "." + index + ".annulus";
    }

    /** Decodes a new file in the pass that hashes it, so that no manifest vouches for bytes that cannot be imported. */
    static Slice readBack(Path file, Records records, Runnable step) throws IOException {
        MessageDigest digest = newDigest();
        long keys = 0;
        try (InputStream in =
                new BufferedInputStream(new DigestInputStream(Files.newInputStream(file), digest), BUFFER_BYTES)) {
            FileFormat.Source source = FileFormat.EXACT.read(in, records);
            for (Optional<StoredRecord> next = source.next(); next.isPresent(); next = source.next()) {
                keys += next.get().values().isEmpty() ? 0 : 1;
                step.run();
            }
        }
        return new Slice(
                file.getFileName().toString(),
                keys,
                Files.size(file),
                HexFormat.of().formatHex(digest.digest()));
    }

    void checkSize(Path folder) throws IOException {
        Path path = folder.resolve(file);
        if (!Files.isRegularFile(path)) {
            throw damaged(path, "is missing");
        }
        if (Files.size(path) != bytes) {
            throw damaged(path, "has " + Files.size(path) + " bytes instead of " + bytes);
        }
    }

    void verify(Path folder, Progress progress) throws IOException {
        checkSize(folder);
        MessageDigest digest = newDigest();
        try (InputStream in = Files.newInputStream(folder.resolve(file))) {
            byte[] buffer = new byte[BUFFER_BYTES];
            double done = 0;
            for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
                digest.update(buffer, 0, read);
                done += read;
                progress.at((long) (keys * (done / bytes)), done / bytes);
            }
        }
        if (!HexFormat.of().formatHex(digest.digest()).equals(sha256)) {
            throw damaged(folder.resolve(file), "fails its checksum");
        }
    }

    static MessageDigest newDigest() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("This JVM lacks SHA-256, which backups need.", e);
        }
    }

    private static IOException damaged(Path path, String how) {
        return new IOException(path + " " + how + ". Copy it again, or name the folder of another backup.");
    }
}
