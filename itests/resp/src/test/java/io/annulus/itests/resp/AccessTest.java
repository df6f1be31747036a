package io.annulus.itests.resp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.rig.process.ChildProcess;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.Test;

class AccessTest extends OnOneNode {
    private static final String WRITER = "writer-0123456789";
    private static final String READER = "reader-0123456789";

    @Test
    void usersHaveOnlyTheirRights() throws IOException {
        connect(serveUsers())
                .expect(
                        "GET a -> -NOAUTH",
                        "HELLO 3 -> -NOAUTH",
                        "INFO -> -NOAUTH",
                        "AUTH " + WRITER + " -> +OK",
                        "SET a " + "v".repeat(9000) + " -> +OK",
                        "FLUSHDB -> -NOPERM",
                        "HELLO 2 AUTH ada " + READER + " -> [server",
                        "GETDEL a -> -NOPERM",
                        "PERSIST a -> -NOPERM",
                        "EVAL redis.call('del',KEYS[1]) 1 a -> -NOPERM",
                        "STRLEN a -> :9000",
                        "SELECT 1 -> +OK",
                        "GET a -> -NOPERM",
                        "SCAN 0 -> -NOPERM",
                        "AUTH ops " + WRITER + " -> +OK",
                        "FLUSHDB -> +OK");
    }

    @Test
    void theThirdWrongLoginEndsTheConnection() throws IOException {
        RawClient client = connect(serveUsers());
        client.expect(
                "AUTH " + READER + " -> -WRONGPASS",
                "AUTH nobody " + WRITER + " -> -WRONGPASS",
                "AUTH x -> -WRONGPASS");
        assertThrows(IOException.class, () -> client.call("AUTH " + WRITER));
    }

    @Test
    void failedLoginsBarOnlyTheirAddress() throws IOException {
        int port = serveUsers();
        for (int i = 0; i < 10; i++) {
            connect(port).expect("AUTH wrong" + i + " -> -WRONGPASS");
        }
        connect(port).expect("AUTH " + WRITER + " -> -NOAUTH Too many");
        closing(new RawClient(new Socket("127.0.0.1", port, InetAddress.getByName("127.0.0.2"), 0)))
                .expect("AUTH " + WRITER + " -> +OK");
    }

    @Test
    void anOutdatedPasswordLocksNobodyOut() throws IOException {
        int port = serveUsers();
        for (int i = 0; i < 20; i++) {
            connect(port).expect("AUTH outdated -> -WRONGPASS");
        }
        connect(port).expect("AUTH " + WRITER + " -> +OK");

        for (int i = 0; i < 9; i++) {
            connect(port).expect("AUTH guess" + i + " -> -WRONGPASS");
        }
        connect(port).expect("AUTH guess -> -NOAUTH Too many");
        connect(port).expect("AUTH " + WRITER + " -> +OK");
    }

    @Test
    void limitsAreLowerBeforeALogin() throws IOException {
        connect(serveUsers()).expect("AUTH " + "x".repeat(513) + " -> -ERR Protocol error: invalid bulk length 513");
        connect(server.port())
                .expect("MGET" + " a".repeat(10) + " -> -ERR Protocol error: invalid multibulk length 11");
    }

    @Test
    void silentClientsCannotKeepOthersFromLoggingIn() throws IOException {
        RawClient oldest = connect(serveUsers());
        for (int i = 0; i < 260; i++) {
            connect(server.port());
        }
        connect(server.port()).expect("AUTH " + WRITER + " -> +OK");
        assertTrue(server.metrics().get("resp.connections") <= 257);
        assertThrows(EOFException.class, oldest::reply);
    }

    @Test
    void aConnectionAboveTheLimitIsRefused() throws IOException {
        connect(serve(Map.of("max.connections", "1"))).expect("PING -> +PONG");
        assertEquals(
                "-ERR max number of clients reached", connect(server.port()).reply());
        assertTrue(server.problems().get(0).message().contains("max.connections"));
        assertEquals(server.problems(), node.annulus().diagnose());
        assertTrue(node.monitor().metrics().contains("\nannulus_resp_connections_refused_total 1\n"));
        server.close();
        assertEquals(List.of(), node.annulus().diagnose());
    }

    @Test
    void tlsCarriesLargePipelinesAndRefusesPlainText() throws Exception {
        Path keystore = directory.resolve("node.p12");
        ChildProcess.run(
                List.of(
                        Path.of(System.getProperty("java.home"), "bin", "keytool")
                                .toString(),
                        "-genkeypair",
                        "-keyalg",
                        "EC",
                        "-dname",
                        "CN=localhost",
                        "-storepass",
                        WRITER,
                        "-keystore",
                        keystore.toString()),
                directory.resolve("keytool.log"),
                Duration.ofMinutes(1));
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(KeyStore.getInstance(keystore.toFile(), WRITER.toCharArray()));
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        int port = serve(Map.of(
                "users.file",
                users(),
                "tls.keystore",
                keystore.toString(),
                "tls.password.file",
                Files.writeString(directory.resolve("password"), WRITER + "\n").toString()));
        SSLSocket socket = (SSLSocket) context.getSocketFactory().createSocket("127.0.0.1", port);
        RawClient client = closing(new RawClient(socket));
        String value = "0123456789".repeat(30_000);

        client.expect("AUTH " + WRITER + " -> +OK", "SET tls " + value + " -> +OK");
        // In TLS 1.3 this updates the keys.
        socket.startHandshake();

        assertTrue(client.pipeline(Collections.nCopies(20, "GET tls")).stream().allMatch(value::equals));
        client.expect("QUIT -> +OK");
        assertThrows(EOFException.class, client::reply);
        assertThrows(IOException.class, () -> connect(port).call("PING"));
    }

    private int serveUsers() throws IOException {
        return serve(Map.of("users.file", users()));
    }

    private static String users() throws IOException {
        return Files.write(
                        directory.resolve("users"),
                        List.of(
                                "default read-write * " + WRITER,
                                "ada read-only redis,latest " + READER,
                                "ops read-write-flush * " + WRITER))
                .toString();
    }
}
