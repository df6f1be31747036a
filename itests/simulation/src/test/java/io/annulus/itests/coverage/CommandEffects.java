package io.annulus.itests.coverage;

import static java.util.Map.entry;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The call by which each command changes state. Simulated nodes have no console, so a command is drawn if its code and a simulation both make that call. */
final class CommandEffects {

    private static final Map<String, String> EFFECTS = Map.ofEntries(
            entry("kv:backup", "backup.Backups.restore"),
            entry("kv:commit", "ring.Topology.commit"),
            entry("kv:decommission", "ring.RingChange.Leave"),
            entry("kv:delete", "Keyspace.delete"),
            entry("kv:drain", "Annulus.drain"),
            entry("kv:export", "transfer.Export.run"),
            entry("kv:flush", "storage.StorageEngine.flushNow"),
            entry("kv:hints", "Annulus.releaseHeldHints"),
            entry("kv:import", "transfer.Import.run"),
            entry("kv:job", "ring.Topology.cancel"),
            entry("kv:join", "ring.RingChange.Join"),
            entry("kv:keyspace-alter", "ring.RingChange.Alter"),
            entry("kv:keyspace-create", "Annulus.createKeyspace"),
            entry("kv:keyspace-drop", "Annulus.dropKeyspace"),
            entry("kv:keyspace-set", "Annulus.changeKeyspace"),
            entry("kv:maintenance", "Annulus.announceMaintenance"),
            entry("kv:outcome", "Keyspace.outcome"),
            entry("kv:plan", "ring.Topology.discard"),
            entry("kv:put", "Keyspace.put"),
            entry("kv:recover", "ring.Topology.recover"),
            entry("kv:region", "region.Regions.add"),
            entry("kv:remove", "ring.RingChange.Remove"),
            entry("kv:repair", "repair.Repairs.compare"),
            entry("kv:replace", "ring.RingChange.Replace"),
            entry("kv:scrub", "storage.Integrity.verifyAnew"),
            entry("kv:truncate", "Annulus.truncate"),
            entry("kv:upgrade", "ring.Topology.commitUpgrade"),
            entry("kv:verify", "storage.Integrity.verifyAnew"),
            entry("kv:weight", "ring.RingChange.Reweigh"));

    private CommandEffects() {}

    /** @param commands the internal names of the commands' classes */
    static Stream<String> undrawn(Map<String, String> commands, Set<String> drawn) {
        return Stream.concat(commands.keySet().stream(), EFFECTS.keySet().stream())
                .distinct()
                .filter(command -> !EFFECTS.containsKey(command)
                        || !commands.containsKey(command)
                        || Uses.of(List.of(commands.get(command)), "io/annulus/shell/").stream()
                                .filter(drawn::contains)
                                .noneMatch(use -> use.split("\\(")[0].equals(EFFECTS.get(command))));
    }
}
