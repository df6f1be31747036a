package io.annulus.resp;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The users of {@code users.file}. Immutable. */
final class Users {
    /** @param keyspaces their names, or {@code *} for all */
    record User(String name, boolean writes, Set<String> keyspaces) {
        static final User UNRESTRICTED = new User("default", true, Set.of("*"));

        void checkAccess(String keyspace) {
            if (!keyspaces.contains("*") && !keyspaces.contains(keyspace)) {
                throw new Refusal("NOPERM User " + name + " has no access to keyspace '" + keyspace
                        + "'. Select another database.");
            }
        }
    }

    private record Login(User user, byte[] nameDigest, byte[] passwordDigest) {}

    private static final Pattern LINE =
            Pattern.compile("([\\w.@-]{1,64})\\s+(read-only|read-write)\\s+(\\*|[\\w,-]+)\\s+([!-~]{16,512})");

    private final Map<String, Login> logins = new LinkedHashMap<>();

    /** @throws IllegalArgumentException naming the number of a bad line, but not its text, which may hold a password */
    Users(List<String> lines) {
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i).strip();
            if (!line.isEmpty() && !line.startsWith("#")) {
                add(line, i + 1);
            }
        }
        if (logins.isEmpty()) {
            throw new IllegalArgumentException("it lists no user");
        }
    }

    private void add(String line, int number) {
        Matcher fields = LINE.matcher(line);
        if (!fields.matches()) {
            throw new IllegalArgumentException(
                    "line " + number + " must be NAME read-only|read-write KEYSPACE,... PASSWORD,"
                            + " with a password of 16 to 512 ASCII characters without spaces");
        }
        User user = new User(
                fields.group(1),
                fields.group(2).equals("read-write"),
                Set.copyOf(List.of(fields.group(3).split(","))));
        Login login = new Login(
                user,
                digest(user.name().getBytes(UTF_8)),
                digest(fields.group(4).getBytes(UTF_8)));
        if (logins.put(user.name(), login) != null) {
            throw new IllegalArgumentException("line " + number + " repeats the user " + user.name());
        }
    }

    /** Compares digests of equal length with those of every user, so the time reveals neither names nor passwords. */
    Optional<User> authenticate(byte[] name, byte[] password) {
        byte[] nameDigest = digest(name);
        byte[] passwordDigest = digest(password);
        Optional<User> found = Optional.empty();
        for (Login login : logins.values()) {
            if (MessageDigest.isEqual(login.nameDigest(), nameDigest)
                    & MessageDigest.isEqual(login.passwordDigest(), passwordDigest)) {
                found = Optional.of(login.user());
            }
        }
        return found;
    }

    private static byte[] digest(byte[] bytes) {
        try {
            return MessageDigest.getInstance("SHA-256").digest(bytes);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("This JVM has no SHA-256.", e);
        }
    }
}
