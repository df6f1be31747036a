package io.annulus.embedded;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.runtime.system.CompiledApart;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import javax.management.ObjectName;
import org.junit.jupiter.api.Test;

/** Here, where the classes of all bundles are. */
class CompiledApartTest {

    @Test
    void everyNameInTheListIsThatOfAMethod() throws ClassNotFoundException {
        List<String> names = CompiledApart.methods();
        assertFalse(names.isEmpty());
        for (String name : names) {
            int dot = name.lastIndexOf('.');
            Class<?> type = Class.forName(
                    name.substring(0, dot).replace('/', '.'), false, getClass().getClassLoader());
            assertTrue(
                    Arrays.stream(type.getDeclaredMethods())
                            .anyMatch(method -> method.getName().equals(name.substring(dot + 1))),
                    () -> "take the line '" + name + "' out of " + CompiledApart.LIST + ", or mend it");
        }
    }

    @Test
    void theCompilerIsToldOnce() throws Exception {
        CompiledApart.tell();
        CompiledApart.tell();
        String known = String.valueOf(ManagementFactory.getPlatformMBeanServer()
                .invoke(
                        new ObjectName("com.sun.management:type=DiagnosticCommand"),
                        "compilerDirectivesPrint",
                        new Object[0],
                        new String[0]));
        String method = CompiledApart.methods().get(0);
        assertEquals(2, known.split(Pattern.quote("-" + method), -1).length, known);
    }
}
