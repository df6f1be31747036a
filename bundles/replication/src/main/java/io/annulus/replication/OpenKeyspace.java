package io.annulus.replication;

import io.annulus.api.Keyspace;
import io.annulus.api.admin.Problem;
import io.annulus.api.ring.Ring;
import io.annulus.api.ring.Token;
import io.annulus.replication.keyspace.StoreKeyspace;
import io.annulus.replication.keyspace.operation.InForce;
import io.annulus.replication.keyspace.operation.MergeFunctions;
import io.annulus.replication.keyspace.operation.Merging;
import io.annulus.replication.node.context.KeyspaceState;
import io.annulus.replication.node.context.NodeContext;
import io.annulus.replication.node.load.TailTimes;
import io.annulus.replication.schema.Definition;
import io.annulus.replication.schema.DefinitionProblems;
import io.annulus.replication.schema.KeyspaceSchema;
import io.annulus.replication.schema.KnownDefinitions;
import io.annulus.spi.metadata.Definitions;
import io.annulus.spi.metadata.Generation;
import io.annulus.spi.runtime.Cancellable;
import io.annulus.spi.runtime.Completion;
import io.annulus.spi.storage.Table;
import io.annulus.spi.storage.TableSpec;
import io.annulus.support.loop.Completions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * One keyspace that the ring defines, or that this node has a file for. It is served under the ring's definition, and is
 * held back while the ring has none. Owned by the event loop.
 */
final class OpenKeyspace {

    /** @param changed called when the keyspace has changed by itself */
    record Means(
            Environment environment,
            RequestPath path,
            KeyspaceModes modes,
            MergeFunctions merges,
            KnownDefinitions known,
            Function<String, Optional<Map<String, String>>> lastDefaults,
            Consumer<OpenKeyspace> changed) {

        /** Whether this node's table of a keyspace has records, once the running appends have ended. Tombstones are records too. */
        void hasRecords(String keyspace, Completion<Boolean> completion) {
            if (modes.modeOf(keyspace).isEmpty()) {
                completion.onResult(false);
                return;
            }
            Table table = path.generations.table(keyspace);
            path.intake.afterAppends(() -> table.scan(
                    new Token(0, 0),
                    new Token(-1, -1),
                    Optional.empty(),
                    1,
                    Completions.then(completion, records -> completion.onResult(!records.isEmpty()))));
        }
    }

    /** What the disk must be prepared for. */
    private record Shape(String mode, boolean hasFeed, long maxTtlMillis) {
        /** The greatest TTL concerns the disk only until the ring has agreed on it. */
        boolean suits(Shape other, boolean isAgreed) {
            return mode.equals(other.mode)
                    && hasFeed == other.hasFeed
                    && (isAgreed || maxTtlMillis == other.maxTtlMillis);
        }
    }

    private static final int WIPE_MILLIS = 20;
    private static final int RETRY_MILLIS = 1_000;

    /** An ordinary vote or pause is shorter, and is no problem. */
    private static final int REPORT_MILLIS = 5_000;

    private final Means means;
    private final NodeContext node;
    private final String name;
    private Optional<KeyspaceDefinition> file = Optional.empty();

    /** The other settings of the file, or of the last one. Empty if there was none, or they were not needed yet. */
    private Optional<Map<String, String>> defaults = Optional.empty();

    private Optional<Completion<Keyspace>> opener = Optional.empty();
    private Optional<StoreKeyspace> handle = Optional.empty();
    private Optional<KeyspaceDefinition> installed = Optional.empty();
    private Optional<Map.Entry<Definition, KeyspaceDefinition>> parsed = Optional.empty();
    private Optional<Shape> prepared = Optional.empty();

    /** The generation in which the table was found to have records, so that it cannot take another mode or a greatest TTL. */
    private OptionalLong occupied = OptionalLong.empty();

    private Optional<String> diskTrouble = Optional.empty();
    private Optional<Cancellable> reportTimer = Optional.empty();
    private boolean isOverdue;
    private boolean hasServed;
    private List<Problem> lastProblems = List.of();
    private boolean hasDifferedInMode;
    private boolean isFileNew;
    private boolean isPreparing;
    private boolean isListed;
    private boolean isClosed;

    OpenKeyspace(Means means, String name) {
        this.means = means;
        this.node = means.path().node;
        this.name = name;
        if (lacksDefaults()) {
            defaults = means.lastDefaults().apply(name);
        }
    }

