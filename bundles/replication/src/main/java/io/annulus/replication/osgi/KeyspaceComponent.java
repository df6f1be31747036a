package io.annulus.replication.osgi;

import io.annulus.api.ring.RingService;
import io.annulus.api.runtime.NodeRuntime;
import io.annulus.replication.KeyspaceDefinition;
import io.annulus.replication.Replication;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.osgi.annotation.bundle.Capability;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.ConfigurationPolicy;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Modified;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.metatype.annotations.Designate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One {@link OfferedKeyspace} for each factory configuration {@code annulus.keyspace-NAME}. */
@Component(
        immediate = true,
        service = {},
        configurationPid = "annulus.keyspace",
        configurationPolicy = ConfigurationPolicy.REQUIRE)
@Designate(ocd = KeyspaceConfig.class, factory = true)
@Capability(namespace = "osgi.service", attribute = "objectClass:List<String>=\"io.annulus.api.Keyspace\"")
public final class KeyspaceComponent {

    private static final Logger LOG = LoggerFactory.getLogger(KeyspaceComponent.class);

    private final BundleContext context;
    private final Replication replication;
    private final RingService rings;
    private final NodeRuntime runtime;

    /** Empty while the configuration is refused; of the framework's threads, one at a time. */
    private volatile Optional<OfferedKeyspace> offered = Optional.empty();

    @Activate
    public KeyspaceComponent(
            BundleContext context,
            @Reference Replication replication,
            @Reference RingService rings,
            @Reference NodeRuntime runtime,
            KeyspaceConfig config,
            Map<String, Object> properties) {
        this.context = context;
        this.replication = replication;
        this.rings = rings;
        this.runtime = runtime;
        configure(config, properties);
    }

    /** A failure is logged, not thrown: Felix tells a component with this method of no correction once its activation has failed. */
    @Modified
    void configure(KeyspaceConfig config, Map<String, Object> properties) {
        try {
            follow(KeyspaceConfig.Reader.definition(
                    config, KeyspaceSource.of(properties, Stream.of(context.getBundles()))));
        } catch (IllegalArgumentException e) {
            LOG.error("{}", e.getMessage());
            close();
        } catch (RuntimeException e) {
            LOG.error(
                    "{} may not have taken effect; mend the cause, and restart the node",
                    properties.get("service.pid"),
                    e);
        }
    }

    private void follow(KeyspaceDefinition definition) {
        if (offered.isEmpty() || !offered.get().retune(definition)) {
            close();
            offered = Optional.of(new OfferedKeyspace(context, replication, rings, runtime, definition));
        }
    }

    @Deactivate
    void close() {
        Optional<OfferedKeyspace> open = offered;
        offered = Optional.empty();
        open.ifPresent(OfferedKeyspace::close);
    }
}
