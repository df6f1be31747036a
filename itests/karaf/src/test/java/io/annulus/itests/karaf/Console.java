package io.annulus.itests.karaf;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.security.PrivilegedActionException;
import java.security.PrivilegedExceptionAction;
import java.util.Set;
import javax.security.auth.Subject;
import org.apache.karaf.jaas.boot.principal.RolePrincipal;
import org.apache.karaf.shell.api.console.Session;
import org.apache.karaf.shell.api.console.SessionFactory;

/** Karaf's console, as a user types into it. */
public final class Console {

    private final SessionFactory sessions;

    public Console(SessionFactory sessions) {
        this.sessions = sessions;
    }

    /** The output of a command that an administrator runs. */
    public String run(String command) throws PrivilegedActionException {
        return run(command, "admin");
    }

    /** The output of a command that a user of the role runs; what it throws is the cause, or comes as it is. */
    String run(String command, String role) throws PrivilegedActionException {
        Subject user = new Subject(true, Set.of(new RolePrincipal(role)), Set.of(), Set.of());
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(bytes, true, StandardCharsets.UTF_8);
        Session session = sessions.create(new ByteArrayInputStream(new byte[0]), out, out);
        try {
            Subject.doAs(user, (PrivilegedExceptionAction<Object>) () -> session.execute(command));
        } finally {
            session.close();
        }
        return bytes.toString(StandardCharsets.UTF_8).replace(System.lineSeparator(), "\n");
    }
}
