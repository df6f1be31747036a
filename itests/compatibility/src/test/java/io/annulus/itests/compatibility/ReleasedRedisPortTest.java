package io.annulus.itests.compatibility;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.embedded.AnnulusNode;
import io.annulus.resp.RespServer;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The Redis port still takes the released commands and options, and replies with the same types and error codes. */
class ReleasedRedisPortTest {

    /** In this order. Each request is a subject of the baseline: keep it as it is. */
    private static final List<String> REQUESTS = List.of("""
            PING; ECHO a; SELECT 0; AUTH user wrong; CLIENT SETNAME a; CLIENT GETNAME; CLIENT ID; CLIENT SETINFO LIB-NAME a
            COMMAND COUNT; COMMAND INFO get; ANNULUS.CONSISTENCY DEFAULT DEFAULT
            SET a 1; ANNULUS.RECEIPT; SET a 1 NX; SET a 1 XX; SET a 1 GET; SET a 1 IFEQ 1; SET a 1 EX 900; SET a 1 PX 900000
            SETEX a 900 1; PSETEX a 900000 1; SETNX a 1; GETSET a 1
            GET a; GET absent; GET; MGET a absent; EXISTS a absent; STRLEN a; TYPE a; KEYS *; SCAN 0 MATCH a* COUNT 10 TYPE string
            EXPIRE a 900; PEXPIRE a 900000; TTL a; PTTL a; PERSIST a
            INCR a; DECR a; INCRBY a 2; DECRBY a 2; INCRBY a text; INCRBYFLOAT a 0.5
            SET e 1 EXAT 4102444800; SET e 1 PXAT 4102444800000; SET e 1 KEEPTTL; EXPIRETIME e; PEXPIRETIME e; APPEND e 1; MSET e 1
            EXPIREAT e 4102444800; PEXPIREAT e 4102444800000; EXPIRE e 900 NX; EXPIRE e 900 XX; EXPIRE e 900 GT; EXPIRE e 900 LT
            GETEX e; GETEX e EX 900; GETEX e PERSIST; DBSIZE; TIME; ROLE; SENTINEL MASTERS; SENTINEL GET-MASTER-ADDR-BY-NAME mymaster
            WATCH e; UNWATCH; MULTI; SET e 2; EXEC; MULTI; DISCARD
            EVAL return(1) 1 e; EVAL_RO return(1) 1 e; EVALSHA unknown 1 e; EVALSHA_RO unknown 1 e; SCRIPT LOAD return(1); SCRIPT EXISTS unknown
            SUBSCRIBE +switch-master; UNSUBSCRIBE +switch-master; PSUBSCRIBE *; PUNSUBSCRIBE *
            DELIFEQ a other; GETDEL a; DEL a b; UNLINK a b; FLUSHDB; INFO; HELLO 2; HELLO 9; HELLO 3; GET a3; QUIT
            """.split("; |\n"));

    /** @param texts the strings in it, at any depth */
    private record Reply(String type, List<String> texts) {}

    @Test
    void commandsAndReplies(@TempDir Path directory) throws IOException, InterruptedException {
        Surface surface = new Surface();
        try (AnnulusNode node = SingleNode.start(directory).embedded()) {

            try (RespServer server = RespServer.start(node.annulus(), Map.of("databases", "locks"));
                    Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.port())) {
                socket.setSoTimeout(60_000);
                describe(socket, surface);
                server.metrics().keySet().forEach(name -> surface.offer("metrics", name));
            }
        }
        surface.assertKeeps("resp");
    }

    private static void describe(Socket socket, Surface surface) throws IOException {
        BufferedReader in = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
        send(socket, "COMMAND LIST");
        for (String name : read(in).texts()) {
            surface.offer("COMMAND LIST", name);
            boolean isCovered =
                    REQUESTS.stream().anyMatch(request -> request.split(" ")[0].equals(name.toUpperCase(Locale.ROOT)));
            assertTrue(isCovered || !Surface.RECORDING, "Add a request for " + name + ", then record again.");
        }
        for (String request : REQUESTS) {
            send(socket, request);
            Reply reply = read(in);
            surface.offer(request, reply.type());
            surface.note(request, reply.toString());
            if (request.equals("INFO")) {
                reply.texts().get(0).lines().forEach(line -> surface.offer(request, "field " + line.split(":")[0]));
            }
        }
    }

    private static void send(Socket socket, String request) throws IOException {
        String[] words = request.split(" ");
        StringBuilder text = new StringBuilder("*" + words.length + "\r\n");
        for (String word : words) {
            text.append('$').append(word.length()).append("\r\n").append(word).append("\r\n");
        }
        socket.getOutputStream().write(text.toString().getBytes(UTF_8));
    }

    private static Reply read(BufferedReader in) throws IOException {
        String line = in.readLine();
        String rest = line.substring(1);
        return switch (line.equals("$-1") ? '_' : line.charAt(0)) {
            case '_' -> new Reply("null", List.of());
            case ':' -> new Reply("integer", List.of());
            case '+' -> new Reply("status " + rest, List.of());
            case '-' -> new Reply("error " + rest.split(" ")[0], List.of(rest));
            case '$' -> new Reply("string", List.of(string(in, Integer.parseInt(rest))));
            case '*' -> new Reply("array", elements(in, Integer.parseInt(rest)));
            case '%' -> new Reply("map", elements(in, 2 * Integer.parseInt(rest)));
            default -> throw new IOException("Unknown type of reply: " + line);
        };
    }

    private static String string(BufferedReader in, int length) throws IOException {
        StringBuilder text = new StringBuilder(in.readLine());
        while (text.length() < length) {
            text.append("\r\n").append(in.readLine());
        }
        return text.toString();
    }

    private static List<String> elements(BufferedReader in, int count) throws IOException {
        List<String> texts = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            texts.addAll(read(in).texts());
        }
        return texts;
    }
}
