package io.annulus.regions.osgi;

import io.annulus.api.cluster.Membership;
import io.annulus.api.region.Regions;
import io.annulus.api.ring.RingService;
import io.annulus.api.runtime.EventLoop;
import io.annulus.api.runtime.Messenger;
import io.annulus.api.runtime.NodeRuntime;
import io.annulus.api.runtime.Waits;
import io.annulus.api.storage.StorageEngine;
import io.annulus.api.version.Versioning;
import io.annulus.regions.RegionNode;
import io.annulus.regions.RegionsConfig;
import io.annulus.regions.RegionsEnvironment;
import io.annulus.regions.tls.TlsNetwork;
import io.annulus.spi.region.RegionHost;
import io.annulus.support.config.Values;
import io.annulus.support.config.keys.RegionsKeys;
import io.annulus.support.config.system.KarafValues;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import org.osgi.annotation.bundle.Capability;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceRegistration;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.ConfigurationPolicy;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/** Runs the links while the node's request path does, and offers {@link Regions}. */
@Component(
        immediate = true,
        service = {},
        configurationPid = "annulus.regions",
        configurationPolicy = ConfigurationPolicy.OPTIONAL)
@Capability(namespace = "osgi.service", attribute = "objectClass:List<String>=\"io.annulus.api.region.Regions\"")
public final class RegionsComponent {
    private static final long LOOP_MILLIS = 10_000;

    private final EventLoop loop;
    private final TlsNetwork network;
    private final RegionNode node;
    private final ServiceRegistration<Regions> service;

    @Activate
    public RegionsComponent(
            BundleContext context,
            @Reference NodeRuntime runtime,
            @Reference Peers peers,
            @Reference StorageEngine storage,
            @Reference Versioning versioning,
            @Reference RegionHost host,
            Map<String, Object> properties)
            throws IOException {
        Values values = KarafValues.read(RegionsKeys.FILE, properties);
        RegionsConfig config = RegionsConfig.of(values);
        loop = runtime.loop();
        network = TlsNetwork.open(
                values,
                peers.messenger.local().host(),
                Path.of(System.getProperty("karaf.etc", ".")),
                loop,
                peers.messenger::newFormat);
        node = new RegionNode(new RegionsEnvironment(
                runtime,
                peers.messenger,
                peers.membership,
                peers.rings,
                storage.system(),
                versioning,
                host,
                network,
                config));
        loop.execute(node::start);
        service = context.registerService(Regions.class, node.service(), null);
    }

    @Deactivate
    void close() throws IOException, ExecutionException, TimeoutException {
        service.unregister();
        try (network) {
            Waits.get(loop, CompletableFuture.runAsync(node::close, loop::execute), LOOP_MILLIS);
        }
    }

    /** The services that concern other nodes, bundled so that the constructor stays short. */
    @Component(service = Peers.class)
    public static final class Peers {
        private final Messenger messenger;
        private final Membership membership;
        private final RingService rings;

        @Activate
        public Peers(@Reference Messenger messenger, @Reference Membership membership, @Reference RingService rings) {
            this.messenger = messenger;
            this.membership = membership;
            this.rings = rings;
        }
    }
}
