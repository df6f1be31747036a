package io.annulus.itests.backup;

import io.annulus.api.Annulus;
import io.annulus.embedded.AnnulusConfig;
import io.annulus.embedded.AnnulusNode;
import java.io.IOException;
import java.nio.file.Path;

/** An embedded node that takes backups until it is killed. The argument is its number. */
public final class SourceNode {
    static final String[] SEEDS = {"127.0.0.1:7701", "127.0.0.1:7702", "127.0.0.1:7703"};

    private SourceNode() {}

    public static void main(String[] arguments) throws IOException {
        String name = "old" + arguments[0];
        AnnulusNode node = Annulus.start(AnnulusConfig.in(Path.of("source", name))
                .withName(name)
                .withRack(name)
                .withAddress("127.0.0.1", 7700 + Integer.parseInt(arguments[0]))
                .withSeeds(SEEDS)
                .with("annulus.backup/path", Path.of("backups").toAbsolutePath().toString())
                .with("annulus.backup/every", "10s")
                .with("annulus.backup/max.age", "1m")
                .with("annulus.backup/keep", "2"));
        try (node) {
            System.in.readAllBytes();
        }
    }

    static Process start(int number) throws IOException {
        return new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "--add-opens=java.base/java.lang=ALL-UNNAMED",
                        "-Xmx384m",
                        "-XX:+UseSerialGC",
                        "-cp",
                        System.getProperty("java.class.path"),
                        SourceNode.class.getName(),
                        Integer.toString(number))
                .redirectErrorStream(true)
                .redirectOutput(Path.of("old" + number + ".log").toFile())
                .start();
    }
}
