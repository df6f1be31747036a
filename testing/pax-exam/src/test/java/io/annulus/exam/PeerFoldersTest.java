package io.annulus.exam;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PeerFoldersTest {

    private static final String FEATURES = "etc/org.apache.karaf.features.cfg";

    @TempDir
    Path home;

    @Test
    void aPeerWithoutTheApplicationHasItsOwnPortAndOnlyAnnulus() throws IOException {
        Files.createDirectories(home.resolve("etc"));
        for (StockKaraf.Port port : StockKaraf.freePorts()) {
            Files.writeString(home.resolve(port.file()), "");
        }
        Files.writeString(home.resolve(StockKaraf.LOGGING), "");
        Files.writeString(home.resolve("etc/system.properties"), "");
        Files.writeString(home.resolve(AnnulusOptions.NODE), "port = 7800\nweight = 2\n");
        Files.writeString(
                home.resolve(FEATURES), "featuresBoot = log/4.4.10, annulus,annulus-exam,exam,test-dependencies\n");

        new PeerFolders(List.of(7800, 7801), "annulus"::equals).write(home);

        assertEquals("log/4.4.10,annulus,annulus-exam", value(FEATURES, "featuresBoot"));
        assertEquals("7801", value(AnnulusOptions.NODE, "port"));
        assertEquals("2", value(AnnulusOptions.NODE, "weight"));
    }

    private String value(String file, String key) throws IOException {
        Properties properties = new Properties();
        try (Reader in = Files.newBufferedReader(home.resolve("peers/peer1").resolve(file))) {
            properties.load(in);
        }
        return properties.getProperty(key);
    }
}
