package io.annulus.replication;

import io.annulus.api.Keyspace;
import io.annulus.api.Receipt;
import io.annulus.api.StoreClosedException;
import io.annulus.api.admin.Problem;
import io.annulus.replication.keyspace.operation.MergeFunctions;
import io.annulus.replication.node.context.Failures;
import io.annulus.replication.node.context.NodeContext;
import io.annulus.replication.node.context.Routes;
import io.annulus.replication.schema.DefinitionKeeper;
import io.annulus.replication.schema.KeyspaceSchema;
import io.annulus.replication.schema.KnownDefinitions;
import io.annulus.replication.schema.LocalKeyspaces;
import io.annulus.spi.metadata.Generation;
import io.annulus.spi.runtime.Cancellable;
import io.annulus.spi.runtime.Completion;
import io.annulus.spi.text.EscapedLog;
import io.annulus.support.loop.Completions;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The keyspaces of this node: those of the ring, and those of its files. Owned by the event loop. */
final class OpenKeyspaces implements LocalKeyspaces {

    private static final Logger LOG = EscapedLog.of(Logger.class, LoggerFactory.getLogger(OpenKeyspaces.class));

    private final NodeContext node;
    private final OpenKeyspace.Means means;
    private final DefinitionKeeper keeper;
    private final Map<String, OpenKeyspace> open = new TreeMap<>();
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    private final Deque<OpenKeyspace> outdated = new ArrayDeque<>();
    private boolean isUpdating;

    /** Written on the event loop, read by health checks. */
    private volatile List<Problem> problems = List.of();

    /** Written on the event loop, read by health checks. */
    private volatile List<String> waits = List.of();

    OpenKeyspaces(Environment environment, RequestPath path, KeyspaceModes modes, MergeFunctions merges) {
        this.node = path.node;
        this.means = new OpenKeyspace.Means(
                environment,
                path,
                modes,
                merges,
                new KnownDefinitions(node),
                KeyspaceHistories.lastDefaults(environment.storage().system()),
                keyspace -> update(List.of(keyspace)));
        this.keeper = new DefinitionKeeper(node, this, means.known(), path.agreedRetention, path.used);
    }

    /** Call it after the request path has started, so that it has seen each ring first. */
    void start(Routes routes) {
        keeper.register(routes);
        routes.add(node.runtime().problems().add(() -> problems));
        routes.add(node.runtime().problems().addWaits(() -> waits));
        routes.add(means.environment().rings().listen(state -> onRing()));

        routes.add(() -> open.values().forEach(keyspace -> keyspace.unconfigure(Failures.stopping())));
        onRing();
    }

    /** Takes the file of a keyspace. */
    void open(KeyspaceDefinition file, Completion<Keyspace> opened) {
        String name = file.settings().name();
        Optional<IllegalArgumentException> objection =
                means.modes().objectionTo(file).filter(any -> cannotMissADrop());

        if (objection.isEmpty()
                || !Generation.of(node.ring().agreed(), name)
                        .isStored(means.environment().storage().system(), name)) {
            configure(file, opened);
        } else if (means.modes().mayChange(name, node)) {
            means.hasRecords(name, Completions.then(opened, hasRecords -> {
                if (hasRecords) {
                    opened.onFailure(objection.get());
                } else {
                    configure(file, opened);
                }
            }));
        } else {
            opened.onFailure(objection.get());
        }
    }

    /** Any other node cannot know at its start whether its records of another mode still count, so it starts and finds out. */
    private boolean cannotMissADrop() {
        return node.ring().current().isEmpty() && !means.environment().rings().awaitsRaise() || isAlone();
    }

    private void configure(KeyspaceDefinition file, Completion<Keyspace> opened) {
        String name = file.settings().name();
        if (node.isClosed()) {
            opened.onFailure(Failures.stopping());
        } else if (hasFile(name)) {
            opened.onFailure(new IllegalArgumentException(
                    "Keyspace '" + name + "' is configured twice. Remove one of its annulus.keyspace-*.cfg files."));
        } else {
            open.computeIfAbsent(name, any -> new OpenKeyspace(means, name)).configure(file, opened);
            keeper.onFile();
            update(List.of(open.get(name)));
        }
    }

    /** Replaces a file by one with the same name and mode. Returns whether it does. */
    boolean retune(Keyspace served, KeyspaceDefinition next) {
        Optional<OpenKeyspace> keyspace = Optional.ofNullable(
                        open.get(next.settings().name()))
                .filter(found -> found.hasHandle(served)
                        && found.file()
                                .filter(own ->
                                        own.settings().mode() == next.settings().mode())
                                .isPresent());
        keyspace.ifPresent(found -> {
            found.replaceFile(next);
            keeper.onFile();
            update(List.of(found));
        });
        return keyspace.isPresent();
    }

