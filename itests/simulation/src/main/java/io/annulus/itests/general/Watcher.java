package io.annulus.itests.general;

import io.annulus.api.feed.Subscription;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Watches a key, and subscribes again on any node when its own has stopped or the store has ended the watch. It must never go back, and must get the last state. */
final class Watcher implements Workload {

    private final Stage stage;
    private final Region region;
    private final Key key;
    private Optional<Call> subscribed = Optional.empty();
    private Optional<Subscription> subscription = Optional.empty();
    private Optional<Set<String>> last = Optional.empty();
    private Optional<Set<String>> stored = Optional.empty();

    Watcher(Stage stage, Key key) {
        this.stage = stage;
        this.region = stage.anyOf(stage.regions);
        this.key = key;
    }

    @Override
    public void step() {
        boolean hasEnded = subscription
                .filter(own -> own.ended().toCompletableFuture().isDone())
                .isPresent();
        if (!hasEnded
                && subscribed
                        .filter(call -> call.node()
                                .keyspace(key.space().keyspace)
                                .filter(call.keyspace()::equals)
                                .isPresent())
                        .isPresent()) {
            return;
        }
        subscription
                .filter(any -> subscribed.orElseThrow().node().node().isRunning())
                .ifPresent(Subscription::close);
        subscribed = Call.at(stage, region, key.space());
        subscription = subscribed.map(call -> {
            Memory memory = new Memory(stage, "watch");
            // The first result may be read before a truncation and delivered after it.
            memory.begin(call);
            return call.keyspace().watch(key.bytes(), (same, now) -> {
                stage.met.add(Ingredient.WATCHES);
                Set<String> values = Call.texts(now.values());
                last = Optional.of(Call.texts(Reads.current(now)));
                stage.note("the watch at " + call + " has " + key + " = " + values);
                Call.at(stage, region, call.node(), key.space())
                        .ifPresent(delivery ->
                                memory.saw(delivery, call.mayWrite() ? memory.known() : List.of(), key, values));
            });
        });
    }

    @Override
    public List<String> missing() {
        step();
        Call.at(stage, region, key.space())
                .ifPresent(call ->
                        Reads.read(call, "a read", key, call.fullRead(), seen -> stored = Optional.of(seen.current())));
        return stored.isPresent() && stored.equals(last)
                ? List.of()
                : List.of("watch: the watch of " + key + " at " + subscribed + " has " + last + ", but the key has "
                        + stored);
    }
}
