package io.annulus.itests.general;

import io.annulus.api.admin.KeyspaceRange;
import io.annulus.api.ring.Token;
import java.nio.charset.StandardCharsets;

/** A key of the ledger. The beginning of its name says what it holds. */
record Key(Space space, String name) {

    static final String COUNTER = "counter";
    static final String SET = "set";
    static final String MAP = "map";
    static final String REGISTER = "multi-value";

    static Key of(Space space, byte[] name) {
        return new Key(space, new String(name, StandardCharsets.UTF_8));
    }

    byte[] bytes() {
        return name.getBytes(StandardCharsets.UTF_8);
    }

    boolean isIn(KeyspaceRange range) {
        Token token = Token.of(bytes());
        return range.contains(new KeyspaceRange(space.keyspace, token, token));
    }

    boolean isCounter() {
        return name.startsWith(COUNTER);
    }

    boolean isSet() {
        return name.startsWith(SET);
    }

    boolean isMap() {
        return name.startsWith(MAP);
    }

    boolean isRegister() {
        return name.startsWith(REGISTER);
    }

    boolean isPlain() {
        return !isCounter() && !isSet() && !isMap() && !isRegister();
    }

    @Override
    public int hashCode() {
        return 31 * space.ordinal() + name.hashCode();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Key key && key.space == space && key.name.equals(name);
    }

    @Override
    public String toString() {
        return space.keyspace + "/" + name;
    }
}
