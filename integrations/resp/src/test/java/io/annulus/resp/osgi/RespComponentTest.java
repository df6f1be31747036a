package io.annulus.resp.osgi;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.Annulus;
import io.annulus.support.osgi.Resources;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Field;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RespComponentTest {

    /** A part is retried only if its opening fails. */
    @Test
    void aPortThatIsTakenFailsTheOpening() throws IOException, ReflectiveOperationException {
        RespComponent component = new RespComponent();
        Field annulus = RespComponent.class.getDeclaredField("annulus");
        annulus.setAccessible(true);
        annulus.set(
                component,
                Proxy.newProxyInstance(
                        getClass().getClassLoader(),
                        new Class<?>[] {Annulus.class},
                        (self, method, arguments) -> null));

        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                Resources resources = new Resources(null)) {
            Map<String, Object> settings =
                    Map.of("port", Integer.toString(taken.getLocalPort()), "databases", "default");
            String message = assertThrows(UncheckedIOException.class, () -> component.open(resources, settings))
                    .getMessage();

            assertTrue(message.contains(":" + taken.getLocalPort()), message);
        }
    }
}
