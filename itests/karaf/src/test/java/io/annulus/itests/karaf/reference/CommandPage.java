package io.annulus.itests.karaf.reference;

import static io.annulus.itests.karaf.reference.Markdown.code;
import static io.annulus.itests.karaf.reference.Markdown.firstSentence;
import static io.annulus.itests.karaf.reference.Markdown.link;
import static io.annulus.itests.karaf.reference.Markdown.sentence;

import java.io.IOException;
import java.io.StringReader;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.karaf.shell.api.action.Command;

/** {@code docs/commands.md}: each command with its arguments, options and roles. */
final class CommandPage {

    private static final String ACL = "org.apache.karaf.command.acl.";

    private static final String HEAD = """
            # Commands

            Run these commands in Karaf's console, or from a shell with `bin/client "kv:status"` or `./annulus exec 1 "kv:status"`. Put options before
            arguments. Every command accepts `--help`, which prints the descriptions on this page.

            ## Exit codes

            `bin/client`, `ssh` and `./annulus exec` exit with the code of the command.

            | code | meaning |
            |---|---|
            | 0 | The command succeeded. |
            | 1 | The command failed, or `kv:doctor` found an error. |
            | 2 | `kv:get` found that the key is absent or deleted, the condition of a write was not met, or `kv:status --check` found a problem. |

            ## Durations and sizes

            Options accept the same units as the [configuration files](configuration.md), in any letter case: durations such as `500ms`, `30s`, `5m`, `12h`
            and `7d`, and sizes such as `64MB` and `"64 MiB"`. Size units are powers of 1024. A number without a unit is in milliseconds or bytes, except
            for `kv:top --seconds`.

            ## Output

            For scripts, use `--json`, which prints one line. A key or value that is not UTF-8 is printed in Base64, with the field `encoding` beside it.
            These commands have no `--json`: %s.

            On a terminal, control characters in keys, values and names are printed as escapes such as `\\n` and `\\u001b`. This includes line breaks and
            bidirectional text controls. Backslashes are not escaped, so use `--hex` or `--json` to see the exact content. Error messages are always escaped.

            | how the command is run | control characters |
            |---|---|
            | interactive console, `ssh -t HOST COMMAND`, or `./annulus exec` on a terminal | escaped |
            | there, through pipes such as `kv:keys \\| grep red` | escaped before the first pipe |
            | redirected with `>`, also at the end of a pipeline, or captured with `(COMMAND)` | unchanged |
            | `bin/client COMMAND` or `ssh HOST COMMAND` | unchanged, because these clients do not report whether their output is a terminal |

            To have them escaped in the last case, set the session variable `TERM`: `bin/client "TERM = dumb; kv:get KEY"`.

            ## Commands and roles

            A Karaf user sees and can run a command only with one of its roles. The roles are set in `etc/org.apache.karaf.command.acl.kv.cfg`.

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

    String text() {
        StringBuilder page = new StringBuilder(HEAD.replace("%s", withoutJson()))
                .append("| command | description | roles |\n|---|---|---|\n");
        commands.forEach((name, type) -> {
            Command command = type.getAnnotation(Command.class);
            page.append("| ").append(link(name)).append(" | ").append(firstSentence(command.description()));
            page.append(" | ").append(roles(command)).append(" |\n");
        });
        commands.forEach((name, type) -> page.append(section(name, type)));
        return page.toString();
    }

    private String withoutJson() {
        return commands.entrySet().stream()
                .filter(command -> Parameter.of(command.getValue()).stream()
                        .noneMatch(parameter -> parameter.names().contains("--json")))
                .map(command -> code(command.getKey()))
                .collect(Collectors.joining(", "));
    }

    private static String section(String name, Class<?> type) {
        List<Parameter> parameters = Parameter.of(type);
        StringBuilder section = new StringBuilder("\n## ").append(name).append("\n\n");
        section.append(sentence(type.getAnnotation(Command.class).description()))
                .append("\n\n    ");
        section.append(name).append(parameters.stream().anyMatch(Parameter::isOption) ? " [options]" : "");
        parameters.forEach(parameter -> section.append(parameter.usage()));
        section.append("\n");
        if (!parameters.isEmpty()) {
            section.append("\n| argument or option | description |\n|---|---|\n");
        }
        for (Parameter parameter : parameters) {
            section.append("| ").append(code(parameter.names())).append(" | ");
            section.append(sentence(parameter.description()));
            section.append(parameter.standard().isEmpty() ? "" : " Default: " + code(parameter.standard()) + ".");
            section.append(" |\n");
        }
        return section.toString();
    }

    /** What the file of roles says of a command, whatever its arguments; nothing for a command that it leaves to everybody. */
    private String roles(Command command) {
        return roles.getOrDefault(command.scope(), new Properties()).getProperty(command.name(), "all");
    }
}
