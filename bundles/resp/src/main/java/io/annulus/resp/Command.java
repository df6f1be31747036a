package io.annulus.resp;

import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * A supported command.
 *
 * @param arity the number of words with the name or, if negative, the least number
 */
record Command(String name, int arity, Access access, Scope scope, Function<Call, CompletionStage<Reply>> handler) {
    /** What a command needs: nothing, a login, or the right to read or write the selected keyspace. */
    enum Access {
        ANYONE,
        USER,
        READ,
        WRITE
    }

    /** What a command touches, and so which others of its pipeline it is ordered with. */
    enum Scope {
        NOTHING,
        FIRST_KEY,
        ALL_KEYS,
        EVERYTHING
    }

    List<byte[]> keys(List<byte[]> words) {
        return switch (scope) {
            case NOTHING, EVERYTHING -> List.of();
            case FIRST_KEY -> words.subList(1, 2);
            case ALL_KEYS -> words.subList(1, words.size());
        };
    }

    boolean usesKeyspace() {
        return access == Access.READ || access == Access.WRITE;
    }

    void check(List<byte[]> words, ClientState client) {
        if (arity > 0 ? words.size() != arity : words.size() < -arity) {
            throw wrongArity();
        }
        if (usesKeyspace()) {
            Users.User user = client.user.orElseThrow();
            user.checkAccess(client.keyspace());
            if (access == Access.WRITE && !user.writes()) {
                throw new Refusal("NOPERM User " + user.name() + " is read-only and cannot run " + name + ".");
            }
        }
        for (byte[] key : keys(words)) {
            if (key.length == 0 || key.length > Words.MOST_KEY_BYTES) {
                throw new Refusal("ERR The key has " + key.length + " bytes. Use 1 to " + Words.MOST_KEY_BYTES + ".");
            }
        }
    }

    String lowerName() {
        return name.toLowerCase(Locale.ROOT);
    }

    Refusal wrongArity() {
        return new Refusal("ERR wrong number of arguments for '" + lowerName() + "' command");
    }
}