    Optional<KeyspaceDefinition> file() {
        return file;
    }

    /** @param opened gets the handle once the disk is prepared; the ring may not have agreed on the keyspace by then */
    void configure(KeyspaceDefinition next, Completion<Keyspace> opened) {
        replaceFile(next);
        opener = Optional.of(opened);
        means.modes().declare(name, next.source());
        if (next.rules().maxTtl().isSet()) {
            isFileNew = true;
            node.after(REPORT_MILLIS, this::endWaitForRaise);
        }
    }

    private void endWaitForRaise() {
        boolean hasWaited = awaitsRaise();
        isFileNew = false;
        if (hasWaited) {
            means.changed().accept(this);
        }
    }

    void replaceFile(KeyspaceDefinition next) {
        file = Optional.of(next);
        defaults = Optional.of(next.defaults());
    }

    void unconfigure(Throwable whyNotOpened) {
        Optional<Completion<Keyspace>> waiting = opener;
        file = Optional.empty();
        opener = Optional.empty();
        waiting.ifPresent(completion -> completion.onFailure(whyNotOpened));
    }

    boolean hasHandle(Keyspace served) {
        return handle.filter(own -> own == served).isPresent();
    }

    boolean isAgreed() {
        return agreed().isPresent();
    }

    Optional<Map<String, String>> defaults() {
        return defaults;
    }

    /** The other settings that this node proposes, if the ring's definition has none. */
    Optional<Map<String, String>> missingDefaults() {
        return agreed().filter(it -> it.defaults().isEmpty() && it.pause().isEmpty())
                .filter(it -> file.stream()
                        .allMatch(own -> own.terms().mode().equals(it.terms().mode())))
                .flatMap(any -> defaults);
    }

    /** Whether neither the ring nor a file of this node gives the other settings. */
    boolean lacksDefaults() {
        return defaults.isEmpty()
                && agreed().filter(it -> it.defaults().isEmpty()).isPresent();
    }

    /** Whether a new file has a higher greatest TTL than is in force. Its program will use that, so the node waits a few seconds for the raise. */
    boolean awaitsRaise() {
        return isFileNew
                && file.flatMap(own -> agreed().filter(it -> it.isRaisedBy(own.terms())))
                        .isPresent();
    }

    boolean isClosed() {
        return isClosed;
    }

    /** The terms that this node proposes, if the ring lacks a definition and they fit the node's table. */
    Optional<KeyspaceSchema> proposal() {
        return file.filter(any -> agreed().isEmpty() && !generation().isDropped())
                .map(this::ownTerms)
                .filter(terms -> !needsAnotherMode(terms.mode()))
                .filter(terms -> terms.maxTtlMillis() == 0
                        || ring().isPresent()
                                && prepared.filter(shape -> shape.maxTtlMillis() == terms.maxTtlMillis())
                                        .isPresent());
    }

    /** Whether the file has named another mode than was in force at the time. */
    boolean hasDifferedInMode() {
        return hasDifferedInMode;
    }

    /** Brings what is served in line with the file and the ring. */
    void update() {
        if (isClosed || file.isEmpty() && !isAgreed()) {
            close();
            return;
        }

        Definition definition = definition();
        KeyspaceDefinition wanted = wanted(definition);
        hasDifferedInMode |= file.filter(
                        own -> !own.terms().mode().equals(wanted.terms().mode()))
                .isPresent();
        boolean isPrepared = prepared.filter(shape -> shape.suits(shapeOf(wanted), isAgreed()))
                .isPresent();
        boolean isBlocked = needsAnotherMode(wanted.terms().mode()) && (isOccupied() || !isWiped());
        Optional<String> obstacle = obstacle(definition, isPrepared);
        obstacle.ifPresent(why -> node.keyspaces().hold(name, why));
        isListed = isPrepared && !awaitsAgreement();
        node.keyspaces().setReplicaOnly(name, lacksDefaults());
        if (isPrepared || isBlocked || handle.isPresent()) {
            install(wanted);
        }
        if (obstacle.isEmpty()) {
            node.keyspaces().release(name);
            hasServed |= ring().isPresent();
        }
        watch(obstacle.isPresent());
        lastProblems = findProblems();
        if (opener.isPresent() && (isPrepared || isBlocked)) {
            Completion<Keyspace> waiting = opener.get();
            opener = Optional.empty();
            waiting.onResult(handle.orElseThrow());
        }
        if (!isPrepared && !isPreparing && !(isBlocked && isOccupied())) {
            prepare(wanted);
        }
    }

