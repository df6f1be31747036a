package io.annulus.replication.keyspace;

import io.annulus.replication.cas.Consensus;
import io.annulus.replication.client.Clients;
import io.annulus.replication.context.NodeContext;
import io.annulus.replication.context.Retention;
import io.annulus.replication.lease.NodeLeases;
import io.annulus.replication.read.Reads;
import io.annulus.replication.write.Writes;
import io.annulus.spi.version.RecordFormat;
import java.util.concurrent.Semaphore;

/**
 * What the handles of all keyspaces share.
 *
 * @param subscriptions one permit for each further watch or feed
 */
public record KeyspaceParts(
        NodeContext node,
        Operations operations,
        Clients clients,
        RecordFormat versioning,
        Reads reads,
        Writes writes,
        Retention retention,
        Semaphore subscriptions,
        NodeLeases leases,
        Consensus consensus) {}
