package io.annulus.shell.command;

import io.annulus.api.Latencies;
import io.annulus.api.OperationFigures;
import io.annulus.shell.Spans;
import io.annulus.shell.Words;
import io.annulus.support.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** What a node did between two looks, a second of it on average. Pure. */
final class Happening {

    static final List<String> COLUMNS = List.of("Keyspace", "Operation", "Ops/s", "p50", "p99", "Max", "Failed/s");

    private static final Latencies NONE = new Latencies(List.of(), 0);
    private static final String SENT = "transport.sent.bytes";
    private static final String RECEIVED = "transport.received.bytes";

    private final Look before;
    private final Look now;
    private final double seconds;

    Happening(Look before, Look now) {
        this.before = before;
        this.now = now;
        this.seconds = Math.max(1, now.millis() - before.millis()) / 1_000.0;
    }

    /** One line for each part of the node. */
    List<String> lines() {
        List<String> lines = new ArrayList<>();
        lines.add("requests  " + now.load().operations() + " running or waiting (current limit "
                + now.load().limit() + "), "
                + rate(now.load().refused(), before.load().refused()) + " rejected/s");
        lines.add("network   " + bytes(counted(now, SENT), counted(before, SENT)) + "/s sent, "
                + bytes(counted(now, RECEIVED), counted(before, RECEIVED)) + "/s received");
        lines.add("disk      "
                + bytes(now.storage().loggedBytes(), before.storage().loggedBytes()) + "/s to the commit log, "
                + bytes(now.flushedBytes(), before.flushedBytes()) + "/s flushed, "
                + bytes(now.mergedBytes(), before.mergedBytes()) + "/s compacted; "
                + Spans.size(now.storage().disk().usable()) + " free");
        lines.add("jobs      " + (now.busy().isEmpty() ? "none" : String.join("; ", now.busy())));
        return lines;
    }

    /** What was asked of keyspaces since; others are left out. */
    List<List<?>> rows() {
        List<List<?>> rows = new ArrayList<>();
        now.operations().forEach((kind, figures) -> {
            Latencies times = succeeded(kind);
            long failed = failed(kind);
            if (times.count() + failed > 0) {
                rows.add(List.of(
                        kind.keyspace(),
                        Words.of(kind.operation()),
                        decimal(times.count() / seconds),
                        LatencyCommand.time(times, 0.5),
                        LatencyCommand.time(times, 0.99),
                        LatencyCommand.time(times, 1),
                        decimal(failed / seconds)));
            }
        });
        return rows;
    }

    JsonObject fields() {
        return new JsonObject()
                .with("seconds", seconds)
                .with("underWay", now.load().operations())
                .with("limit", now.load().limit())
                .with("refused", now.load().refused() - before.load().refused())
                .with("sentBytes", counted(now, SENT) - counted(before, SENT))
                .with("receivedBytes", counted(now, RECEIVED) - counted(before, RECEIVED))
                .with(
                        "loggedBytes",
                        now.storage().loggedBytes() - before.storage().loggedBytes())
                .with("flushedBytes", now.flushedBytes() - before.flushedBytes())
                .with("mergedBytes", now.mergedBytes() - before.mergedBytes())
                .with("busy", now.busy())
                .withEach("operations", now.operations().keySet(), this::fields);
    }

    private JsonObject fields(Look.Kind kind) {
        return new JsonObject()
                .with("keyspace", kind.keyspace())
                .with("operation", Words.of(kind.operation()))
                .with("succeeded", LatencyCommand.times(succeeded(kind)))
                .with("failed", failed(kind));
    }

    private Latencies succeeded(Look.Kind kind) {
        OperationFigures earlier = before.operations().get(kind);
        return now.operations().get(kind).succeeded().since(earlier == null ? NONE : earlier.succeeded());
    }

    private long failed(Look.Kind kind) {
        OperationFigures earlier = before.operations().get(kind);
        return now.operations().get(kind).failed().count()
                - (earlier == null ? 0 : earlier.failed().count());
    }

    private static long counted(Look look, String counter) {
        return look.network().getOrDefault(counter, 0L);
    }

    private String bytes(long later, long earlier) {
        return Spans.size(Math.round((later - earlier) / seconds));
    }

    private String rate(long later, long earlier) {
        return decimal((later - earlier) / seconds);
    }

    private static String decimal(double number) {
        return String.format(Locale.ROOT, number == 0 || number >= 100 ? "%.0f" : "%.1f", number);
    }
}
