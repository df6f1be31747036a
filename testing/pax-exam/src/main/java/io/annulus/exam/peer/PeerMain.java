package io.annulus.exam.peer;

import io.annulus.api.Annulus;
import io.annulus.api.Keyspace;
import io.annulus.api.KeyspaceMode;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.ReadResult;
import io.annulus.api.Sibling;
import io.annulus.api.cluster.Endpoint;
import io.annulus.embedded.AnnulusConfig;
import io.annulus.embedded.AnnulusNode;
import io.annulus.embedded.NodeLimits;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.stream.Collectors;

/**
 * Runs a node until its standard input ends. It says {@code ok} once it can reach a quorum, and answers each line of {@code get KEYSPACE KEY} or
 * {@code put KEYSPACE KEY VALUE}, keys and values in hexadecimal digits, with one line: {@code ok} and the values, or {@code error} and why.
 */
public final class PeerMain {

    private static final int SERVING_SECONDS = 180;
    private static final long MEMORY = 8 << 20;
    private static final long RESERVE = 64 << 20;
    private static final HexFormat HEX = HexFormat.of();

    private PeerMain() {}

    /** Arguments: name, host:port, seeds, data directory, keyspaces as NAME=MODE; several with commas between. */
    public static void main(String[] arguments) throws IOException {
        // Whatever else writes there must not mix with the answers.
        PrintStream answers = System.out;
        System.setOut(System.err);
        try (AnnulusNode node = Annulus.start(config(arguments))) {
            node.awaitServing(SERVING_SECONDS);
            node.awaitMembersUp(arguments[2].split(",").length / 2 + 1, SERVING_SECONDS);
            answers.println("ok ");
            BufferedReader lines = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                answers.println(answer(node, line.split(" ", -1)));
            }
        }
    }

    private static AnnulusConfig config(String[] arguments) {
        Endpoint endpoint = Endpoint.parse(arguments[1]);
        return AnnulusConfig.in(Path.of(arguments[3]))
                .withName(arguments[0])
                .withAddress(endpoint.host(), endpoint.port())
                .withRack(arguments[0])
                .withSeeds(arguments[2].split(","))
                .withLimits(NodeLimits.defaults().withMemory(MEMORY, MEMORY).withReserve(RESERVE))
                .withKeyspaces(Arrays.stream(arguments[4].split(","))
                        .map(PeerMain::keyspace)
                        .toArray(KeyspaceSettings[]::new));
    }

    private static KeyspaceSettings keyspace(String text) {
        String[] parts = text.split("=");
        return KeyspaceSettings.of(parts[0], KeyspaceMode.valueOf(parts[1]), 3);
    }

    private static String answer(AnnulusNode node, String[] words) {
        try {
            Keyspace keyspace = node.keyspace(words[1]);
            byte[] key = HEX.parseHex(words[2]);
            if (words[0].equals("put")) {
                keyspace.put(key, HEX.parseHex(words[3])).toCompletableFuture().join();
                return "ok ";
            }
            List<Sibling> current = keyspace.get(key).toCompletableFuture().join() instanceof ReadResult.Found found
                    ? found.siblings()
                    : List.of();
            return current.stream()
                    .map(sibling -> HEX.formatHex(sibling.value()))
                    .collect(Collectors.joining(",", "ok ", ""));
        } catch (CompletionException e) {
            return "error " + e.getCause().getMessage();
        } catch (IllegalArgumentException e) {
            return "error " + e.getMessage();
        }
    }
}
