package io.annulus.shell.command;

import io.annulus.shell.Words;
import io.annulus.spi.loop.SlowRequest;
import io.annulus.spi.loop.Wait;
import io.annulus.support.json.JsonObject;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** The output of {@code kv:latency --slowest}. */
final class SlowRequestRows {

    static final List<String> COLUMNS = List.of("Ended", "Keyspace", "Operation", "Latency", "Waited for");

    /** The table omits a wait that is less than one part in so many of the request's time. */
    private static final int NEGLIGIBLE = 20;

    private static final double NANOS_OF_MILLI = 1e6;

    private SlowRequestRows() {}

    static List<Object> row(SlowRequest request) {
        return List.of(
                Instant.ofEpochMilli(request.endMillis()),
                request.keyspace(),
                Words.of(request.operation()),
                millis(request.tookNanos()),
                request.waitNanos().entrySet().stream()
                        .filter(wait -> wait.getValue() * NEGLIGIBLE >= request.tookNanos())
                        .sorted(Map.Entry.<Wait, Long>comparingByValue().reversed())
                        .map(wait -> text(wait.getKey()) + " " + millis(wait.getValue()))
                        .collect(Collectors.joining(", ")));
    }

    static JsonObject fields(SlowRequest request) {
        JsonObject waits = new JsonObject();
        request.waitNanos()
                .forEach((kind, nanos) -> waits.with(Words.of(kind, '-'), TimeUnit.NANOSECONDS.toMicros(nanos)));
        return new JsonObject()
                .with("endMillis", request.endMillis())
                .with("keyspace", request.keyspace())
                .with("operation", Words.of(request.operation()))
                .with("latencyMicros", TimeUnit.NANOSECONDS.toMicros(request.tookNanos()))
                .with("waitMicros", waits);
    }

    private static String text(Wait kind) {
        return switch (kind) {
            case COLLECTION -> "garbage collection";
            case CORE -> "a free core";
            case QUEUE -> "earlier requests";
            case LOOP -> "the event loop";
            case SYNC_BEHIND_FLUSH -> "a sync behind a flush or compaction";
            case SYNC -> "a sync";
            case DISK_READ -> "a disk read";
            case OTHER -> "replicas or the network";
        };
    }

    private static String millis(long nanos) {
        return String.format(Locale.ROOT, "%.1f ms", nanos / NANOS_OF_MILLI);
    }
}
