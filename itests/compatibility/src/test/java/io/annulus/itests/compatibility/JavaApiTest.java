package io.annulus.itests.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.rig.artifact.Artifact;
import java.io.IOException;
import java.lang.annotation.ElementType;
import java.lang.annotation.Target;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each type in {@link Before} is compared with the type of the same name in {@link After}. */
public class JavaApiTest {

    public interface Before {
        interface Grown {
            void a();

            void b();
        }

        interface Generic {
            List<String> a();
        }

        interface Checked {
            void a();
        }

        interface Abstract {
            default void a() {}
        }

        interface Parent extends Runnable {}

        interface Constant {
            int A = 1;
        }

        record Components(int a, int b) {}

        enum Constants {
            A
        }

        sealed interface Cases {
            record A() implements Cases {}
        }

        class Final {}

        class FinalMethod {
            protected void a() {}
        }

        class Static {
            public void a() {}
        }

        @interface Element {
            int a() default 0;
        }

        @Target({ElementType.TYPE, ElementType.FIELD})
        @interface Targets {}
    }

    public interface After {
        interface Base {
            void a();
        }

        interface Grown extends Base {
            default void b() throws IllegalStateException {}

            default void c() {}
        }

        interface Generic {
            List<Object> a();
        }

        interface Checked {
            void a() throws IOException;
        }

        interface Abstract {
            void a();
        }

        interface Parent {
            void run();
        }

        interface Constant {
            int A = 2;
        }

        record Components(int b, int a) {}

        enum Constants {
            A,
            B
        }

        sealed interface Cases {
            record A() implements Cases {}

            record B() implements Cases {}
        }

        final class Final {}

        class FinalMethod {
            protected final void a() {}
        }

        class Static {
            public static void a() {}
        }

        @interface Element {
            int a();
        }

        @Target(ElementType.TYPE)
        @interface Targets {}
    }

    @Test
    void acceptsDefaultMethodsUncheckedExceptionsAndMovesToASupertype() throws IllegalAccessException {
        assertEquals(List.of(), breaks("Grown"));
    }

    @ParameterizedTest
    @CsvSource({
        "Generic, a(): java.util.List<String>",
        "Checked, a(): void",
        "Abstract, abstract a()",
        "Parent, extends Runnable",
        "Constant, A: int = 1",
        "Components, 'components [a, b]'",
        "Constants, case B",
        "Cases, Cases$B",
        "Final, can be extended",
        "FinalMethod, final a()",
        "Static, a(): void",
        "Element, abstract a()",
        "Targets, target FIELD"
    })
    void namesAnIncompatibleChange(String type, String fact) throws IllegalAccessException {
        List<String> breaks = breaks(type);

        assertEquals(1, breaks.size(), breaks::toString);
        assertTrue(breaks.get(0).endsWith(fact), breaks::toString);
    }

    private static List<String> breaks(String type) throws IllegalAccessException {
        return surface(After.class, type).breaksOf(surface(Before.class, type));
    }

    private static Surface surface(Class<?> version, String type) throws IllegalAccessException {
        Surface surface = new Surface();
        JavaApi.describe(Artifact.load(version.getName() + "$" + type), surface);
        return Surface.parse(surface.lines().stream()
                .map(line -> line.replace(version.getName(), "Version"))
                .toList());
    }
}
