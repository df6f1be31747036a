package io.annulus.versioning.osgi;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.annulus.api.version.Versioning;
import io.annulus.spi.version.RecordFormat;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceRegistration;

class VersioningComponentTest {
    @Test
    void serviceIsOfferedUnderBothInterfacesUntilTheComponentCloses() {
        List<String> offered = new ArrayList<>();
        VersioningComponent component = new VersioningComponent();
        component.activate(fake(BundleContext.class, (context, register, arguments) -> {
            offered.addAll(List.of((String[]) arguments[0]));
            return fake(ServiceRegistration.class, (registration, unregister, none) -> {
                offered.clear();
                return null;
            });
        }));
        assertEquals(List.of(Versioning.class.getName(), RecordFormat.class.getName()), offered);
        component.close();
        assertEquals(List.of(), offered);
    }

    static <T> T fake(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }
}
