package io.annulus.embedded;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.annulus.shell.TerminalStream;
import io.annulus.spi.text.ControlCharacters;
import io.annulus.spi.text.EscapedLog;
import java.io.BufferedOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.IntFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The node's side of one call of {@link CommandClient}. It uses the channel directly, because JDK 17's streams cannot read and write at once. */
final class CommandConnection {

    static final int MAX_REQUEST_BYTES = 2 << 20;

    private static final Logger LOG = EscapedLog.of(Logger.class, LoggerFactory.getLogger(CommandConnection.class));

    private final SocketChannel channel;
    private int allowedBytes = MAX_REQUEST_BYTES;

    CommandConnection(SocketChannel channel) {
        this.channel = channel;
    }

    /** Runs the client's command on this thread, which is interrupted if the client leaves. */
    void serve(IntFunction<CommandTarget> targetForColumns) throws IOException {
        PrintStream out = new PrintStream(new BufferedOutputStream(new Output()), true, UTF_8);
        try {
            int columns = Math.max(0, readInt());
            List<String> words = new ArrayList<>();
            for (int left = readInt(); left > 0; left--) {
                words.add(new String(read(readInt()).array(), UTF_8));
            }
            Thread command = Thread.currentThread();
            CommandServer.thread("kv-command-client", () -> interruptOnDisconnect(command))
                    .start();
            int exitCode = targetForColumns
                    .apply(columns)
                    .run(CommandParser.words(words), columns > 0 ? new TerminalStream(out) : out);
            out.flush();
            exit(exitCode);
        } catch (InterruptedException e) {
            refuse("The command was interrupted because the node is stopping. Its outcome is unknown.");
        } catch (Exception e) {
            LOG.debug("A command failed.", e);
            out.flush();
            refuse(Objects.requireNonNullElse(e.getMessage(), e.toString()));
        }
    }

    /** Ends the call with an error. */
    void refuse(String message) throws IOException {
        send(CommandClient.ERROR, UTF_8.encode("Error executing command: " + ControlCharacters.escape(message) + "\n"));
        exit(1);
    }

    private void interruptOnDisconnect(Thread command) {
        try {
            channel.read(ByteBuffer.allocate(1));
        } catch (IOException e) {
            LOG.trace("The connection of a command has ended.", e);
        }
        command.interrupt();
    }

    private int readInt() throws IOException {
        return read(Integer.BYTES).getInt(0);
    }

    private ByteBuffer read(int length) throws IOException {
        if (length < 0 || length > allowedBytes) {
            throw new IOException("The command line is longer than " + MAX_REQUEST_BYTES
                    + " bytes. Nothing was changed. Load large values with kv:import.");
        }
        allowedBytes -= length;
        ByteBuffer bytes = ByteBuffer.allocate(length);
        while (bytes.hasRemaining()) {
            if (channel.read(bytes) < 0) {
                throw new EOFException("The command line is incomplete. Nothing was changed.");
            }
        }
        return bytes;
    }

    private void send(int kind, ByteBuffer bytes) throws IOException {
        writeHeader(kind, bytes.remaining());
        write(bytes);
    }

    private void exit(int code) throws IOException {
        writeHeader(CommandClient.EXIT, code);
    }

    private void writeHeader(int kind, int number) throws IOException {
        write(ByteBuffer.allocate(2 * Integer.BYTES).putInt(kind).putInt(number).flip());
    }

    private void write(ByteBuffer bytes) throws IOException {
        while (bytes.hasRemaining()) {
            channel.write(bytes);
        }
    }

    private final class Output extends OutputStream {
        @Override
        public void write(int value) throws IOException {
            write(new byte[] {(byte) value}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            send(CommandClient.OUTPUT, ByteBuffer.wrap(bytes, offset, length));
        }
    }
}
