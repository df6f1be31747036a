package io.annulus.support.access;

import java.security.Principal;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javax.security.auth.Subject;

/** A user who has logged in, with the roles that Karaf gave them. Any thread. */
public record User(Subject subject) {

    /** These roles let a user log in and look. No ACL file can make them permit a change. */
    public static final Set<String> READ_ONLY_ROLES = Set.of("viewer", "ssh");

    private static final String ROLE_PRINCIPAL = "org.apache.karaf.jaas.boot.principal.RolePrincipal";
    private static final int JAVA_WITH_CURRENT_SUBJECT = 18;

    /** Empty for code in the JVM that runs on nobody's behalf. */
    public static Optional<User> current() {
        try {
            return Optional.ofNullable(currentSubject()).map(User::new);
        } catch (ReflectiveOperationException e) {
            throw new SecurityException("The current user cannot be determined. Nothing was changed.", e);
        }
    }

    /**
     * Refuses a change to a user who has only read-only roles. A user without Karaf roles, as from the JVM's own JMX agent, is left to whatever admitted them.
     *
     * @throws SecurityException naming the operation
     */
    public static void refuseViewer(String operation) {
        List<String> roles = current().map(User::roles).orElse(List.of());
        if (!roles.isEmpty() && READ_ONLY_ROLES.containsAll(roles)) {
            throw new SecurityException("Insufficient credentials: " + operation
                    + " needs the role admin, but the user has only " + roles + ". Nothing was changed.");
        }
    }

    /** @param role as in an ACL file: the name of a role, or {@code PRINCIPAL-CLASS:NAME} */
    public boolean has(String role) {
        String wanted = role.contains(":") ? role : ROLE_PRINCIPAL + ":" + role;
        return subject.getPrincipals().stream()
                .anyMatch(principal -> wanted.equals(principal.getClass().getName() + ":" + principal.getName()));
    }

    private List<String> roles() {
        return subject.getPrincipals().stream()
                .filter(principal -> principal.getClass().getName().equals(ROLE_PRINCIPAL))
                .map(Principal::getName)
                .sorted()
                .toList();
    }

    /** By reflection, because the only way on Java 17 is deprecated for removal and its successor came with Java 18. */
    private static Subject currentSubject() throws ReflectiveOperationException {
        if (Runtime.version().feature() >= JAVA_WITH_CURRENT_SUBJECT) {
            return (Subject) Subject.class.getMethod("current").invoke(null);
        }
        Object access = Class.forName("java.security.AccessController")
                .getMethod("getContext")
                .invoke(null);
        return (Subject)
                Subject.class.getMethod("getSubject", access.getClass()).invoke(null, access);
    }
}
