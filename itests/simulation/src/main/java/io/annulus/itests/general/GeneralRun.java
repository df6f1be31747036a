package io.annulus.itests.general;

import io.annulus.api.NodeStatus;
import io.annulus.simulator.SimulatedNode;
import io.annulus.testkit.wiring.Seams;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * One run: clients, faults and the operator together; then the operator repairs what is reported; then all problems must end, and everything
 * is read back. Confined to the calling thread.
 */
public final class GeneralRun {

    private static final Duration LIMIT = Duration.ofMinutes(4);

    /**
     * @param violations each as {@code checker: text}
     * @param met the ingredients that had an effect
     */
    public record Result(Plan plan, List<String> violations, Set<Ingredient> met, long traceHash, Checks checks) {}

    private final Stage stage;

    private GeneralRun(Stage stage) {
        this.stage = stage;
    }

    /** @param log gets a line for each fault, step of the operator, and result */
    public static Result of(Plan plan, Seams seams, Consumer<String> log) {
        BackupNodes backupNodes = new BackupNodes();
        Stage stage = new Stage(plan, seams.under(backupNodes), log);
        try (ScheduledBackups backups = new ScheduledBackups(stage, backupNodes)) {
            new GeneralRun(stage).run(backups);
        } catch (IOException | RuntimeException | AssertionError | StackOverflowError e) {
            Throwable cause = e.getCause() == null ? e : e.getCause();
            stage.violation(
                    "errors",
                    "the run failed with " + e + " at "
                            + Stream.of(cause.getStackTrace()).limit(6).toList());
        }
        if (plan.has(Ingredient.LSM)) {
            stage.met.add(Ingredient.LSM);
        }
        return new Result(plan, stage.violations(), stage.met, stage.world.traceHash(), stage.checks);
    }

    public static Result of(Plan plan, Seams seams) {
        return of(plan, seams, line -> {});
    }

    private void run(ScheduledBackups backups) throws IOException {
        Health health = new Health(stage);
        if (!reach("the rings to form", health::problems) || !reach("the keyspaces to open", this::unopened)) {
            return;
        }
        if (stage.plan.has(Ingredient.UPGRADE)) {
            stage.regions.forEach(region -> OldRings.restart(stage, region));
            if (!reach("the rings to rise", this::unopened) || !reach("the risen rings to rest", health::problems)) {
                return;
            }
        }
        Linking linking = new Linking(stage);
        Clients clients = new Clients(stage, linking);
        Operator operator = new Operator(stage, clients, linking, backups);
        linking.begin();
        backups.begin(clients.registers);
        operator.work();
        backups.endFaults();
        operator.tidyUp();
        if (stage.plan.has(Ingredient.REDEPLOY)
                && reach("the operator to finish", () -> operator.tendAll() ? List.of() : List.of("work is left"))) {
            new Redeploys(stage, clients, this::reach).run();
        }
        clients.end();
        stage.note("The faults have ended.");
        backups.expectComplete();
        Supplier<List<String>> unrest = () -> Stream.of(
                        operator.tendAll() ? List.<String>of() : List.of("the operator has work left"),
                        health.problems(),
                        backups.missing(),
                        unsettled())
                .flatMap(List::stream)
                .toList();
        if (settle(unrest, clients, linking)) {
            Audit audit = new Audit(stage, linking, () -> settle(unrest, clients, linking));
            audit.run("the final read");
            reach("feeds and watches", clients::missing);
            if (linking.syncAll() && settle(unrest, clients, linking)) {
                audit.run("the read after a full sync");
            }
        }
        clients.finish();
        ViewCheck.run(stage);
        backups.finish();
    }

    /** Operations in flight end, hints and the records of former owners are delivered, and regions catch up. That may raise problems again. */
    private boolean settle(Supplier<List<String>> unrest, Clients clients, Linking linking) {
        stage.pause(1_000, 1_000);
        return reach("all problems to end", unrest)
                && reach("the regions to catch up", () -> {
                    List<String> behind = new ArrayList<>(unrest.get());
                    behind.addAll(linking.catchUp(clients.waits));
                    behind.addAll(unrest.get());
                    return behind;
                });
    }

    private List<String> unopened() {
        return stage.regions.stream()
                .flatMap(region -> region.nodes.stream())
                .filter(node -> !node.node().isDead())
                .filter(node -> !node.serves()
                        || stage.spaces.stream()
                                .anyMatch(space -> node.keyspace(space.keyspace).isEmpty()))
                .map(node -> node.node() + " lacks a keyspace")
                .toList();
    }

    private List<String> unsettled() {
        List<String> unsettled = new ArrayList<>(unopened());
        for (Region region : stage.regions) {
            long running =
                    region.machines().stream().filter(SimulatedNode::isRunning).count();
            region.serving().forEach(node -> {
                NodeStatus status = node.annulus().orElseThrow().status();
                if (status.membersUp() != running || status.hints().records() > 0) {
                    unsettled.add(node.node() + " sees " + status.membersUp() + " nodes up and has "
                            + status.hints().records() + " hints");
                }
                // Like a hint, a former owner's record may be the only copy. A handover that is stuck excuses nothing.
                node.repairs()
                        .map(repairs -> repairs.cleanup())
                        .filter(cleanup ->
                                cleanup.pending() > 0 && cleanup.problem().isEmpty())
                        .ifPresent(
                                cleanup -> unsettled.add(node.node() + " hands over " + cleanup.pending() + " arcs"));
            });
        }
        return unsettled;
    }

    private boolean reach(String what, Supplier<List<String>> obstacles) {
        List<String> left = obstacles.get();
        long startNanos = stage.world.nanos();
        for (long pause = 250;
                !left.isEmpty() && hasTime(stage, startNanos);
                pause = Math.min(4_000, pause + pause / 4)) {
            stage.pause(pause, pause);
            left = obstacles.get();
            stage.note("waiting for " + what + ": " + left);
        }
        if (!left.isEmpty()) {
            stage.violation("liveness", "waited in vain for " + what + ": " + left);
        }
        return left.isEmpty();
    }

    /** A link that needs an upgrade cannot recover before it, and the operator may learn of that late in the wait. */
    static boolean hasTime(Stage stage, long startNanos) {
        long sinceNanos =
                stage.regions.stream().mapToLong(region -> region.upgradeNanos).reduce(startNanos, Math::max);
        return stage.world.nanos() - sinceNanos < LIMIT.toNanos();
    }
}
