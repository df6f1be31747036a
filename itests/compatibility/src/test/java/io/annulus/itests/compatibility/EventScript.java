package io.annulus.itests.compatibility;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.Annulus;
import io.annulus.api.admin.Problem;
import io.annulus.api.cluster.MemberStatus;
import io.annulus.api.ring.RingState;
import io.annulus.api.storage.StorageStatus;
import io.annulus.api.watch.NodeWatch;
import io.annulus.itests.compatibility.osgi.Container;
import io.annulus.itests.compatibility.osgi.Overrides;
import io.annulus.monitoring.osgi.LocalNode;
import io.annulus.spi.ring.StoreRing;
import io.annulus.spi.runtime.HybridClock;
import io.annulus.spi.storage.Job;
import java.lang.reflect.Field;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Takes the node through every state that has an event topic. The watch bundle polls after each step instead of once a second. */
final class EventScript {

    /** An overload ends after ten polls without a refusal. */
    private static final int CALM_POLLS = 12;

    private final Object watch;
    private final Object localNode;
    private final List<Container.Posted> events;
    private final Overrides overrides;
    private final RareStates states;

    EventScript(Container container, Overrides overrides, RareStates states) {
        this.watch = container.registrations(NodeWatch.class).get(0).service();
        this.localNode = container.get(LocalNode.class);
        this.events = container.events();
        this.overrides = overrides;
        this.states = states;
    }

    List<Container.Posted> run() throws ReflectiveOperationException, InterruptedException {
        ExecutorService timer = (ExecutorService) field(watch, "thread").get(watch);
        timer.shutdown();
        assertTrue(timer.awaitTermination(1, TimeUnit.MINUTES), "The timer of the watch bundle did not stop.");
        after(overrides::clear);
        events.clear();
        after(states::all);
        for (MemberStatus status : MemberStatus.values()) {
            after(() -> states.members(status));
        }
        for (Job.State state : Job.State.values()) {
            after(() -> states.jobs(state));
        }
        for (StorageStatus.State state : StorageStatus.State.values()) {
            after(() -> states.status(state, "a cause", 1));
        }
        after(() -> states.ring(RingState.Standing.AMNESIAC));
        after(() -> overrides.answer(StoreRing.class, "epoch", 99L));
        overrides.answer(HybridClock.class, "isUndecided", false);
        after(() -> overrides.answer(HybridClock.class, "isTrusted", false));
        List<Problem> many = Stream.iterate("a", text -> text + "a")
                .limit(100)
                .map(text -> Problem.degraded(Problem.BACKUP, text))
                .toList();
        for (int i = 0; i < CALM_POLLS; i++) {
            after(() -> overrides.answer(Annulus.class, "diagnose", many));
        }
        after(() -> overrides.answer(Annulus.class, "diagnose", List.of()));
        for (int i = 0; i < CALM_POLLS; i++) {
            after(overrides::clear);
        }
        restart();
        return events;
    }

    private void restart() throws ReflectiveOperationException {
        Field annulus = field(localNode, "annulus");
        for (Object service : List.of(Optional.empty(), annulus.get(localNode))) {
            annulus.set(localNode, service);
            Container.call(watch, "look");
        }
    }

    private void after(Runnable change) throws ReflectiveOperationException {
        change.run();
        Container.call(watch, "look");
    }

    private static Field field(Object owner, String name) throws NoSuchFieldException {
        Field field = owner.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }
}
