package io.annulus.itests.general;

import io.annulus.api.Annulus;
import io.annulus.api.admin.ClusterProblem;
import io.annulus.api.admin.Problem;
import io.annulus.api.region.LinkStatus;
import io.annulus.api.ring.Ring;
import io.annulus.api.ring.RingState;
import io.annulus.spi.metadata.Definitions;
import io.annulus.spi.metadata.Generation;
import io.annulus.spi.metadata.Links;
import io.annulus.spi.ring.AgreedValues;
import io.annulus.spi.ring.RingKeyspaces;
import io.annulus.testkit.wiring.SimulatedAnnulus;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Looks for wrong states while a run goes on. One that lasts must show as a problem of its own kind on its node. */
final class Health {

    private static final Duration LOOK = Duration.ofSeconds(2);

    /** @param grace how long a node may take to report it */
    private record State(String name, Duration grace, Predicate<SimulatedAnnulus> isWrong, Predicate<Problem> report) {}

    private final Stage stage;
    private final List<State> states;
    private final Map<List<Object>, Long> sinceNanos = new HashMap<>();

    Health(Stage stage) {
        this.stage = stage;
        Stream<State> general = Stream.of(
                new State(
                        "holds back hints",
                        Duration.ofSeconds(5),
                        node -> annulusOf(node).heldHints().records() > 0,
                        problem(Problem.HINTS, "held back")),
                new State(
                        "is amnesiac",
                        Duration.ofSeconds(5),
                        node -> annulusOf(node).ring().standing() == RingState.Standing.AMNESIAC,
                        problem(Problem.STANDING, "")),
                new State(
                        "has corrupt ranges",
                        Duration.ofSeconds(5),
                        node -> !node.node().storage().integrity().quarantined().isEmpty(),
                        problem(Problem.CORRUPTION, "")),
                new State(
                        "has another tombstone period than its ring",
                        Duration.ofSeconds(5),
                        this::differsInPeriod,
                        problem("definition", "tombstone")));
        states = Stream.of(
                        general,
                        stage.spaces.stream().map(this::lacking),
                        stage.regions.stream().map(Health::heldUp))
                .flatMap(some -> some)
                .toList();
        look();
    }

    private static Predicate<Problem> problem(String kind, String words) {
        return problem -> problem.kind().equals(kind) && problem.message().contains(words);
    }

    /** A keyspace that was dropped and used again between two looks is a new one, whose grace begins again. */
    private State lacking(Space space) {
        Map<Object, Long> generations = new HashMap<>();
        String name = "'" + space.keyspace + "'";
        return new State(
                "lacks keyspace " + name,
                Duration.ofSeconds(20),
                node -> {
                    long generation = Region.generation(node, space);
                    return Objects.equals(generations.put(node.node(), generation), generation)
                            && node.keyspace(space.keyspace).isEmpty()
                            && node.startFailure().isEmpty()
                            && mustServe(node, space);
                },
                problem("definition", name));
    }

    /** Only a keyspace that the ring does not define needs a file. */
    private boolean mustServe(SimulatedAnnulus node, Space space) {
        Ring ring = Region.ringOf(node);
        boolean hasFile = stage.regions.stream()
                .noneMatch(region ->
                        region.missingFiles.getOrDefault(node, List.of()).contains(space));
        return !Generation.of(AgreedValues.of(ring), space.keyspace).isDropped()
                && (hasFile || RingKeyspaces.defines(ring, space.keyspace));
    }

    /** A link that was added again between two looks has a new failure, whose grace begins again. */
    private static State heldUp(Region other) {
        Map<Object, Long> ids = new HashMap<>();
        return new State(
                "has a link to " + other + " that is held up",
                Duration.ofSeconds(70),
                node -> {
                    long id = new Links(AgreedValues.of(annulusOf(node).ring()))
                            .to(other.name)
                            .map(Links.Link::id)
                            .orElse(0L);
                    List<LinkStatus> held = node.regions().stream()
                            .flatMap(regions -> regions.links().stream())
                            .filter(link -> link.link().region().equals(other.name))
                            .filter(link ->
                                    link.state() == LinkStatus.State.REFUSED || link.state() == LinkStatus.State.DOWN)
                            .toList();
                    return Objects.equals(ids.put(node.node(), id), id) && !held.isEmpty();
                },
                problem(Problem.REGIONS, "region " + other));
    }

    /** What the nodes report. */
    List<String> problems() {
        return stage.regions.stream()
                .flatMap(region -> region.nodes.stream())
                .filter(node -> !node.node().isDead())
                .flatMap(node -> node.annulus()
                        .map(annulus -> annulus.clusterProblems().stream()
                                .filter(problem -> !problem.kind().equals(ClusterProblem.MAINTENANCE))
                                .map(problem -> problem.kind() + " at " + node.node() + ": " + problem.message()))
                        .orElseGet(() -> Stream.of("start of " + node.node() + ": " + node.startFailure())))
                .toList();
    }

    private void look() {
        stage.world.after(LOOK, this::look);
        stage.regions.stream()
                .flatMap(Region::serving)
                .forEach(node -> states.forEach(state -> {
                    List<Object> place = List.of(node.node().loop(), state.name());
                    if (!state.isWrong().test(node)) {
                        sinceNanos.remove(place);
                    } else if (stage.world.nanos() - sinceNanos.computeIfAbsent(place, any -> stage.world.nanos())
                                    > state.grace().toNanos()
                            && !node.node().loop().isPaused()
                            && annulusOf(node).diagnose().stream().noneMatch(state.report())) {
                        stage.violation(
                                "health",
                                node.node() + " " + state.name() + " and does not report it, only "
                                        + annulusOf(node).diagnose().stream()
                                                .map(Problem::kind)
                                                .toList());
                    }
                }));
    }

    /** A period that is being raised follows each node's clock, which is read a few times a second. */
    private boolean differsInPeriod(SimulatedAnnulus node) {
        return Definitions.areAgreed(Region.ringOf(node))
                && stage.regions.stream()
                        .flatMap(Region::serving)
                        .filter(other -> Region.ringOf(other).hash()
                                        == Region.ringOf(node).hash()
                                && !other.node().loop().isPaused())
                        .anyMatch(other -> Math.abs(annulusOf(other)
                                                        .tombstones()
                                                        .idleMillis()
                                                - annulusOf(node).tombstones().idleMillis())
                                        > 500
                                && stage.checks.isOwed(Excuse.WRONG_CLOCK.when(stage.clocks
                                        .since(List.of(node.node(), other.node()), stage.world.nanos() - LOOK.toNanos())
                                        .isWrong())));
    }

    private static Annulus annulusOf(SimulatedAnnulus node) {
        return node.annulus().orElseThrow();
    }
}