    private Optional<Ring> ring() {
        return node.ring().current();
    }

    private Generation generation() {
        return Generation.of(node.ring().agreed(), name);
    }

    private Optional<Definition> agreed() {
        return means.known().of(name);
    }

    private Definition definition() {
        return agreed().orElseGet(() -> Definition.filedAs(ownTerms(file.orElseThrow())));
    }

    /** The file's terms, apart from the edits that the node must not follow by itself. */
    private KeyspaceSchema ownTerms(KeyspaceDefinition own) {
        boolean mayChangeMode = !isOccupied()
                && (ring().filter(Definitions::areAgreed).isPresent()
                        || means.modes().mayChange(name, node));
        String mode = means.modes()
                .modeOf(name)
                .filter(any -> !mayChangeMode)
                .orElse(own.terms().mode());
        KeyspaceSchema filed = isOccupied() ? own.terms().withoutMaxTtl() : own.terms();
        return means.path()
                .used
                .terms(name, mode::equals)
                .filter(used -> means.path().used.binds())
                .orElseGet(() -> filed.withMode(mode));
    }

    private KeyspaceDefinition wanted(Definition definition) {
        KeyspaceSchema terms =
                agreed().isPresent() ? definition.inForce(ring().orElseThrow(), name) : definition.terms();
        return file.orElseGet(() -> withoutFile(
                        definition.withDefaults(definition.defaults().or(() -> defaults))))
                .under(terms, definition.boundedSince(), definition.maxTtl(generation()));
    }

    /** Kept, because every vote updates every keyspace, and parsing its settings would be most of that work. */
    private KeyspaceDefinition withoutFile(Definition definition) {
        if (parsed.filter(known -> known.getKey().equals(definition)).isEmpty()) {
            parsed = Optional.of(
                    Map.entry(definition, KeyspaceDefinition.created(name, definition.defaultValues(name))));
        }
        return parsed.get().getValue();
    }

    /** A sole member on a copied directory starts no vote, and has nobody to disagree with. */
    private boolean awaitsAgreement() {
        return agreed().isEmpty()
                && !generation().isDropped()
                && ring().filter(ring -> !(means.environment().rings().votesOnlyOnRequest()
                                && means.path().used.isAlone(ring)))
                        .isPresent();
    }

    private Optional<String> obstacle(Definition definition, boolean isPrepared) {
        if (!isPrepared && isOccupied() && needsAnotherMode(definition.terms().mode())) {
            return Optional.of("Its mode is " + definition.terms().mode() + ", but this node has records of mode "
                    + means.modes().modeOf(name).orElseThrow()
                    + ". Start the node on an empty data directory, or delete the data of all nodes with kv:truncate.");
        }
        if (!isPrepared) {
            return diskTrouble.or(() -> Optional.of("The node is preparing its table."));
        }
        if (awaitsAgreement()) {
            return Optional.of(
                    "The cluster has not agreed on its definition yet, which needs a majority of the voters.");
        }
        return definition
                .pause()
                .filter(any -> !definition.isRaising())
                .map(any -> "It is paused while its definition changes, which needs a majority of the voters.");
    }

    private void install(KeyspaceDefinition wanted) {
        RequestPath path = means.path();
        if (!installed.equals(Optional.of(wanted))) {
            installed = Optional.of(wanted);
            Table table = means.environment()
                    .storage()
                    .openTable(
                            TableSpec.of(wanted.settings(), means.environment().versioning()));
            TailTimes times = node.keyspaces()
                    .configured(name)
                    .map(KeyspaceState::readTimes)
                    .orElseGet(TailTimes::new);
            KeyspaceState state = new KeyspaceState(wanted.settings(), wanted.rules(), table, times);
            node.keyspaces().add(state);
            path.cutoffs.follow(state);
            InForce inForce = new InForce(
                    wanted.settings(),
                    wanted.rules(),
                    new Merging(wanted.merge(), means.merges()),
                    file.orElse(wanted).settings().copies());
            handle.ifPresent(served -> served.redefine(inForce));
            handle = handle.or(() -> Optional.of(path.firstHandle(inForce)));
        }
        path.localReads.revoke();
        path.annulus.add(handle.orElseThrow(), wanted.source(), isListed);
    }

