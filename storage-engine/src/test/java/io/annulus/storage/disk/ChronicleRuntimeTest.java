package io.annulus.storage.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import net.openhft.chronicle.bytes.MappedFile;
import net.openhft.chronicle.bytes.SyncMode;
import net.openhft.chronicle.core.Jvm;
import net.openhft.chronicle.core.internal.util.DirectBufferUtil;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;

class ChronicleRuntimeTest {

    @Test
    void chronicleIsConfiguredWithoutSystemProperties() {
        DiskFixture.openJvm();
        ChronicleRuntime.prepare();

        assertEquals(SyncMode.NONE, MappedFile.DEFAULT_SYNC_MODE);
        assertNull(System.getProperty("mappedFile.defaultSyncMode"));
    }

    @Test
    void aPathInAMessageOfChronicleForgesNoLine() {
        DiskFixture.openJvm();
        ChronicleRuntime.prepare();
        List<String> messages = new ArrayList<>();
        Logger log = (Logger) Proxy.newProxyInstance(
                Logger.class.getClassLoader(), new Class<?>[] {Logger.class}, (proxy, method, arguments) -> {
                    if (method.getName().startsWith("is")) {
                        return true;
                    }
                    messages.add(method.getName() + " " + arguments[0]);
                    return null;
                });

        Stream.of(Jvm.error(), Jvm.warn(), Jvm.perf()).forEach(level -> level.on(log, "a\nb"));

        assertEquals(List.of("error a\\nb", "warn a\\nb"), messages);
    }

    @Test
    void replacedDirectBufferUtilKeepsTheContractOfTheOriginal() {
        DiskFixture.openJvm();
        ByteBuffer buffer = ByteBuffer.allocateDirect(8);
        long address = DirectBufferUtil.addressOrThrow(buffer);

        assertNotEquals(0, address);
        assertEquals(address + 3, DirectBufferUtil.addressOrThrow(buffer.slice(3, 1)));
        assertThrows(ClassCastException.class, () -> DirectBufferUtil.addressOrThrow(ByteBuffer.allocate(8)));
    }
}
