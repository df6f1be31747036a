package io.annulus.resp;

import io.annulus.api.ReadOptions;
import io.annulus.api.Receipt;
import io.annulus.api.WriteOptions;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Optional;

/** What a client has chosen for its connection. The listener's thread changes the choices only while no other command of it runs. */
final class ClientState {
    final long id;
    final Shared server;
    final InetSocketAddress local;
    final InetAddress remote;
    final Transaction transaction = new Transaction(this);
    final Subscriptions subscriptions = new Subscriptions();
    Optional<Users.User> user;
    int failedLogins;
    int protocol = 2;
    int database;
    Optional<byte[]> name = Optional.empty();

    /** The name under which it has last asked for the master. */
    Optional<String> masterName = Optional.empty();

    ReadOptions read = ReadOptions.defaults();
    WriteOptions write = WriteOptions.defaults();
    Optional<Receipt> lastReceipt = Optional.empty();

    /** Whether the connection takes no further commands. */
    boolean isEnding;

    /** Whether no reply can reach the client any more. Callback threads read it to end long scans. */
    volatile boolean isGone;

    ClientState(long id, Shared server, Socket socket) {
        this.id = id;
        this.server = server;
        local = new InetSocketAddress(socket.getLocalAddress(), socket.getLocalPort());
        remote = socket.getInetAddress();
        user = server.config().users().isPresent() ? Optional.empty() : Optional.of(Users.User.UNRESTRICTED);
    }

    String keyspace() {
        return server.config().databases().get(database);
    }
}
