package io.annulus.exam.osgi;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.security.PrivilegedAction;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.security.auth.Subject;
import org.apache.karaf.jaas.boot.principal.RolePrincipal;
import org.apache.karaf.shell.api.console.Session;
import org.apache.karaf.shell.api.console.SessionFactory;

/** Karaf's console, with the roles of its local user. */
record Console(SessionFactory sessions) {

    private static final Duration COMMAND_START = Duration.ofSeconds(30);

    String run(String command) {
        Set<RolePrincipal> roles = Stream.of("admin", "manager", "viewer", "systembundles")
                .map(RolePrincipal::new)
                .collect(Collectors.toSet());
        Subject user = new Subject(true, roles, Set.of(), Set.of());
        String missing = "Command not found: " + command.strip().split("[\\s;|]")[0];
        PrivilegedAction<Optional<String>> action = () -> attempt(command, missing);
        return Await.within(COMMAND_START, () -> Subject.doAs(user, action))
                .orElseThrow(() -> new IllegalStateException(missing));
    }

    /** Returns nothing if the first command is missing. Nothing has run then, so it can be tried again. */
    private Optional<String> attempt(String command, String missing) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(bytes, true, UTF_8);
        Session session = sessions.create(InputStream.nullInputStream(), out, out);
        try {
            Optional.ofNullable(session.execute(command)).ifPresent(out::println);
            return Optional.of(bytes.toString(UTF_8));
        } catch (Exception e) {
            if (missing.equals(e.getMessage())) {
                return Optional.empty();
            }
            throw new IllegalStateException(bytes.toString(UTF_8) + e, e);
        } finally {
            session.close();
        }
    }
}