    private static Shape shapeOf(KeyspaceDefinition definition) {
        return new Shape(
                definition.settings().mode().text(),
                definition.rules().hasFeed(),
                definition.rules().maxTtl().millis());
    }

    private boolean needsAnotherMode(String mode) {
        return !means.modes().modeOf(name).orElse(mode).equals(mode);
    }

    private boolean isOccupied() {
        return occupied.equals(OptionalLong.of(generation().epoch()));
    }

    private boolean isWiped() {
        return generation().isStored(means.environment().storage().system(), name);
    }

    /** The keyspace is held meanwhile, so a table that is found empty stays empty. */
    private void prepare(KeyspaceDefinition wanted) {
        isPreparing = true;
        prepared = Optional.empty();
        long generation = generation().epoch();
        boolean proposesMaxTtl = wanted.rules().maxTtl().isSet() && agreed().isEmpty();
        if (!needsAnotherMode(wanted.terms().mode()) && !proposesMaxTtl) {
            claim(wanted);
        } else if (!isWiped()) {
            node.after(WIPE_MILLIS, this::endPreparation);
        } else {
            means.hasRecords(
                    name,
                    Completion.of(
                            hasRecords -> {
                                if (hasRecords) {
                                    occupied = OptionalLong.of(generation);
                                }
                                if (hasRecords || isClosed) {
                                    endPreparation();
                                } else {
                                    claim(wanted);
                                    // The update stores the claim.
                                    means.changed().accept(this);
                                }
                            },
                            this::failPreparation));
        }
    }

    private void claim(KeyspaceDefinition wanted) {
        Completion<String> logged = Completion.of(
                any -> {
                    prepared = Optional.of(shapeOf(wanted));
                    diskTrouble = Optional.empty();
                    endPreparation();
                },
                this::failPreparation);
        means.modes()
                .claim(
                        wanted,
                        node.now(),
                        Completion.of(
                                any -> means.path()
                                        .changes
                                        .prepare(name, wanted.rules().hasFeed(), logged),
                                this::failPreparation));
    }

    private void failPreparation(Throwable failure) {
        diskTrouble = Optional.of(
                "Its table cannot be prepared: " + failure.getMessage() + ". Check the disk with kv:doctor.");
        if (opener.isPresent()) {
            unconfigure(failure);
        }
        node.after(RETRY_MILLIS, this::endPreparation);
        means.changed().accept(this);
    }

    private void endPreparation() {
        isPreparing = false;
        if (!isClosed) {
            means.changed().accept(this);
        }
    }

    private void watch(boolean isHeld) {
        if (!isHeld) {
            reportTimer.ifPresent(Cancellable::cancel);
            reportTimer = Optional.empty();
            isOverdue = false;
        } else if (reportTimer.isEmpty()) {
            reportTimer = Optional.of(node.after(REPORT_MILLIS, () -> {
                isOverdue = true;
                means.changed().accept(this);
            }));
        }
    }

    /** Why the node is not ready. A short pause does not count, because all nodes pause together. */
    Optional<String> readinessWait() {
        if (awaitsRaise()) {
            return Optional.of("keyspace " + name + " waits for its higher maxTtlMillis");
        }
        return hasServed && !isOverdue
                ? Optional.empty()
                : Optional.of("keyspace " + name + " is not served: "
                        + node.keyspaces().heldBecause(name).orElse("The node has no ring yet."));
    }

    /** As of the last update. */
    List<Problem> problems() {
        return lastProblems;
    }

    private List<Problem> findProblems() {
        List<Problem> problems = new ArrayList<>();
        node.keyspaces()
                .heldBecause(name)
                .filter(any -> isOverdue)
                .ifPresent(why -> problems.add(DefinitionProblems.notServed(name, why)));
        ring().filter(any -> !generation().isDropped() && !awaitsRaise())
                .flatMap(ring -> file.flatMap(
                        own -> DefinitionProblems.ofFile(ring, name, own.source(), own.terms(), definition())))
                .ifPresent(problems::add);
        return problems;
    }

    /** Stops serving it; its data stays. */
    private void close() {
        if (!isClosed) {
            isClosed = true;
            watch(false);
            node.keyspaces().remove(name);
            means.path().cutoffs.end(name);
            means.path().localReads.revoke();
            means.path().annulus.remove(name);
        }
    }
}
