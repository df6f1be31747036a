package io.annulus.itests.soak.agent;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.annulus.api.AnnulusException;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;

/** Serves the driver's one connection, with a fixed number of threads. The driver limits the requests in flight. */
public final class Agent implements AutoCloseable {
    /** The system property with the path of the socket. */
    public static final String SOCKET = "annulus.soak.socket";

    /** For the reader, a health check, a measurement and an operator's command. */
    private static final int THREADS = 4;

    private final ExecutorService threads = Executors.newFixedThreadPool(THREADS, Agent::daemon);
    private final SocketChannel channel;
    private final DataCommands data;
    private final OperatorCommands operator;

    public Agent(Host host) throws IOException {
        data = new DataCommands(host);
        operator = new OperatorCommands(host);
        channel = SocketChannel.open(UnixDomainSocketAddress.of(System.getProperty(SOCKET)));
        threads.execute(() -> readLines(channel, this::handle));
    }

    /** Passes on the fields of each line until the connection ends, and returns why it ended. */
    public static String readLines(SocketChannel channel, Consumer<List<String>> handler) {
        try (BufferedReader reader = new BufferedReader(Channels.newReader(channel, UTF_8))) {
            for (String line = reader.readLine(); line != null; line = reader.readLine()) {
                handler.accept(List.of(line.split("\t", -1)));
            }
            return "the other side closed it";
        } catch (IOException e) {
            return e.toString();
        }
    }

    /** Writes one line. Any thread. */
    public static void writeLine(SocketChannel channel, String id, String word, List<?> fields) throws IOException {
        StringBuilder line = new StringBuilder(id).append('\t').append(word);
        fields.forEach(field ->
                line.append('\t').append(field.toString().replace('\t', ' ').replace('\n', ' ')));
        ByteBuffer bytes = UTF_8.encode(line.append('\n').toString());
        synchronized (channel) {
            while (bytes.hasRemaining()) {
                channel.write(bytes);
            }
        }
    }

    private void handle(List<String> request) {
        String command = request.get(1);
        CompletableFuture.completedFuture(request.subList(2, request.size()))
                .thenCompose(arguments -> DataCommands.NAMES.contains(command)
                        ? data.run(command, arguments)
                        : CompletableFuture.supplyAsync(() -> operator.run(command, arguments), threads))
                .whenComplete((fields, failure) -> reply(request.get(0), fields, failure));
    }

    private void reply(String id, List<?> fields, Throwable failure) {
        try {
            if (failure == null) {
                writeLine(channel, id, "ok", fields);
                return;
            }
            Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
            boolean refused =
                    cause instanceof AnnulusException known && known.effect() == AnnulusException.Effect.NOT_APPLIED;
            writeLine(
                    channel,
                    id,
                    refused ? "refused" : "unknown",
                    List.of(cause.getClass().getSimpleName() + ": " + cause.getMessage()));
        } catch (IOException e) {
            System.err.println("The soak's agent could not send reply " + id + ": " + e);
        }
    }

    private static Thread daemon(Runnable task) {
        Thread thread = new Thread(task, "soak-agent");
        thread.setDaemon(true);
        return thread;
    }

    @Override
    public void close() throws IOException {
        threads.shutdown();
        channel.close();
    }
}
