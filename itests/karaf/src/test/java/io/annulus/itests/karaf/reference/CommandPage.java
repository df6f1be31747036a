package io.annulus.itests.karaf.reference;

import static io.annulus.itests.karaf.reference.Markdown.code;
import static io.annulus.itests.karaf.reference.Markdown.sentence;

import io.annulus.rig.artifact.Artifact;
import java.io.IOException;
import java.io.StringReader;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import org.apache.karaf.shell.api.action.Command;

/** {@code docs/commands.md}: each command with its arguments, options and roles. */
final class CommandPage {

    private static final String ACL = "org.apache.karaf.command.acl.";

    private static final String HEAD = """
            # Commands

            Run these commands in Karaf's console, or from a shell with `bin/client "kv:status"` or `./annulus exec 1 "kv:status"`. Put options before
            or after all arguments. A required argument after the first may begin with `-`. Every command accepts `--help`, which prints the descriptions on this page.

            %s

            ## Exit codes

            `bin/client`, `ssh` and `./annulus exec` exit with the code of the command.

            | code | meaning |
            |---|---|
            | 0 | The command succeeded. |
            | 1 | The command failed, its outcome is unknown, or `kv:doctor` found an error. |
            | 2 | `kv:get` found no value, the condition of a write was not met, or `kv:status --check`, `kv:drain --check` or `kv:backup status` found a problem. |

            ## Durations and sizes

            Options accept the same units as the [configuration files](configuration.md#syntax), such as `30s` and `64MB`. A number without a unit is in
            milliseconds or bytes, except for `--seconds`. `--ttl` needs a unit.

            ## Output

            For scripts, use `--json`, which prints one line. A key or value that is not UTF-8 is printed in Base64, with the field `encoding` beside it.

            On a terminal, control characters in keys, values and names are printed as escapes such as `\\n`. Use `--hex` or `--json` to see the exact content.
            Output that is redirected or captured is not escaped. Commands that you pass to `ssh` or to Karaf's own `bin/client` are escaped only if they start
            with `TERM = dumb;`. On Linux, the distribution's `bin/client` adds that for you.

            ## Roles

            A command needs the [role](security.md#console) `admin`, unless its section names others.

            ## Shared options

            These mean the same in every command that lists them as shared.

            """;

    private final Map<String, Class<?>> commands = new TreeMap<>();
    private final Map<String, Properties> roles = new TreeMap<>();

    CommandPage(List<Class<?>> types, Map<String, String> shipped) throws IOException {
        for (Class<?> type : types) {
            Command command = type.getAnnotation(Command.class);
            commands.put(command.scope() + ":" + command.name(), type);
        }
        for (Map.Entry<String, String> file : shipped.entrySet()) {
            if (file.getKey().startsWith(ACL)) {
                Properties lines = new Properties();
                lines.load(new StringReader(file.getValue()));
                roles.put(file.getKey().substring(ACL.length()), lines);
            }
        }
    }

    /** The dump command is in Karaf's scope {@code dev}, and has that scope's roles. */
    static List<Class<?>> kvCommands() throws IOException {
        return Artifact.annotated(Command.class).stream()
                .filter(type -> type.getAnnotation(Command.class).scope().equals("kv"))
                .toList();
    }

    String text() {
        List<Parameter> shared = sharedOptions();
        String index = commands.keySet().stream().map(Markdown::link).collect(Collectors.joining(",\n"));
        StringBuilder page = new StringBuilder(HEAD.replace("%s", index)).append(list(shared));
        commands.forEach((name, type) -> page.append(section(name, type, shared)));
        return page.toString();
    }

    /** For each option name, the meaning that most commands give it, if several do. */
    private List<Parameter> sharedOptions() {
        List<Parameter> options = commands.values().stream()
                .flatMap(type -> Parameter.of(type).stream())
                .filter(Parameter::isOption)
                .toList();
        Comparator<Parameter> byUses = Comparator.comparingInt(option -> Collections.frequency(options, option));
        Map<String, Parameter> shared = new TreeMap<>();
        options.stream()
                .filter(option -> Collections.frequency(options, option) > 1)
                .forEach(option -> shared.merge(option.longName(), option, BinaryOperator.maxBy(byUses)));
        return List.copyOf(shared.values());
    }

    private String section(String name, Class<?> type, List<Parameter> shared) {
        Command command = type.getAnnotation(Command.class);
        List<Parameter> parameters = Parameter.of(type);
        StringBuilder section = new StringBuilder("\n## " + name + "\n\n");
        String usage = parameters.stream().map(Parameter::usage).collect(Collectors.joining());
        if (!usage.isEmpty()) {
            String options = parameters.stream().anyMatch(Parameter::isOption) ? " [options]" : "";
            section.append("    " + name + options + usage + "\n\n");
        }
        section.append(sentence(command.description()));
        section.append(roles(command).equals("admin") ? "\n" : " Roles: " + roles(command) + ".\n");
        String own = list(parameters.stream()
                .filter(parameter -> !shared.contains(parameter))
                .toList());
        String others = parameters.stream()
                .filter(shared::contains)
                .map(option -> code(option.longName()))
                .collect(Collectors.joining(", "));
        section.append(own.isEmpty() ? "" : "\n" + own);
        section.append(others.isEmpty() ? "" : "\n[Shared](#shared-options): " + others + "\n");
        return section.toString();
    }

    private static String list(List<Parameter> parameters) {
        StringBuilder list = new StringBuilder();
        for (Parameter parameter : parameters) {
            list.append("- " + code(parameter.names()) + ": " + sentence(parameter.description()));
            list.append(parameter.standard().isEmpty() ? "\n" : " Default: " + code(parameter.standard()) + ".\n");
        }
        return list.toString();
    }

    /** What the file of roles says of a command, whatever its arguments; nothing for a command that it leaves to everybody. */
    private String roles(Command command) {
        return roles.getOrDefault(command.scope(), new Properties()).getProperty(command.name(), "all");
    }
}
