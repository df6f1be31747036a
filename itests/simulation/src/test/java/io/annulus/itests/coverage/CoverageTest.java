package io.annulus.itests.coverage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.Keyspace;
import io.annulus.api.WriteOptions;
import io.annulus.api.map.TypedMap;
import io.annulus.itests.general.GeneralMain;
import io.annulus.itests.simulation.SimulationMain;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.objectweb.asm.Type;

/** Nothing that users and operators can ask for is left out of the simulations by oversight. */
@Tag("slow")
class CoverageTest {

    @Test
    void everyOperationOptionSettingAndCommandIsDrawnOrListed() throws IOException, ClassNotFoundException {
        Set<String> drawn = usesOf(GeneralMain.class, SimulationMain.class);
        Set<String> undrawn = Surface.operationsAndOptions();
        undrawn.removeAll(drawn);
        CommandEffects.undrawn(Surface.commands(), drawn).forEach(undrawn::add);
        undrawn.addAll(VariedSettings.undrawn());

        List<String> faults =
                NotDrawn.parse(Files.readString(Path.of("not-drawn.txt"))).faults(undrawn);

        assertTrue(
                faults.isEmpty(),
                "The simulations differ from itests/simulation/not-drawn.txt. A command that is drawn needs a line in CommandEffects.\n"
                        + String.join("\n", faults));
    }

    @Test
    void deadCodeAndTheOptionsOfALibraryAreNoEvidence() {
        Set<String> uses = usesOf(Program.class);
        Set<String> surface = Surface.operationsAndOptions(List.of(Keyspace.class, WriteOptions.class));
        List<String> asked = List.of(
                "Keyspace.delete(byte[],WriteOptions)",
                "Keyspace.firstOwners(int)",
                "WriteOptions.withContext(Context)");

        assertTrue(surface.containsAll(asked), surface::toString);
        assertEquals(asked.subList(0, 1), asked.stream().filter(uses::contains).toList());
    }

    @Test
    void aCommandIsDrawnOnlyByACallThatItMakes() {
        String truncate = "io/annulus/shell/command/TruncateCommand";
        Map<String, String> commands = Map.of("kv:truncate", truncate, "kv:drain", truncate, "kv:new", truncate);

        Stream<String> undrawn =
                CommandEffects.undrawn(commands, Set.of("Annulus.truncate(String,Set)", "Annulus.drain(int)"));

        assertEquals(
                List.of("kv:drain", "kv:new"),
                undrawn.filter(commands::containsKey).sorted().toList());
    }

    @Test
    void theListMustMatchExactly() {
        NotDrawn list = NotDrawn.parse("A reason.\n    A.{listed,stale,overloaded}\n");

        List<String> faults = list.faults(List.of("A.listed()", "A.overloaded()", "A.overloaded(int)", "A.added()"));

        assertEquals(
                List.of("A.stale", "A.overloaded", "A.added()"),
                faults.stream().map(fault -> fault.split(" ")[0]).toList());
        assertThrows(IllegalArgumentException.class, () -> NotDrawn.parse("\n    A.unexplained\n"));
    }

    private static Set<String> usesOf(Class<?>... entries) {
        return Uses.of(Stream.of(entries).map(Type::getInternalName).toList(), "io/annulus/itests/");
    }

    static final class Program {
        public void run(TypedMap<String, String> map) {
            List.of("key").forEach(map::remove);
        }

        void neverCalled(Keyspace keyspace) {
            keyspace.firstOwners(1);
        }
    }
}
