package io.annulus.replication.admin;

import io.annulus.api.Annulus;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.LoadStatus;
import io.annulus.api.NodeReport;
import io.annulus.api.OperationFigures;
import io.annulus.api.cluster.NodeId;
import io.annulus.api.storage.StorageStatus;
import io.annulus.replication.node.context.NodeContext;
import io.annulus.replication.node.context.Retention;
import io.annulus.replication.replica.hint.HintStore;
import io.annulus.spi.resp.PortMetrics;
import io.annulus.spi.ring.FeatureLevel;
import io.annulus.spi.ring.NodeVersion;
import io.annulus.spi.storage.Job;
import io.annulus.spi.storage.StorageEngine;
import io.annulus.spi.storage.StorageFigures;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** What this node tells others of itself. On the event loop. */
final class OwnReport {

    private static final long HOUR_MILLIS = 3_600_000;
    private static final String HINT_AGE = "hints.age.millis.";

    /** {@link HintWaits} needs to know only whether W owners lack hints, so a report does not grow with the nodes that are down. */
    private static final int MOST_HINT_AGES = KeyspaceSettings.MAX_COPIES;

    /** The version of Annulus, which the build wrote into this bundle. */
    private static final String VERSION = read("/io/annulus/replication/version.txt");

    private OwnReport() {}

    static NodeReport of(
            NodeContext node, StorageEngine engine, Retention retention, HintStore hints, StoreAnnulus annulus) {
        Map<String, String> settings = new TreeMap<>(node.messenger().sharedSettings());
        settings.putAll(node.membership().sharedSettings());
        settings.put("annulus.replication/tombstone.hours", Long.toString(retention.targetKeepMillis() / HOUR_MILLIS));
        annulus.keyspaces().forEach(keyspace -> add(keyspace, annulus.mergeOf(keyspace.name()), settings));
        Map<String, Long> figures = new TreeMap<>(node.messenger().reportedFigures());
        figures.putAll(node.membership().reportedFigures());
        figures.putAll(new NodeVersion(VERSION, FeatureLevel.highest()).asFigure());
        addOperations(annulus, figures);
        addStorage(engine, figures);
        Optional.ofNullable(annulus.board().metrics().get(PortMetrics.ACCEPTING))
                .ifPresent(accepting -> figures.put(PortMetrics.ACCEPTING, accepting));
        hints.agesOfWrites(node.self()).entrySet().stream()
                .sorted(Map.Entry.<NodeId, Long>comparingByValue().reversed())
                .limit(MOST_HINT_AGES)
                .forEach(age -> figures.put(HINT_AGE + age.getKey().name(), age.getValue()));
        return new NodeReport(bounded(settings), figures);
    }

    /** The owners for which a node has hints of at least this age. */
    static List<NodeId> ownersOfHints(NodeReport report, long ageMillis) {
        return report.figures().entrySet().stream()
                .filter(figure -> figure.getKey().startsWith(HINT_AGE) && figure.getValue() >= ageMillis)
                .map(figure -> new NodeId(figure.getKey().substring(HINT_AGE.length())))
                .toList();
    }

    /** Settings of the last of very many keyspaces are not told. */
    private static Map<String, String> bounded(Map<String, String> settings) {
        return settings.size() <= NodeReport.MOST
                ? settings
                : settings.entrySet().stream()
                        .limit(NodeReport.MOST)
                        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /** Not how its records are stored: nodes need not agree on that. */
    private static void add(KeyspaceSettings keyspace, String merge, Map<String, String> settings) {
        String file = "annulus.keyspace-" + keyspace.name() + "/";
        settings.put(file + "mode", keyspace.mode().text());
        settings.put(file + "merge", merge);
        settings.put(file + "copies", Integer.toString(keyspace.copies()));
        settings.put(file + "reads", Integer.toString(keyspace.reads()));
        settings.put(file + "writes", Integer.toString(keyspace.writes()));
        settings.put(file + "sloppy", Boolean.toString(keyspace.sloppy()));
        settings.put(file + "timeoutMillis", Integer.toString(keyspace.timeoutMillis()));
        settings.put(file + "maxValueBytes", Integer.toString(keyspace.maxValueBytes()));
        if (!keyspace.linearizable()) {
            settings.put(file + "maxSiblings", Integer.toString(keyspace.maxSiblings()));
        }
    }

    private static void addOperations(Annulus annulus, Map<String, Long> figures) {
        LoadStatus load = annulus.status().load();
        figures.put("operations.under.way", (long) load.operations());
        figures.put("operations.limit", (long) load.limit());
        figures.put("operations.refused", load.refused());
        List<OperationFigures> all = annulus.operations();
        figures.put(
                "operations.done",
                all.stream().mapToLong(one -> one.succeeded().count()).sum());
        figures.put(
                "operations.micros",
                all.stream().mapToLong(one -> one.succeeded().totalMicros()).sum());
        figures.put(
                "operations.failed",
                all.stream().mapToLong(one -> one.failed().count()).sum());
    }

    private static void addStorage(StorageEngine engine, Map<String, Long> figures) {
        StorageFigures storage = engine.figures();
        StorageStatus.State state = engine.status().state();
        figures.put("storage.writable", state == StorageStatus.State.OPEN ? 1L : 0L);
        figures.put("storage.logged.bytes", storage.loggedBytes());
        figures.put(
                "storage.disk.bytes",
                storage.disk().live()
                        + storage.disk().obsolete()
                        + storage.disk().log());
        figures.put("storage.usable.bytes", storage.disk().usable());
        figures.put("storage.memtable.bytes", storage.memory().memtables());
        figures.put("storage.damaged.ranges", (long)
                engine.integrity().quarantined().size());
        List<Job> merges = engine.jobs().stream()
                .filter(job -> !job.state().isEnd() && job.name().startsWith("compaction"))
                .toList();
        figures.put("compaction.jobs", (long) merges.size());
        figures.put(
                "compaction.done.entries", merges.stream().mapToLong(Job::done).sum());
        figures.put(
                "compaction.total.entries",
                merges.stream().mapToLong(Job::total).sum());
    }

    private static String read(String name) {
        try (InputStream in = Objects.requireNonNull(OwnReport.class.getResourceAsStream(name), name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).strip();
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read resource " + name + ".", e);
        }
    }
}
