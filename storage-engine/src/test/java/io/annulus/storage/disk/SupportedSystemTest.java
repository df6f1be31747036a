package io.annulus.storage.disk;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.storage.StorageOpenException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SupportedSystemTest {

    @ParameterizedTest
    @ValueSource(strings = {"Mac OS X", "Windows 11", "FreeBSD"})
    void otherSystemsAreRefusedByName(String name) {
        StorageOpenException refusal = assertThrows(StorageOpenException.class, () -> SupportedSystem.require(name));

        assertTrue(refusal.getMessage().contains("only on Linux, and this system is " + name), refusal.getMessage());
        assertTrue(refusal.getMessage().contains("in.memory = true"), refusal.getMessage());
    }
}
