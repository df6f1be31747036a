package io.annulus.shell;

import io.annulus.support.access.User;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * One call of a command, and who may make it. Every call counts as a change unless it is listed here, so a new command or option is closed to viewers
 * whatever ACL file an upgrade has kept. Pure.
 *
 * @param parameters the options and arguments that differ from their defaults, by their first names
 */
public record CommandCall(String command, Map<String, String> parameters) {

    private static final List<String> OUTPUT_OPTIONS = List.of("-j", "--no-format", "--hex");

    /** The commands that the shipped ACL file gives to viewers, as {@code COMMAND [REQUIRED]: OPTIONAL...}. */
    private static final List<Form> STATUS = Form.parse("""
            clients:
            doctor:
            events:
            hints: --wait
            info:
            jobs:
            keyspace-stats: keyspace
            keyspaces:
            latency: --slowest
            members: --from
            net: --counters
            regions: --catch-up
            ring: --arcs
            stages:
            status: --check
            storage: --jobs
            tombstones:
            top: --once --seconds
            """);

    /** The other calls that change nothing, which an operator may open to viewers. */
    private static final List<Form> READS = Form.parse("""
            backup: action=status action=verify action=gaps path
            count: -k
            drain --check:
            endpoints: key -k --map --timeout
            explain: key -k --map --timeout -r
            export-verify: file
            get: key -k --map --timeout -r --session --context --receipt --expiry
            hot-keys: --seconds
            job: job --follow
            keys: -k --map -n
            leases: -k
            maintenance:
            outcome: key id -k --map --timeout
            plan:
            repair --doubts:
            repair --status:
            set: configuration key
            snapshot action=list: --timeout
            upgrade:
            watch: key -k --map -n --from
            """);

    public boolean isReadOnly() {
        return Stream.concat(STATUS.stream(), READS.stream())
                .anyMatch(form -> form.command().equals(command)
                        && form.required().stream()
                                .allMatch(word -> parameters.keySet().stream().anyMatch(name -> matches(name, word)))
                        && beyond(form).isEmpty());
    }

    /** The parameters that turn a status command into a change. The command's own line in the ACL file does not grant them. */
    public List<String> restrictedParameters() {
        return STATUS.stream()
                .filter(form -> form.command().equals(command))
                .flatMap(form -> beyond(form).stream())
                .toList();
    }

    /**
     * The roles that may make this call if it is a change: {@code admin}, and those that the operator has named for it.
     *
     * @param rules the lines of the ACL file
     */
    public Set<String> rolesForChange(Map<String, String> rules) {
        Set<String> roles = new TreeSet<>(Set.of("admin"));
        rules.forEach((rule, named) -> {
            if (UnlistedCommands.covers(rule.strip(), command)
                    && restrictedParameters().stream().allMatch(rule::contains)) {
                roles.addAll(List.of(named.replaceFirst("#.*", "").strip().split("\\s*,\\s*")));
            }
        });
        roles.removeIf(role -> User.READ_ONLY_ROLES.contains(role.substring(role.indexOf(':') + 1)));
        return roles;
    }

    private List<String> beyond(Form form) {
        return parameters.keySet().stream()
                .filter(name -> form.allowed().stream().noneMatch(word -> matches(name, word)))
                .sorted()
                .toList();
    }

    private boolean matches(String parameter, String word) {
        return word.equals(parameter) || word.equals(parameter + "=" + parameters.get(parameter));
    }

    /** A read-only use of a command. Each word is {@code NAME} or {@code NAME=VALUE}. */
    private record Form(String command, List<String> required, List<String> allowed) {

        static List<Form> parse(String lines) {
            return lines.lines().map(Form::of).toList();
        }

        private static Form of(String line) {
            List<String> words = List.of(line.split(":? |:"));
            int firstOptional = line.substring(0, line.indexOf(':')).split(" ").length;
            List<String> allowed = new ArrayList<>(words.subList(1, words.size()));
            allowed.addAll(OUTPUT_OPTIONS);
            return new Form(words.get(0), words.subList(1, firstOptional), allowed);
        }
    }
}
