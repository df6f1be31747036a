package io.annulus.shell.osgi;

import io.annulus.api.Annulus;
import io.annulus.api.Keyspace;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.StoreClosedException;
import io.annulus.api.admin.Problem;
import io.annulus.api.runtime.EventLoop;
import io.annulus.api.runtime.NodeRuntime;
import io.annulus.shell.CommandException;
import io.annulus.shell.Console;
import io.annulus.shell.Installation;
import io.annulus.shell.Keyspaces;
import io.annulus.shell.Node;
import io.annulus.shell.doctor.Host;
import io.annulus.spi.config.SettingsNotices;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.karaf.shell.api.console.Session;
import org.osgi.framework.BundleContext;
import org.osgi.framework.InvalidSyntaxException;
import org.osgi.framework.ServiceReference;

/** The node of this framework. One command's thread; to be closed at its end. */
final class ServiceNode implements Node, AutoCloseable {

    private static final long WAIT_SECONDS = 20;
    private static final long LOOK_MILLIS = 50;
    private static final String CONSUMER = "the shell";

    private final BundleContext context;
    private final Console console;
    private final long waitSeconds;
    private final long deadlineNanos;
    private final Map<Class<?>, ServiceReference<?>> held = new LinkedHashMap<>();

    /** The keyspaces that the command has used, as the node served them then. */
    private final Map<String, Keyspace> usedKeyspaces = new LinkedHashMap<>();

    private Optional<Annulus> used = Optional.empty();

    /** Waits for a node that is just starting. */
    ServiceNode(BundleContext context, Session session) {
        this(context, new SessionConsole(session), WAIT_SECONDS);
    }

    /** Waits for all that a node still has to start for so long altogether. */
    ServiceNode(BundleContext context, Console console, long waitSeconds) {
        this.context = context;
        this.console = console;
        this.waitSeconds = waitSeconds;
        this.deadlineNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(waitSeconds);
    }

    @Override
    public Host host() {
        return new SystemHost(this::settingsNotices);
    }

    private List<SettingsNotices> settingsNotices() {
        List<SettingsNotices> all = new ArrayList<>();
        try {
            for (ServiceReference<SettingsNotices> reference :
                    context.getServiceReferences(SettingsNotices.class, null)) {
                Optional.ofNullable(context.getService(reference)).ifPresent(all::add);
                giveBack(reference);
            }
        } catch (InvalidSyntaxException e) {
            throw new IllegalStateException(e);
        }
        return all;
    }

    @Override
    public Installation installation() {
        return RunningProcess.installation(context);
    }

    @Override
    public <T> Optional<T> now(Class<T> type) {
        giveBack(held.remove(type));
        ServiceReference<T> reference = context.getServiceReference(type);
        if (reference == null) {
            return Optional.empty();
        }
        held.put(type, reference);
        return Optional.ofNullable(context.getService(reference));
    }

    @Override
    public Annulus annulus() throws CommandException, InterruptedException {
        Annulus annulus = await(Annulus.class);
        while (isStopping(annulus)) {
            sleepOr("The node is stopping and did not restart within " + waitSeconds + " s. Check log:display.");
            annulus = await(Annulus.class);
        }
        used = Optional.of(annulus);
        return annulus;
    }

    /**
     * Whether a command was refused only because the node restarts, and may be run again. A change of its configuration
     * restarts it.
     */
    boolean isWorthRepeating(CommandException failure) {
        return failure.getCause() instanceof StoreClosedException
                && used.filter(annulus -> isStopping(annulus) || hasClosedKeyspace(annulus))
                        .isPresent()
                && !overdue();
    }

    /** In a restart, a keyspace may close before the node is marked as stopping. */
    private boolean hasClosedKeyspace(Annulus annulus) {
        return usedKeyspaces.entrySet().stream().anyMatch(then -> annulus.keyspace(then.getKey())
                .filter(now -> now == then.getValue())
                .isEmpty());
    }

    private static boolean isStopping(Annulus annulus) {
        return annulus.diagnose().stream().anyMatch(problem -> problem.kind().equals(Problem.STOPPING));
    }

    @Override
    public Console console() {
        return console;
    }

    @Override
    public EventLoop loop() throws CommandException, InterruptedException {
        return await(NodeRuntime.class).loop();
    }

    @Override
    public Keyspace keyspace(String name) throws CommandException, InterruptedException {
        while (true) {
            Annulus annulus = annulus();
            annulus.keyspace(name).ifPresent(served -> usedKeyspaces.put(name, served));
            Optional<Keyspace> keyspace = annulus.keyspace(name, CONSUMER);
            Optional<Problem> obstacle = annulus.diagnose().stream()
                    .filter(ServiceNode::preventsOperations)
                    .findFirst();
            if (obstacle.isEmpty() && keyspace.isPresent()) {
                return keyspace.get();
            }
            // The keyspace may have opened since the lookup.
            List<String> open =
                    annulus.keyspaces().stream().map(KeyspaceSettings::name).toList();
            boolean mayCome = usedKeyspaces.containsKey(name) || open.isEmpty() || open.contains(name);
            if (obstacle.isEmpty() && (overdue() || !mayCome)) {
                throw Keyspaces.unknown(name, annulus);
            }
            if (obstacle.filter(problem -> Set.of(Problem.DRAIN, Problem.LOOP).contains(problem.kind()))
                    .isPresent()) {
                throw new CommandException(obstacle.get().message());
            }
            sleepOr("The node is not serving: " + obstacle.map(Problem::message).orElse("it has no keyspace yet."));
        }
    }

    /** With any other problem the operation is tried: a weaker one may work, and its error says more. */
    private static boolean preventsOperations(Problem problem) {
        return problem.stopsService()
                && Set.of(Problem.LOOP, Problem.DRAIN, Problem.STOPPING, Problem.STANDING)
                        .contains(problem.kind());
    }

    @Override
    public <T> T await(Class<T> type) throws CommandException, InterruptedException {
        Optional<T> service = now(type);
        while (service.isEmpty()) {
            sleepOr("The node did not start within " + waitSeconds
                    + " s. Check log:display for the cause and scr:list for unsatisfied components." + startProblems());
            service = now(type);
        }
        return service.get();
    }

    private String startProblems() {
        return now(NodeRuntime.class).stream()
                .flatMap(runtime -> runtime.problems().current().stream())
                .map(problem -> " " + problem.message())
                .collect(Collectors.joining());
    }

    private void giveBack(ServiceReference<?> reference) {
        if (reference != null) {
            context.ungetService(reference);
        }
    }

    private void sleepOr(String overdue) throws CommandException, InterruptedException {
        if (overdue()) {
            throw new CommandException(overdue);
        }
        TimeUnit.MILLISECONDS.sleep(LOOK_MILLIS);
    }

    private boolean overdue() {
        return System.nanoTime() - deadlineNanos >= 0;
    }

    @Override
    public void close() {
        held.values().forEach(this::giveBack);
        held.clear();
    }
}
