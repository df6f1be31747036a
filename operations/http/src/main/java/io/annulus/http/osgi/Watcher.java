package io.annulus.http.osgi;

import io.annulus.api.Annulus;
import io.annulus.api.ring.Ring;
import io.annulus.api.ring.RingJob;
import io.annulus.api.watch.NodeWatch;
import io.annulus.http.Heard;
import io.annulus.http.History;
import io.annulus.http.Moves;
import io.annulus.http.PageState;
import io.annulus.http.Scene;
import io.annulus.internal.task.ClassLoaders;
import io.annulus.spi.ring.RingKeyspaces;
import io.annulus.spi.text.EscapedLog;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Looks at the node on a thread of its own: now and then, so that the ring page can show the past, and every second while somebody looks
 * at it. All viewers are told the same.
 */
@Component(service = Watcher.class)
public final class Watcher {

    private static final Logger LOG = EscapedLog.of(Logger.class, LoggerFactory.getLogger(Watcher.class));
    private static final long LOOK_MILLIS = 1_000;
    private static final long LONGEST_WAIT_NANOS = TimeUnit.SECONDS.toNanos(30);
    private static final long SURVEY_MILLIS = 5_000;

    /** A survey asks every node, so a large cluster is asked less often. */
    private static final long SURVEY_MILLIS_PER_NODE = 30;

    /** Answers are dropped after this many periods without newer ones, as when nobody was viewing. */
    private static final int KEPT_SURVEYS = 3;

    private static final int ASK_MILLIS = 2_000;

    private record Jobs(List<RingJob> all, long askedNanos) {}

    private final LocalNode node;
    private final NodeWatch watch;
    private final History history = new History();
    private final Moves moves = new Moves();
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(task -> {
        Thread made = new Thread(ClassLoaders.releasedAfter(task), "kv-page");
        made.setDaemon(true);
        return made;
    });

    /** Written by whichever thread brings the answers. */
    private final AtomicReference<Heard> heard = new AtomicReference<>(Heard.NOTHING);

    private volatile Jobs jobs = new Jobs(List.of(), System.nanoTime());
    private OptionalLong surveyNanos = OptionalLong.empty();

    /** Guarded by this, as are the next three. */
    private String last = "";

    private long looksShown;
    private int viewers;
    private boolean closed;

    @Activate
    public Watcher(@Reference LocalNode node, @Reference NodeWatch watch) {
        this.node = node;
        this.watch = watch;
    }

    @Activate
    void activate() {
        thread.scheduleWithFixedDelay(this::guardedLook, 0, LOOK_MILLIS, TimeUnit.MILLISECONDS);
    }

    @Deactivate
    synchronized void close() {
        closed = true;
        notifyAll();
        thread.shutdownNow();
    }

    /** Waits for the next look, and gives what there was to see; empty when there is nothing for a while, or ever again. */
    synchronized Optional<String> next() throws InterruptedException {
        long seen = looksShown;
        long deadline = System.nanoTime() + LONGEST_WAIT_NANOS;
        viewers++;
        try {
            while (!closed && looksShown == seen && deadline - System.nanoTime() > 0) {
                TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
            }
        } finally {
            viewers--;
        }
        return closed || looksShown == seen ? Optional.empty() : Optional.of(last);
    }

    private synchronized boolean isViewed() {
        return viewers > 0;
    }

    private synchronized void show(String text) {
        last = text;
        looksShown++;
        notifyAll();
    }

    /** While bundles come and go a service, and the classes of a bundle, may end at any moment; the next look sees what there is then. */
    private void guardedLook() {
        try {
            node.annulus.ifPresent(annulus -> history.look(annulus, System.currentTimeMillis()));
            if (isViewed()) {
                node.annulus.ifPresentOrElse(
                        this::look,
                        () -> show(PageState.withoutNode(node.startProblems(), System.currentTimeMillis())));
            }
        } catch (RuntimeException | LinkageError e) {
            LOG.debug("Could not read the state of the node.", e);
        }
    }

    private void surveyIfDue(Annulus annulus) {
        long periodMillis = Math.max(
                SURVEY_MILLIS, SURVEY_MILLIS_PER_NODE * annulus.members().size());
        if (System.currentTimeMillis() - heard.get().reportsMillis() > KEPT_SURVEYS * periodMillis) {
            heard.set(Heard.NOTHING);
        }
        long now = System.nanoTime();
        if (now - jobs.askedNanos() > KEPT_SURVEYS * TimeUnit.MILLISECONDS.toNanos(periodMillis)) {
            jobs = new Jobs(List.of(), now);
        }
        if (surveyNanos.isPresent() && now - surveyNanos.getAsLong() < TimeUnit.MILLISECONDS.toNanos(periodMillis)) {
            return;
        }
        surveyNanos = OptionalLong.of(now);
        long epoch = annulus.ring().ring().map(Ring::epoch).orElse(0L);
        // What fails is asked for again.
        annulus.opinions(ASK_MILLIS)
                .thenAcceptBoth(
                        annulus.reports(ASK_MILLIS),
                        (opinions, reports) -> heard.updateAndGet(last ->
                                last.withOpinions(opinions, epoch).withReports(reports, System.currentTimeMillis())));
        node.topology.ifPresent(topology -> topology.jobs().thenAccept(answer -> jobs = new Jobs(answer, now)));
    }

    private void look(Annulus annulus) {
        surveyIfDue(annulus);
        show(PageState.of(new Scene(
                annulus,
                node.figures(),
                heard.get(),
                annulus.ring()
                        .ring()
                        .map(ring -> moves.of(ring, RingKeyspaces.of(annulus)))
                        .orElse(List.of()),
                history.points(),
                jobs.all(),
                node.work(),
                watch.events(),
                System.currentTimeMillis())));
    }
}
