package io.annulus.replication.schema;

import io.annulus.api.KeyspaceMode;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.cluster.NodeId;
import io.annulus.api.ring.KeyspaceQuorum;
import io.annulus.api.ring.Ring;
import io.annulus.replication.node.context.NodeContext;
import io.annulus.spi.metadata.Definitions;
import io.annulus.spi.metadata.Generation;
import io.annulus.spi.ring.AgreedValues;
import io.annulus.spi.ring.Amendment;
import io.annulus.spi.ring.Movement;
import io.annulus.spi.runtime.Completion;
import io.annulus.support.config.KeyspaceValues;
import io.annulus.support.config.Setting;
import io.annulus.support.config.Values;
import io.annulus.support.config.keys.KeyspaceKeys;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Creates and changes keyspaces for an operator. A method checks its arguments on any thread, and returns a task for the event loop. */
public final class KeyspaceCommands {

    /** Completes with the members that have not confirmed the change. */
    public interface Command extends Consumer<Completion<Set<NodeId>>> {}

    private static final int LOOK_MILLIS = 100;

    /** An adoption takes at most one poll and one vote. */
    private static final int MOST_LOOKS = 100;

    private static final List<Setting<?>> TOPOLOGY =
            List.of(KeyspaceKeys.COPIES, KeyspaceKeys.READS, KeyspaceKeys.WRITES);

    private final NodeContext node;
    private final DefinitionChanges changes;

    public KeyspaceCommands(NodeContext node) {
        this.node = node;
        this.changes = new DefinitionChanges(node);
    }

    public Command create(KeyspaceSettings settings) {
        return create(settings.name(), Definition.createdAs(settings.name(), KeyspaceValues.of(settings)));
    }

    /** @throws IllegalArgumentException if the name, a key or a value is invalid */
    public Command create(String keyspace, Map<String, String> settings) {
        String name = KeyspaceSettings.of(keyspace, KeyspaceMode.CAUSAL, 1).name();
        return create(
                name, Definition.createdAs(name, Definition.with(Values.defaults(KeyspaceKeys.FILE, name), settings)));
    }

    private Command create(String keyspace, Definition wanted) {
        return completion -> onceAdopted(
                MOST_LOOKS,
                () -> changes.vote(
                        ring -> created(ring, keyspace, wanted),
                        ring -> new RequestedRaise(changes, keyspace, wanted, completion).start(ring),
                        completion));
    }

    Amendment created(Ring ring, String keyspace, Definition wanted) {
        requireAgreement(ring);
        Optional<Definition> existing = Definition.of(AgreedValues.of(ring), keyspace);
        if (existing.isPresent()) {
            return Amendment.of(new RepeatedCreation(ring, keyspace, existing.get())
                    .with(wanted)
                    .addTo(AgreedValues.of(ring), keyspace));
        }
        AgreedValues values = wanted.untuned().addTo(AgreedValues.of(ring), keyspace);
        if (!Generation.of(values, keyspace).isDropped()) {
            KeyspaceQuorum quorum = wanted.terms().quorum(keyspace);
            return new Amendment(
                    values, ring.alteredQuorum(keyspace).orElse(quorum).equals(quorum) ? List.of() : List.of(quorum));
        }
        if (Movement.of(ring).isPresent()) {
            throw DefinitionChanges.refusal(
                    keyspace,
                    "a dropped name cannot be reused during a topology change. Wait until kv:jobs shows its end");
        }
        return Amendment.of(changes.reused(ring, values, keyspace));
    }

    /** @throws IllegalArgumentException if a key cannot be changed in this way, or a value is invalid */
    public Command change(String keyspace, Map<String, String> settings) {
        Objects.requireNonNull(keyspace, "keyspace");
        Map<String, String> own = Map.copyOf(settings);
        Definition.with(Values.defaults(KeyspaceKeys.FILE, keyspace), own);
        for (String key : own.keySet()) {
            if (Definition.settingOf(key) == KeyspaceKeys.MODE) {
                throw new IllegalArgumentException("The mode of keyspace '" + keyspace
                        + "' cannot be set. Drop the keyspace and create it again.");
            }
            if (TOPOLOGY.contains(Definition.settingOf(key))) {
                throw new IllegalArgumentException("Changing " + key + " of keyspace '" + keyspace
                        + "' is a topology change. Use kv:keyspace-alter.");
            }
        }
        // An empty vote first, because this node's ring may be outdated.
        return completion -> onceAdopted(
                MOST_LOOKS,
                () -> changes.vote(
                        ring -> {
                            changed(ring, keyspace, own);
                            return Amendment.of(AgreedValues.of(ring));
                        },
                        ring -> replace(ring, keyspace, changed(ring, keyspace, own), completion),
                        completion));
    }

    private void replace(Ring ring, String keyspace, Definition next, Completion<Set<NodeId>> completion) {
        Definition now = Definition.of(AgreedValues.of(ring), keyspace).orElseThrow();
        if (next.equals(now)) {
            changes.confirm(ring, keyspace, completion);
        } else {
            changes.replace(keyspace, now, next, completion);
        }
    }

    private static Definition changed(Ring ring, String keyspace, Map<String, String> settings) {
        requireAgreement(ring);
        Definition now = Definition.of(AgreedValues.of(ring), keyspace)
                .orElseThrow(() ->
                        DefinitionChanges.refusal(keyspace, "it does not exist. kv:keyspaces lists the keyspaces"));
        boolean hasOthers = settings.keySet().stream()
                .anyMatch(key ->
                        !KeyspaceSchema.KEYS.contains(Definition.settingOf(key).key()));
        if (hasOthers && now.defaults().isEmpty()) {
            throw DefinitionChanges.refusal(
                    keyspace,
                    "only merge, feed, maxVersionsBehind and maxTtlMillis can be set here, because the cluster does not know its other settings yet. Give one node its file, or run kv:keyspace-create");
        }
        Values inForce = Definition.with(
                now.defaultValues(keyspace), now.inForce(ring, keyspace).byKey());
        Definition next = Definition.createdAs(keyspace, Definition.with(inForce, settings));
        return now.with(next.terms().with(now.terms().quorum(keyspace)), now.filed())
                .withDefaults(now.defaults().flatMap(any -> next.defaults()))
                .withPause(Optional.empty());
    }

    /** A command that follows the upgrade at once waits for the adoption. */
    private void onceAdopted(int looks, Runnable task) {
        if (looks > 0
                && !node.isClosed()
                && Definitions.ADOPTING.isIn(node.ring().agreed())) {
            node.after(LOOK_MILLIS, () -> onceAdopted(looks - 1, task));
        } else {
            task.run();
        }
    }

    private static void requireAgreement(Ring ring) {

        if (!Definitions.areAgreed(ring)) {
            throw new IllegalStateException(
                    "The cluster has not adopted its keyspaces since the upgrade. Nothing was changed. Start all members, then retry.");
        }
    }
}
