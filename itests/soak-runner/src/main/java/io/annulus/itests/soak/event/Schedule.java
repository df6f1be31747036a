package io.annulus.itests.soak.event;

import io.annulus.itests.soak.cluster.Cluster;
import io.annulus.itests.soak.cluster.Monitor;
import io.annulus.itests.soak.load.Load;
import io.annulus.itests.soak.report.RunRecord;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** Draws events from a shuffled deck, so that every kind occurs, and lets the cluster become calm after each. */
public record Schedule(Cluster cluster, Load load, Monitor monitor, RunRecord run) {
    /** Joins and decommissions are in it twice, so that the ring reaches five members. */
    private static final List<Event> DECK = List.of(
            new Restart(),
            new Kill(),
            new Redeploy(),
            new Fill(),
            new Join(),
            new Join(),
            new Decommission(),
            new Decommission(),
            new Backup(),
            new Repair(),
            new Narrowing(),
            new Client(),
            new Burst(),
            new Drain());

    /** The kinds of event that a run did not reach. */
    public static List<String> missedBy(RunRecord run) {
        return DECK.stream()
                .map(Schedule::nameOf)
                .distinct()
                .filter(name ->
                        run.marks().stream().noneMatch(mark -> mark.kind().equals(name)))
                .toList();
    }

    private static String nameOf(Event event) {
        return event.getClass().getSimpleName().toLowerCase(Locale.ROOT);
    }

    /** Starts no event after the given time. */
    public void play(Duration length, long seed) throws IOException, InterruptedException {
        Random random = new Random(seed);
        Duration pace = Duration.ofMillis(Math.min(20_000, length.toMillis() / 30));
        long start = run.millis();
        List<Event> deck = new ArrayList<>();
        TimeUnit.MILLISECONDS.sleep(pace.toMillis());
        while (run.millis() - start < length.toMillis()) {
            if (deck.stream().noneMatch(event -> event.isPossible(cluster))) {
                deck = new ArrayList<>(DECK);
                Collections.shuffle(deck, random);
            }
            Event event = deck.stream()
                    .filter(each -> each.isPossible(cluster))
                    .findFirst()
                    .orElseThrow();
            deck.remove(event);
            Set<String> spared = run.millis() - start < length.toMillis() / 3 ? Set.of(Cluster.FIRST) : Cluster.LASTING;
            String name = nameOf(event);
            play(
                    event,
                    new Scene(
                            name,
                            cluster,
                            load,
                            monitor,
                            run,
                            new Random(random.nextLong()),
                            spared,
                            pace,
                            start + length.toMillis()));
            TimeUnit.MILLISECONDS.sleep(pace.toMillis());
        }
    }

    private void play(Event event, Scene scene) throws IOException, InterruptedException {
        long start = run.millis();
        run.say(scene.event() + " begins");
        String detail = "broken off";
        try {
            detail = event.run(scene);
        } finally {
            run.mark(scene.event(), detail, start);
        }
        monitor.errors().endAllAt(run.millis() + 1_000);
        monitor.awaitCalm();
        monitor.problems().endAllAt(run.millis());
    }
}
