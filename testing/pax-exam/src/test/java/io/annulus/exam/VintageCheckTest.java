package io.annulus.exam;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;
import static org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder.request;

import io.annulus.exam.junit.VintageCheck;
import org.junit.jupiter.api.Test;
import org.junit.runner.RunWith;
import org.ops4j.pax.exam.junit.PaxExam;

class VintageCheckTest {

    @RunWith(PaxExam.class)
    private static final class ShopInKaraf {}

    @Test
    void onlyAPaxExamTestNeedsTheEngine() {
        assertDoesNotThrow(() -> discoverWithoutEngine(VintageCheckTest.class));

        String message = assertThrows(IllegalStateException.class, () -> discoverWithoutEngine(ShopInKaraf.class))
                .getMessage();

        assertTrue(message.contains("ShopInKaraf cannot run"), message);
    }

    private static void discoverWithoutEngine(Class<?> test) {
        Thread thread = Thread.currentThread();
        ClassLoader own = thread.getContextClassLoader();
        thread.setContextClassLoader(ClassLoader.getPlatformClassLoader());
        try {
            new VintageCheck()
                    .launcherDiscoveryStarted(
                            request().selectors(selectClass(test)).build());
        } finally {
            thread.setContextClassLoader(own);
        }
    }
}
