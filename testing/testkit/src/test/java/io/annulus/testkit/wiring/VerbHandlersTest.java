package io.annulus.testkit.wiring;

import static org.junit.jupiter.api.Assertions.assertThrows;

import io.annulus.api.message.Verb;
import io.annulus.api.runtime.Messenger;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Handlers register at run time in several bundles, so the compiler cannot find a verb that has none. */
class VerbHandlersTest {

    @Test
    void aRunningNodeHandlesEveryVerb() {
        Messenger messenger = new WholeNodes(29, 3, new Seams() {}).node(1).messenger();
        for (Verb verb : Verb.values()) {
            assertThrows(
                    IllegalStateException.class,
                    () -> messenger.listen(Set.of(verb), (from, message) -> {}),
                    verb + " has no handler");
        }
    }
}
