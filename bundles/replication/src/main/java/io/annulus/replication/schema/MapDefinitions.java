package io.annulus.replication.schema;

import io.annulus.api.AnnulusException.Effect;
import io.annulus.api.GuaranteeNotMetException;
import io.annulus.api.Receipt;
import io.annulus.api.ring.Ring;
import io.annulus.replication.node.context.NodeContext;
import io.annulus.spi.metadata.Definitions;
import io.annulus.spi.ring.AgreedValues;
import io.annulus.spi.ring.Amendment;
import io.annulus.spi.runtime.Completion;
import io.annulus.support.config.Values;
import io.annulus.support.config.keys.KeyspaceKeys;
import io.annulus.support.loop.Completions;
import java.util.Map;
import java.util.function.Function;

/** Creates the keyspaces of shared maps, and records their types. The first vote for a name wins, and later ones change nothing. Event loop only. */
public record MapDefinitions(NodeContext node, KeyspaceCommands commands) {

    public void create(String name, Map<String, String> settings, String types, Completion<Void> completion) {
        if (Definitions.KEYSPACES.isIn(node.ring().agreed(), name)) {
            completion.onResult(null);
            return;
        }
        Definition wanted =
                Definition.createdAs(name, Definition.with(Values.defaults(KeyspaceKeys.FILE, name), settings));
        vote(name, completion, ring -> {
            if (Definitions.KEYSPACES.isIn(AgreedValues.of(ring), name)) {
                return Amendment.of(AgreedValues.of(ring));
            }
            Amendment created = commands.created(ring, name, wanted);
            return new Amendment(Definitions.MAP_TYPES.with(created.values(), name, types), created.alterations());
        });
    }

    public void adopt(String name, String types, Completion<Void> completion) {
        vote(name, completion, ring -> {
            AgreedValues values = AgreedValues.of(ring);
            boolean isDue = Definitions.KEYSPACES.isIn(values, name) && !Definitions.MAP_TYPES.isIn(values, name);
            return Amendment.of(isDue ? Definitions.MAP_TYPES.with(values, name, types) : values);
        });
    }

    /** Without ranks, a put that one node took alone would outlast a later removal. */
    private void vote(String name, Completion<Void> completion, Function<Ring, Amendment> change) {
        if (node.ring().current().isPresent() && !node.ring().hasRanks()) {
            completion.onFailure(new GuaranteeNotMetException(
                    "Map '" + name + "' needs feature level 5. Upgrade all nodes, and run kv:upgrade --commit.",
                    Effect.NOT_APPLIED,
                    Receipt.none(0)));
            return;
        }
        DefinitionChanges changes = new DefinitionChanges(node);
        changes.vote(
                change,
                ring -> changes.confirm(ring, name, Completions.then(completion, silent -> completion.onResult(null))),
                completion);
    }
}