    /** Gives up the file of a keyspace. */
    void close(String name) {
        if (hasFile(name)) {
            open.get(name)
                    .unconfigure(new StoreClosedException("Keyspace '" + name + "' was closed.", Receipt.none(0)));
            update(List.of(open.get(name)));
        }
    }

    boolean hasFile(String name) {
        return open.containsKey(name) && open.get(name).file().isPresent();
    }

    private void onRing() {
        means.known().all().keySet().forEach(name -> open.computeIfAbsent(name, any -> new OpenKeyspace(means, name)));
        update(open.values());
    }

    private void update(Collection<OpenKeyspace> keyspaces) {
        together(() -> outdated.addAll(keyspaces));
    }

    /**
     * Runs changes of any number of keyspaces, and then does once what costs as much as all keyspaces do. A keyspace that reports a change while
     * it is being updated is updated again afterwards.
     */
    void together(Runnable changes) {
        if (isUpdating || node.isClosed()) {
            changes.run();
            return;
        }
        isUpdating = true;
        try {
            changes.run();
            while (!outdated.isEmpty()) {
                outdated.remove().update();
            }
        } finally {
            isUpdating = false;
        }
        means.modes().storeClaims(this::together);
        publish();
        keeper.look();
        listeners.forEach(Runnable::run);
    }

    private void publish() {
        open.values().removeIf(OpenKeyspace::isClosed);
        List<Problem> found = open.values().stream()
                .flatMap(keyspace -> keyspace.problems().stream())
                .toList();
        Set<Problem> before = Set.copyOf(problems);
        found.stream()
                .filter(problem -> !before.contains(problem))
                .forEach(problem -> LOG.warn("{}", problem.message()));
        problems = found;
        waits = open.values().stream()
                .flatMap(keyspace -> keyspace.readinessWait().stream())
                .toList();
    }

    /** Calls a listener on the event loop when a keyspace may have changed. Any thread. */
    Cancellable listen(Runnable listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }

    /** Whether no keyspace waits for its definition or for the disk. */
    boolean areOpen() {
        return open.keySet().stream()
                .allMatch(name -> node.keyspaces().heldBecause(name).isEmpty()
                        && !open.get(name).awaitsRaise());
    }

    /** See {@link Replication#isFollowingFiles}. */
    boolean isFollowingFiles() {
        return keeper.isComparing()
                && (isAlone()
                        || open.values().stream()
                                .anyMatch(keyspace -> keyspace.hasDifferedInMode() || keyspace.awaitsRaise()));
    }

    private boolean isAlone() {
        return node.ring().current().filter(means.path().used::isAlone).isPresent();
    }

    @Override
    public SortedMap<String, KeyspaceSchema> configured() {
        return collect(keyspace -> keyspace.file().map(KeyspaceDefinition::terms));
    }

    @Override
    public SortedMap<String, KeyspaceSchema> undefined() {
        return collect(OpenKeyspace::proposal);
    }

    @Override
    public Map<String, String> defaultsOf(String keyspace) {
        return open.get(keyspace).defaults().orElseThrow();
    }

    @Override
    public SortedMap<String, Map<String, String>> missingDefaults() {
        return collect(OpenKeyspace::missingDefaults);
    }

    private <T> SortedMap<String, T> collect(Function<OpenKeyspace, Optional<T>> which) {
        SortedMap<String, T> all = new TreeMap<>();
        open.forEach((name, keyspace) -> which.apply(keyspace).ifPresent(found -> all.put(name, found)));
        return all;
    }

    @Override
    public boolean isOfTheRing(String keyspace) {
        return means.modes().isOfTheRing(keyspace);
    }

    @Override
    public Set<String> stored() {
        return means.modes().keyspaces();
    }

    @Override
    public boolean isOpening(String keyspace) {
        return open.containsKey(keyspace) && node.keyspaces().find(keyspace).isEmpty();
    }

    @Override
    public void mayHoldRecords(String keyspace, Consumer<Boolean> receiver) {
        // A table that cannot be read may hold anything.
        means.hasRecords(
                keyspace,
                Completion.of(
                        hasRecords -> receiver.accept(
                                hasRecords || means.path().mayHoldHints.getAsBoolean()),
                        failure -> receiver.accept(true)));
    }
}
