package io.annulus.itests.soak.agent;

import io.annulus.api.Annulus;
import io.annulus.api.Keyspace;
import io.annulus.api.backup.Backups;
import io.annulus.api.repair.RepairRound;
import io.annulus.api.repair.RepairStatus;
import io.annulus.api.ring.Topology;
import io.annulus.api.watch.NodeWatch;
import java.util.List;

/** What the agent needs of a node, in Karaf or embedded. Any thread. A service that is missing throws {@link IllegalStateException}. */
public interface Host {
    Annulus annulus();

    Keyspace keyspace(String name);

    Topology topology();

    Backups backups();

    List<String> objections(NodeWatch.Question question);

    long blockCacheBytes();

    RepairRound startRepair();

    RepairStatus repairStatus();
}
