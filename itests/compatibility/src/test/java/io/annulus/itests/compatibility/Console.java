package io.annulus.itests.compatibility;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.annulus.itests.compatibility.osgi.Container;
import io.annulus.rig.artifact.Artifact;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.reflect.Field;
import java.lang.reflect.ParameterizedType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.karaf.shell.api.action.Action;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.lifecycle.Reference;
import org.apache.karaf.shell.api.action.lifecycle.Service;
import org.apache.karaf.shell.api.console.Session;
import org.apache.karaf.shell.impl.action.command.DefaultActionPreparator;

/** Runs command lines through Karaf's own option parser. It replaces {@code System.out} while a command runs. */
final class Console {

    /** @param exitCode what {@code bin/client} exits with */
    record Result(int exitCode, String output, Optional<String> error) {}

    private final Map<String, Class<?>> commands;
    private final Container container;

    Console(Container container) throws IOException {
        this.commands = commands();
        this.container = container;
    }

    /** The commands of all bundles, by the name that a user types. */
    static Map<String, Class<?>> commands() throws IOException {
        Map<String, Class<?>> commands = new TreeMap<>();
        for (Artifact bundle : Artifact.bundles().values()) {
            if (!bundle.header("Karaf-Commands").isEmpty()) {
                for (Class<?> type : bundle.classes()) {
                    Command command = type.getAnnotation(Command.class);
                    if (command != null && type.isAnnotationPresent(Service.class)) {
                        commands.put(command.scope() + ":" + command.name(), type);
                    }
                }
            }
        }
        return commands;
    }

    static List<Field> fields(Class<?> command) {
        return Stream.<Class<?>>iterate(command, type -> type != null, Class::getSuperclass)
                .flatMap(type -> Stream.of(type.getDeclaredFields()))
                .toList();
    }

    Result run(String line) throws ReflectiveOperationException {
        List<Object> words = new ArrayList<>(List.of(line.split(" ")));
        Class<?> type = commands.get(words.remove(0));
        if (type == null) {
            return new Result(1, "", Optional.of("command not found"));
        }
        Action action = (Action) type.getConstructor().newInstance();
        for (Field field : fields(type)) {
            if (field.isAnnotationPresent(Reference.class)) {
                field.setAccessible(true);
                field.set(
                        action,
                        field.getGenericType() instanceof ParameterizedType list
                                ? List.of(container.get((Class<?>) list.getActualTypeArguments()[0]))
                                : container.find(field.getType()).orElse(null));
            }
        }
        PrintStream original = System.out;
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        System.setOut(new PrintStream(output, true, UTF_8));
        try {
            new DefaultActionPreparator().prepare(action, container.get(Session.class), words);
            int exitCode = action.execute() instanceof Number code ? code.intValue() : 0;
            return new Result(exitCode, output.toString(UTF_8), Optional.empty());
        } catch (Exception e) {
            return new Result(1, output.toString(UTF_8), Optional.of(e.toString()));
        } finally {
            System.setOut(original);
        }
    }
}
