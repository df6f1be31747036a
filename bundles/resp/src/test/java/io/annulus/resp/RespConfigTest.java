package io.annulus.resp;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RespConfigTest {
    @TempDir
    Path directory;

    @Test
    void theDefaultAddressIsLoopback() {
        assertTrue(RespConfig.of(Map.of()).address().getAddress().isLoopbackAddress());
    }

    @Test
    void aPasswordWithoutTlsOpensNoOtherAddress() throws IOException {
        assertTrue(refusal(Map.of("host", "0.0.0.0")).contains("not a loopback"));
        assertTrue(refusal(Map.of("host", "0.0.0.0", "users.file", file("ada read-only * 0123456789abcdef")))
                .contains("not a loopback"));
    }

    @Test
    void aUsersFileMayHaveAByteOrderMarkAndWindowsLineEnds() throws IOException {
        String users = file((char) 0xFEFF + "ada read-only * 0123456789abcdef\r\n");
        assertTrue(RespConfig.of(Map.of("users.file", users)).users().isPresent());
    }

    @Test
    void aMisspeltKeyIsRefused() {
        assertTrue(refusal(Map.of("user.file", "x")).contains("'user.file'"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "# nobody",
                "ada read-only * secret",
                "ada admin * secret-0123456789",
                "a read-only * secret-0123456789\na read-write * secret-0123456789"
            })
    void aBadUsersFileIsRefusedWithoutShowingItsPasswords(String text) throws IOException {
        String message = refusal(Map.of("users.file", file(text)));
        assertTrue(message.contains("users.file"), message);
        assertFalse(message.contains("secret"), message);
    }

    private String file(String text) throws IOException {
        return Files.writeString(directory.resolve("users"), text).toString();
    }

    private static String refusal(Map<String, String> settings) {
        return assertThrows(IllegalArgumentException.class, () -> RespConfig.of(settings))
                .getMessage();
    }
}
