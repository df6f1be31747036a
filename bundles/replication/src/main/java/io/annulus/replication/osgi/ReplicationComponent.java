package io.annulus.replication.osgi;

import io.annulus.api.Annulus;
import io.annulus.replication.Environment;
import io.annulus.replication.Replication;
import io.annulus.replication.ReplicationConfig;
import io.annulus.spi.membership.Membership;
import io.annulus.spi.region.RegionHost;
import io.annulus.spi.repair.StaleRecords;
import io.annulus.spi.ring.RingService;
import io.annulus.spi.runtime.Messenger;
import io.annulus.spi.runtime.NodeRuntime;
import io.annulus.spi.storage.StorageEngine;
import io.annulus.spi.version.DotSupply;
import io.annulus.spi.version.RecordFormat;
import io.annulus.support.config.keys.ReplicationKeys;
import io.annulus.support.config.system.KarafValues;
import io.annulus.support.loop.LoopCall;
import io.annulus.support.osgi.NodePart;
import io.annulus.support.osgi.Resources;
import java.util.Map;
import org.osgi.annotation.bundle.Capability;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.ConfigurationPolicy;
import org.osgi.service.component.annotations.Reference;

/** Runs the request path while all that it works with is there; offers {@link Annulus} and the keyspaces once it does. */
@Component(
        immediate = true,
        service = {},
        configurationPid = "annulus.replication",
        configurationPolicy = ConfigurationPolicy.OPTIONAL)
@Capability(namespace = "osgi.service", attribute = "objectClass:List<String>=\"io.annulus.api.Annulus\"")
@Capability(namespace = "osgi.service", attribute = "objectClass:List<String>=\"io.annulus.replication.Replication\"")
@Capability(namespace = "osgi.service", attribute = "objectClass:List<String>=\"io.annulus.spi.region.RegionHost\"")
@Capability(namespace = "osgi.service", attribute = "objectClass:List<String>=\"io.annulus.spi.repair.StaleRecords\"")
@Capability(namespace = "osgi.service", attribute = "objectClass:List<String>=\"io.annulus.api.Keyspace\"")
public final class ReplicationComponent extends NodePart {

    private static final int DRAIN_MILLIS = 3_000;
    private static final int DRAIN_SECONDS = 10;

    @Reference
    private NodeRuntime runtime;

    @Reference
    private Messenger messenger;

    @Reference
    private Membership membership;

    @Reference
    private RingService rings;

    @Reference
    private StorageEngine storage;

    @Reference
    private RecordFormat versioning;

    @Reference
    private DotSupply dots;

    @Reference
    private BlueprintHandles beans;

    public ReplicationComponent() {
        super("replication", ReplicationKeys.FILE);
    }

    @Override
    protected void open(Resources resources, Map<String, Object> properties) {
        ReplicationConfig config = ReplicationConfig.of(
                KarafValues.read(ReplicationKeys.FILE, properties),
                Runtime.getRuntime().maxMemory());
        Environment environment =
                new Environment(runtime, messenger, membership, rings, storage, versioning, dots, config);
        Replication replication = resources.startOn(
                runtime.loop(), () -> new Replication(environment), Replication::start, Replication::close);
        OfferedKeyspaces keyspaces = KeyspaceServices.open(resources, replication, runtime, beans);
        resources.offer(RegionHost.class, replication.regionHost());
        resources.offer(StaleRecords.class, replication.staleRecords());
        // Declarative Services activates the component of each keyspace file within this call.
        resources.offer(Replication.class, replication);
        // The node drains after the users of the next services have let go, and before the keyspaces go.
        resources.onClose(() -> LoopCall.awaitBriefly(
                runtime.loop(),
                replication.drainToStop(DRAIN_MILLIS).toCompletableFuture(),
                DRAIN_SECONDS,
                "Draining the node"));
        resources.offer(Annulus.class, replication.annulus());
        resources.add(keyspaces).start();
    }
}
