package io.annulus.embedded;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.admin.Problem;
import io.annulus.transport.aeron.Transport;
import java.lang.reflect.Field;
import java.nio.file.Path;
import java.util.Collection;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DeadTransportTest {

    @Test
    void aNodeWithoutItsTransportIsNotServing(@TempDir Path directory) throws Exception {
        try (AnnulusNode node = LoneNode.serving(LoneNode.config(directory))) {
            messengerOf(node).close();

            assertFalse(node.annulus().status().serving());
            assertTrue(node.annulus().diagnose().stream()
                    .anyMatch(problem -> problem.kind().equals(Problem.TRANSPORT)
                            && problem.impact() == Problem.Impact.NEEDS_RESTART));
        }
    }

    private static Transport messengerOf(AnnulusNode node) throws ReflectiveOperationException {
        Field parts = AnnulusNode.class.getDeclaredField("parts");
        parts.setAccessible(true);
        return ((Collection<?>) parts.get(node))
                .stream()
                        .filter(Transport.class::isInstance)
                        .map(Transport.class::cast)
                        .findFirst()
                        .orElseThrow();
    }
}
