package io.annulus.itests.resp;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** A client that shows replies as text: a bulk string as itself, an array in brackets, and any other as its line. */
final class RawClient implements AutoCloseable {
    final Socket socket;
    private final InputStream in;

    RawClient(int port) throws IOException {
        this(new Socket("127.0.0.1", port));
    }

    RawClient(Socket socket) throws IOException {
        this.socket = socket;
        socket.setSoTimeout(30_000);
        socket.setTcpNoDelay(true);
        in = new BufferedInputStream(socket.getInputStream());
    }

    /** @param command words between single spaces */
    String call(String command) throws IOException {
        return pipeline(List.of(command)).get(0);
    }

    List<String> pipeline(List<String> commands) throws IOException {
        send(commands);
        List<String> replies = new ArrayList<>();
        while (replies.size() < commands.size()) {
            replies.add(reply());
        }
        return replies;
    }

    /** Sends the lines {@code COMMAND -> REPLY} as one pipeline. An expected error or array may be cut short. */
    void expect(String... lines) throws IOException {
        List<String> replies =
                pipeline(Stream.of(lines).map(line -> line.split(" -> ")[0]).toList());
        for (int i = 0; i < lines.length; i++) {
            String expected = lines[i].split(" -> ")[1];
            String reply = replies.get(i);
            assertTrue(
                    expected.matches("[-\\[].*") ? reply.startsWith(expected) : reply.equals(expected),
                    lines[i] + ", but got " + reply);
        }
    }

    /** @param rest the number of keys, the keys and the arguments */
    String eval(String script, String rest) throws IOException {
        sendWords(List.of(Stream.concat(Stream.of("EVAL", script), Stream.of(rest.split(" ")))
                .toList()));
        return reply();
    }

    void send(List<String> commands) throws IOException {
        sendWords(commands.stream()
                .map(command -> List.of(command.split(" ", -1)))
                .toList());
    }

    private void sendWords(List<List<String>> commands) throws IOException {
        StringBuilder out = new StringBuilder();
        for (List<String> words : commands) {
            out.append('*').append(words.size()).append("\r\n");
            words.forEach(word -> out.append('$')
                    .append(word.length())
                    .append("\r\n")
                    .append(word)
                    .append("\r\n"));
        }
        write(out.toString());
    }

    void write(String bytes) throws IOException {
        socket.getOutputStream().write(bytes.getBytes(ISO_8859_1));
    }

    String reply() throws IOException {
        String line = line();
        if (line.startsWith("$") && !line.equals("$-1")) {
            return new String(in.readNBytes(Integer.parseInt(line.substring(1))), ISO_8859_1) + line();
        }
        if (line.equals("*-1") || !line.startsWith("*") && !line.startsWith("%")) {
            return line;
        }
        List<String> items = new ArrayList<>();
        while (items.size() < Integer.parseInt(line.substring(1)) * (line.startsWith("%") ? 2 : 1)) {
            items.add(reply());
        }
        return items.toString();
    }

    private String line() throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0) {
                throw new EOFException("The server closed the connection.");
            }
            line.append((char) next);
        }
        return line.substring(0, line.length() - 1);
    }

    /** The sorted keys of a whole iteration. */
    List<String> scan(String pattern) throws IOException {
        List<String> keys = new ArrayList<>();
        String cursor = "0";
        do {
            List<String> words = List.of(call("SCAN " + cursor + " MATCH " + pattern + " COUNT 100")
                    .substring(1)
                    .split("[\\[\\], ]+"));
            cursor = Long.toString(Long.parseLong(words.get(0)));
            keys.addAll(words.subList(1, words.size()));
        } while (!cursor.equals("0"));
        return keys.stream().sorted().toList();
    }

    long metric(String name) throws IOException {
        return Long.parseLong(call("INFO server").split("resp_" + name + ":")[1].split("\r")[0]);
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
