package io.annulus.itests.compatibility;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.annulus.api.Annulus;
import io.annulus.itests.compatibility.osgi.Container;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.karaf.shell.api.action.Option;

/** Runs every command that prints JSON and describes its exit code and its fields. A line here is a subject of the baseline: keep it as it is. */
final class CommandOutput {

    /** In this order, on a healthy node. */
    static final List<String> HEALTHY = """
            kv:put --json --session new --ttl 1h key value
            kv:put --json --hex ff ff
            kv:put --json --keyspace unknown key value
            kv:get --json --session new key
            kv:get --json --hex ff
            kv:get --json absent
            kv:get absent
            kv:get --json --keyspace unknown key
            kv:endpoints --json --timeout 60s key
            kv:endpoints --json --timeout 60s --hex ff
            kv:explain --json key
            kv:outcome --json key WRITE-ID
            kv:delete --json --session new --hex ff
            kv:delete --json absent
            kv:flush --json
            kv:snapshot --json create first
            kv:snapshot --json create second
            kv:snapshot --json delete second
            kv:snapshot --json list
            kv:verify --json
            kv:scrub --json
            kv:repair --json
            kv:tombstones --json
            kv:keyspaces --json
            kv:stages --json
            kv:net --json --counters
            kv:set --json
            kv:status --check
            kv:job --json 99
            kv:restore --dry-run first
            kv:restore unknown
            kv:put --json --hex fe fe
            kv:count --json
            kv:hot-keys --json --seconds 1
            kv:keys --json
            kv:keys --json --hex
            kv:watch --json --count 1 key
            kv:watch --json --count 1 --hex fe
            kv:put --json --keyspace locks key value
            kv:get --json --keyspace locks key
            kv:put --json --keyspace locks --if-absent key value
            kv:upgrade --json
            kv:upgrade --json --commit
            kv:export FOLDER/export
            kv:export FOLDER/export
            kv:import FOLDER/export
            kv:import --existing merge FOLDER/export
            kv:export-verify FOLDER/export
            kv:export-verify FOLDER/absent
            kv:backup --json status
            kv:hints --json --held drop
            kv:repair --json --doubts
            kv:keyspace-create --mode unknown created
            kv:keyspace-set unknown timeout.millis=1000
            kv:truncate --keyspace locks
            kv:keyspace-drop locks
            """.lines().toList();

    /** With {@link RareStates#all()}. */
    static final List<String> TROUBLED = """
            kv:status --json
            kv:status --json --check
            kv:info --json
            kv:members --json
            kv:ring --json --arcs
            kv:get --json key
            kv:clients --json
            kv:doctor --json
            kv:events --json
            kv:hints --json
            kv:keyspace-stats --json
            kv:latency --json
            kv:maintenance --json
            kv:net --json
            kv:repair --json --status
            kv:storage --json --jobs
            kv:top --json --once --seconds 1
            kv:join --json spare
            kv:join --json --commit spare
            kv:decommission --json
            kv:decommission --json --commit
            kv:remove --json down
            kv:remove --json --commit down
            kv:replace --json down spare
            kv:replace --json --commit down spare
            kv:weight --json --weight 2 self
            kv:weight --json --commit --weight 2 self
            kv:keyspace-alter --json --copies 1 default
            kv:keyspace-alter --json --commit --copies 1 default
            kv:plan --json
            kv:commit --json
            kv:jobs --json
            kv:job --json 1
            kv:leases --json --keyspace default
            kv:recover --json
            kv:recover --json --confirm annulus
            kv:recover --json --confirm other
            kv:regions --json
            kv:upgrade --json --no-format
            kv:watch --json --count 1
            kv:backup --json --no-format status
            kv:hot-keys --json
            kv:backup --json list
            kv:backup --json create
            kv:backup --json verify
            kv:backup --json restore
            kv:backup --json abandon
            kv:repair --json --holders-stopped
            """.lines().toList();

    private final Surface surface;
    private final Console console;
    private final String writeId;
    private final Path folder;

    /** @param folder for the files that commands write */
    CommandOutput(Container container, Surface surface, Path folder) throws IOException {
        this.surface = surface;
        this.folder = folder;
        this.console = new Console(container);
        this.writeId = container
                .get(Annulus.class)
                .keyspace("default")
                .orElseThrow()
                .newWriteId("key".getBytes(UTF_8))
                .toString();
    }

    void run(List<String> lines) throws ReflectiveOperationException {
        for (String line : lines) {
            Console.Result result =
                    console.run(line.replace("WRITE-ID", writeId).replace("FOLDER", folder.toString()));
            surface.offer(line, "exits with " + result.exitCode());
            result.error().ifPresent(error -> surface.note(line, error));
            result.output()
                    .lines()
                    .flatMap(text -> JsonFields.of(text).stream())
                    .forEach(field -> surface.offer(line, field));
        }
    }

    /** The commands with {@code --json} that no line runs. */
    static List<String> uncovered() throws IOException {
        return Console.commands().entrySet().stream()
                .filter(command -> Console.fields(command.getValue()).stream()
                        .map(field -> field.getAnnotation(Option.class))
                        .anyMatch(option -> option != null
                                && (option.name().equals("--json")
                                        || List.of(option.aliases()).contains("--json"))))
                .map(Map.Entry::getKey)
                .filter(name -> Stream.concat(HEALTHY.stream(), TROUBLED.stream())
                        .noneMatch(line -> line.startsWith(name + " --json")))
                .toList();
    }
}
