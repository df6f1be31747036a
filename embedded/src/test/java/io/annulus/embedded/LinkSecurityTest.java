package io.annulus.embedded;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.KeyspaceMode;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.bulk.Cursor;
import io.annulus.api.cluster.Endpoint;
import io.annulus.api.region.RegionLink;
import io.annulus.spi.message.Gossip;
import io.annulus.spi.message.Message;
import io.annulus.spi.message.RegionReply;
import io.annulus.spi.message.RegionRequest;
import io.annulus.spi.message.RegionRequest.Item;
import io.annulus.spi.message.RegionRequest.Kind;
import io.annulus.transport.codec.SbeFormat;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import java.util.zip.InflaterInputStream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Real nodes and TLS on loopback. Region west shares "carts" with east, and "notes" with north. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class LinkSecurityTest {

    /** A greeting without one is from a region below feature level 4. */
    private static final long LINK_VERSION = 1;

    private static final char[] PASSWORD = "annulus".toCharArray();
    private static final String HOST = "127.0.0.1";

    private final SbeFormat format = new SbeFormat();
    private Path keys;
    private Endpoint gateway;
    private AnnulusNode west;
    private AnnulusNode east;
    private Set<Thread> threadsBefore;

    @BeforeAll
    void link(@TempDir Path directory) throws IOException {
        threadsBefore = LoneNode.threads();
        keys = directory.resolve("keys");
        gateway = freeAddress();
        west = start(directory.resolve("west"), gateway);
        Endpoint eastern = freeAddress();
        east = start(directory.resolve("east"), eastern);
        west.regions().createCredentials("west", "east", Optional.empty());
        west.regions().createCredentials("west", "north", Optional.empty());
        join(west.regions().add("west", RegionLink.to("east", List.of(eastern), Set.of("carts")), false));
        join(west.regions().add("west", RegionLink.to("north", List.of(gateway), Set.of("notes")), false));
        join(east.regions().add("east", RegionLink.to("west", List.of(gateway), Set.of("carts")), false));
    }

    @AfterAll
    void noThreadIsLeft() {
        east.close();
        west.close();
        assertEquals(
                List.of(),
                LoneNode.threads().stream()
                        .filter(thread -> !threadsBefore.contains(thread)
                                && thread.getName().startsWith("kv-region"))
                        .toList());
    }

    @Test
    void aWriteCrossesTheLinkAndALinkToTheOwnRingNamesTheCause() {
        join(east.keyspace("carts").put(LoneNode.KEY, new byte[1 << 20]));
        join(west.regions().catchUp("east", Duration.ofSeconds(60)));

        assertEquals(
                1 << 20, join(west.keyspace("carts").get(LoneNode.KEY)).value().orElseThrow().length);
        assertTrue(join(east.regions().survey()).get(0).sentBytes() < 1 << 18);
        String problem = join(west.regions().survey()).get(1).problem();
        assertTrue(problem.contains("it belongs to this region itself"), problem);
    }

    @Test
    void credentialsAreSecretAndNeverOverwritten() throws IOException {
        assertEquals(
                "rw-------",
                PosixFilePermissions.toString(Files.getPosixFilePermissions(keys.resolve("east.to.west.p12"))));
        assertThrows(
                FileAlreadyExistsException.class,
                () -> east.regions().createCredentials("east", "west", Optional.empty()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "north.to.west.p12", "west.to.east.p12"})
    void aPeerWithoutThisLinksKeyGetsNoReply(String keyFile) {
        assertThrows(IOException.class, () -> {
            try (Socket socket = connect("east", keyFile)) {
                ask(socket, hello("carts"));
            }
        });
    }

    @Test
    void aPeerCanUseOnlyTheKeyspacesOfItsLink() throws IOException, GeneralSecurityException {
        join(west.keyspace("notes").put(LoneNode.KEY, LoneNode.KEY));
        byte[] record = join(west.keyspace("notes").records().read(Cursor.start()))
                .items()
                .get(0)
                .record();
        List<Item> items = List.of(new Item(new byte[] {'x'}, 0, record));
        try (Socket socket = connect("north", "north.to.west.p12")) {
            greetUntilRecorded(socket);
            long ticket = ask(socket, hello("carts", "notes")).numbers().get(0);

            for (Kind kind : List.of(Kind.SHIP, Kind.OFFER, Kind.HASHES, Kind.PROGRESS)) {
                assertFalse(
                        ask(socket, new RegionRequest(0, kind, ticket, "carts", "", List.of(), items))
                                .isDone(),
                        kind.name());
            }
            assertFalse(ask(socket, new RegionRequest(0, Kind.SUMS, 0, "carts", "", List.of(8L, 0L, 0L), List.of()))
                    .isDone());
            assertTrue(ask(socket, new RegionRequest(0, Kind.SHIP, ticket, "notes", "", List.of(), items))
                    .isDone());
            assertThrows(IOException.class, () -> ask(socket, new Gossip(false, List.of())));
        }
        assertEquals(
                List.of(), join(west.keyspace("carts").get(new byte[] {'x'})).values());
    }

    @Test
    void aPauseClosesTheLinksConnectionsAndRefusesNewOnes() throws IOException, GeneralSecurityException {
        try (Socket socket = greetedByNorth()) {
            join(west.regions().pause("north", true));
            assertClosed(socket);
            try (Socket again = name("north")) {
                assertTrue(again.getInputStream().read() > 0);
                assertClosed(again);
            }
        } finally {
            join(west.regions().pause("north", false));
        }
    }

    @Test
    void aDetachClosesTheLinksConnections() throws IOException, GeneralSecurityException {
        try (Socket socket = greetedByNorth()) {
            join(west.regions().detach("north"));
            assertClosed(socket);
        } finally {
            join(west.regions().add("west", RegionLink.to("north", List.of(gateway), Set.of("notes")), true));
        }
    }

    @Test
    void aReplacedKeyFileAdmitsNoFurtherRequest() throws IOException, GeneralSecurityException {
        Path file = keys.resolve("west.to.north.p12");
        byte[] before = Files.readAllBytes(file);
        try (Socket socket = greetedByNorth()) {
            Files.write(file, Files.readAllBytes(keys.resolve("west.to.east.p12")));
            assertThrows(IOException.class, () -> ask(socket, hello("notes")));
            assertThrows(IOException.class, this::greetedByNorth);
        } finally {
            Files.write(file, before);
        }
    }

    @Test
    void aRemovedKeyFileClosesSilentConnections() throws IOException, GeneralSecurityException {
        Path file = keys.resolve("west.to.north.p12");
        try (Socket socket = greetedByNorth()) {
            Path away = Files.move(file, keys.resolve("away"));
            try {
                assertClosed(socket);
            } finally {
                Files.move(away, file);
            }
        }
    }

    @Test
    void aNodeSendsNothingOverItsOwnConnectionAfterItsKeyFileWasRemoved() throws IOException {
        byte[] key = {'r'};
        Path file = keys.resolve("east.to.west.p12");
        join(west.regions().catchUp("east", Duration.ofSeconds(60)));
        join(east.regions().catchUp("west", Duration.ofSeconds(60)));
        Path away = Files.move(file, keys.resolve("away"));
        try {
            join(east.keyspace("carts").put(key, key));
            assertThrows(CompletionException.class, () -> join(west.regions().catchUp("east", Duration.ofSeconds(1))));
            assertEquals(List.of(), join(west.keyspace("carts").get(key)).values());
        } finally {
            Files.move(away, file);
        }
        join(west.regions().catchUp("east", Duration.ofSeconds(60)));
        assertEquals(1, join(west.keyspace("carts").get(key)).values().size());
    }

    @Test
    void idleConnectionsKeepNoMemberOut() throws IOException, GeneralSecurityException {
        List<Socket> idle = new ArrayList<>();
        try {
            for (int i = 0; i < 100; i++) {
                idle.add(new Socket(HOST, gateway.port()));
            }
            greetedByNorth().close();
            assertClosed(idle.get(0));
        } finally {
            for (Socket socket : idle) {
                socket.close();
            }
        }
    }

    /** A gateway takes no shipment before its ring has recorded the sender, which greets again and again. */
    private void greetUntilRecorded(Socket socket) {
        assertTimeoutPreemptively(Duration.ofSeconds(60), () -> {
            long ticket;
            do {
                ticket = ask(socket, hello("notes")).numbers().get(0);
            } while (!ask(socket, new RegionRequest(0, Kind.SHIP, ticket, "notes", "", List.of(), List.of()))
                    .isDone());
        });
    }

    private Socket greetedByNorth() throws IOException, GeneralSecurityException {
        Socket socket = connect("north", "north.to.west.p12");
        assertTrue(ask(socket, hello("notes")).isDone());
        return socket;
    }

    /** The gateway closes TCP without a TLS alert, which a reader sees as the end of the stream or as a failure. */
    private static void assertClosed(Socket socket) throws IOException {
        socket.setSoTimeout(8_000);
        IOException end =
                assertThrows(IOException.class, () -> new DataInputStream(socket.getInputStream()).readByte());
        assertFalse(end instanceof SocketTimeoutException, "the connection is still open");
    }

    /** Opens a connection and names the link, as a caller does before TLS. */
    private Socket name(String region) throws IOException {
        Socket socket = new Socket(HOST, gateway.port());
        socket.getOutputStream()
                .write(String.format(Locale.ROOT, "ANNULUS1%-32s%-32s", region, "west")
                        .getBytes(StandardCharsets.US_ASCII));
        return socket;
    }

    private AnnulusNode start(Path directory, Endpoint address) throws IOException {
        return LoneNode.serving(LoneNode.config(directory)
                .withKeyspaces(
                        KeyspaceSettings.of("carts", KeyspaceMode.CAUSAL, 1),
                        KeyspaceSettings.of("notes", KeyspaceMode.CAUSAL, 1))
                .with("gateway.port", Integer.toString(address.port()))
                .with("credentials.directory", keys.toString()));
    }

    /** Opens a connection in a region's name with the key of some file, and trusts the gateway. */
    private Socket connect(String region, String keyFile) throws IOException, GeneralSecurityException {
        KeyManagerFactory own = KeyManagerFactory.getInstance("SunX509");
        own.init(
                keyFile.isEmpty()
                        ? null
                        : KeyStore.getInstance(keys.resolve(keyFile).toFile(), PASSWORD),
                PASSWORD);
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(KeyStore.getInstance(keys.resolve(region + ".to.west.p12").toFile(), PASSWORD));
        SSLContext context = SSLContext.getInstance("TLSv1.3");
        context.init(own.getKeyManagers(), trust.getTrustManagers(), null);
        Socket socket = name(region);
        assertEquals(0, socket.getInputStream().read());
        return context.getSocketFactory().createSocket(socket, HOST, gateway.port(), true);
    }

    private RegionReply ask(Socket socket, Message request) throws IOException {
        byte[] bytes = format.encode(request);
        socket.getOutputStream()
                .write(ByteBuffer.allocate(8 + bytes.length)
                        .putInt(bytes.length)
                        .putInt(bytes.length)
                        .put(bytes)
                        .array());
        DataInputStream in = new DataInputStream(socket.getInputStream());
        int length = in.readInt();
        boolean isPlain = in.readInt() == length;
        byte[] reply = in.readNBytes(length);
        return (RegionReply) format.decode(
                isPlain ? reply : new InflaterInputStream(new ByteArrayInputStream(reply)).readAllBytes());
    }

    private static RegionRequest hello(String... keyspaces) {
        return new RegionRequest(
                0,
                Kind.HELLO,
                LINK_VERSION,
                "",
                "both",
                List.of(),
                Stream.of(keyspaces)
                        .map(name -> new Item(
                                name.getBytes(StandardCharsets.UTF_8),
                                0,
                                "mode causal".getBytes(StandardCharsets.UTF_8)))
                        .toList());
    }

    private static Endpoint freeAddress() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return new Endpoint(HOST, socket.getLocalPort());
        }
    }

    private static <T> T join(CompletionStage<T> stage) {
        return stage.toCompletableFuture().join();
    }
}
