package io.annulus.repair.backup.disk;

import io.annulus.api.KeyspaceMode;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.backup.Backup;
import io.annulus.api.backup.BackupFolder;
import io.annulus.repair.backup.Claim;
import java.io.IOException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The file {@code MANIFEST} of a backup, in UTF-8 with line feeds. Slice I of a keyspace is the exact export {@code NAME.I.annulus}.
 *
 * <pre>
 *   annulus-backup 1
 *   SERIES NUMBER START_MILLIS NODE
 *   keyspace NAME KEY=VALUE ...     the keys of its file, with URL-encoded values
 *   slice KEYS BYTES SHA256         for each of its slices, from 0
 *   SHA256                          of all lines before
 * </pre>
 */
record Manifest(Claim claim, List<Part> parts) {
    static final String FILE = "MANIFEST";

    private static final String HEAD = "annulus-backup 1";
    private static final int MOST_BYTES = 16 << 20;

    /** One keyspace. */
    record Part(String keyspace, Map<String, String> settings, List<Slice> slices) {}

    static Manifest read(Path folder) throws IOException {
        Path file = folder.resolve(FILE);
        if (!Files.isRegularFile(file) || Files.size(file) > MOST_BYTES) {
            throw new IOException(file + " is missing or is not a manifest. Copy the backup again, or use another.");
        }
        String text = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
        String body = text.substring(0, text.lastIndexOf('\n', text.length() - 2) + 1);
        if (!sealed(body).equals(text)) {
            throw new IOException(file + " fails its checksum. Copy it again in binary mode, or use another backup.");
        }
        if (!body.startsWith(HEAD + "\n")) {
            throw new IOException(
                    file + " has the format '" + body.lines().findFirst().orElse("") + "', but this release reads '"
                            + HEAD + "'. Use the release that wrote it.");
        }
        try {
            return parse(body.lines().toList());
        } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
            throw new IOException(file + " is invalid. Use another backup. Cause: " + e.getMessage(), e);
        }
    }

    private static Manifest parse(List<String> lines) {
        List<Part> parts = new ArrayList<>();
        for (String line : lines.subList(2, lines.size())) {
            String[] words = line.split(" ");
            if (words[0].equals("keyspace")) {
                Map<String, String> settings = Stream.of(words)
                        .skip(2)
                        .map(word -> word.split("=", 2))
                        .collect(Collectors.toMap(
                                pair -> pair[0], pair -> URLDecoder.decode(pair[1], StandardCharsets.UTF_8)));
                // A valid name cannot lead out of the folder.
                parts.add(new Part(
                        KeyspaceSettings.of(words[1], KeyspaceMode.CAUSAL, 1).name(), settings, new ArrayList<>()));
            } else {
                Part part = parts.get(parts.size() - 1);
                part.slices()
                        .add(new Slice(
                                Slice.fileOf(part.keyspace(), part.slices().size()),
                                Long.parseLong(words[1]),
                                Long.parseLong(words[2]),
                                words[3]));
            }
        }
        return new Manifest(Claim.parse(lines.get(1)), parts);
    }

    /** Writes and syncs it. */
    void write(Path folder) throws IOException {
        StringBuilder body = new StringBuilder(HEAD + "\n" + claim.text() + "\n");
        for (Part part : parts) {
            body.append("keyspace " + part.keyspace());
            new TreeMap<>(part.settings())
                    .forEach((key, value) ->
                            body.append(" " + key + "=" + URLEncoder.encode(value, StandardCharsets.UTF_8)));
            body.append('\n');
            part.slices()
                    .forEach(slice ->
                            body.append("slice " + slice.keys() + " " + slice.bytes() + " " + slice.sha256() + "\n"));
        }
        byte[] bytes = sealed(body.toString()).getBytes(StandardCharsets.UTF_8);
        if (bytes.length > MOST_BYTES) {
            throw new IOException(
                    "The manifest has " + bytes.length + " bytes, but the limit is " + MOST_BYTES + ". Lower slices.");
        }
        Files.write(folder.resolve(FILE), bytes, StandardOpenOption.CREATE_NEW, StandardOpenOption.SYNC);
    }

    /** @param keyspaces none for all */
    Manifest only(Set<String> keyspaces) {
        Set<String> known = summary().keys().keySet();
        if (!known.containsAll(keyspaces)) {
            throw new IllegalStateException("Backup " + claim.name() + " does not have all of the keyspaces "
                    + keyspaces + ". Nothing was changed. Choose from " + known + ".");
        }
        return new Manifest(
                claim,
                parts.stream()
                        .filter(part -> keyspaces.isEmpty() || keyspaces.contains(part.keyspace()))
                        .toList());
    }

    List<Slice> slices() {
        return parts.stream().flatMap(part -> part.slices().stream()).toList();
    }

    Backup summary() {
        return new Backup(
                claim.series(),
                claim.number(),
                claim.startMillis(),
                claim.node().name(),
                parts.stream().collect(Collectors.toMap(Part::keyspace, part -> part.slices().stream()
                        .mapToLong(Slice::keys)
                        .sum())),
                slices().stream().mapToLong(Slice::bytes).sum());
    }

    BackupFolder in(Path folder) {
        return new BackupFolder(folder, Optional.of(summary()), Optional.empty());
    }

    private static String sealed(String body) {
        return body + HexFormat.of().formatHex(Slice.newDigest().digest(body.getBytes(StandardCharsets.UTF_8))) + "\n";
    }
}
