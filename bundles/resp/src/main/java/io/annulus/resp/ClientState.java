package io.annulus.resp;

import io.annulus.api.ReadOptions;
import io.annulus.api.Receipt;
import io.annulus.api.WriteOptions;
import java.util.Optional;

/** What a client has chosen for its connection. The listener's thread changes the choices only while no other command of it runs. */
final class ClientState {
    final long id;
    final Shared server;
    Optional<Users.User> user;
    int failedLogins;
    int protocol = 2;
    int database;
    Optional<byte[]> name = Optional.empty();
    ReadOptions read = ReadOptions.defaults();
    WriteOptions write = WriteOptions.defaults();
    Optional<Receipt> lastReceipt = Optional.empty();

    /** Whether the connection takes no further commands. */
    boolean isEnding;

    /** Whether it has sent MULTI, and no EXEC or DISCARD since. */
    boolean isInTransaction;

    /** Whether no reply can reach the client any more. Callback threads read it to end long scans. */
    volatile boolean isGone;

    ClientState(long id, Shared server) {
        this.id = id;
        this.server = server;
        user = server.config().users().isPresent() ? Optional.empty() : Optional.of(Users.User.UNRESTRICTED);
    }

    String keyspace() {
        return server.config().databases().get(database);
    }
}
