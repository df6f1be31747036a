package io.annulus.maps.osgi;

import io.annulus.api.Annulus;
import io.annulus.api.Client;
import io.annulus.api.Keyspace;
import io.annulus.api.map.Maps;
import io.annulus.maps.NodeMaps;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import org.osgi.annotation.bundle.Capability;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleEvent;
import org.osgi.framework.ServiceFactory;
import org.osgi.framework.ServiceReference;
import org.osgi.framework.ServiceRegistration;
import org.osgi.framework.SynchronousBundleListener;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/**
 * Offers {@link Maps} while the keyspace {@code default} is offered, so both come with the first quorum and go before a planned stop. Each bundle
 * gets its own. A Blueprint bean is not restarted when the service goes, so its maps and listeners last until its bundle stops.
 */
@Component(
        immediate = true,
        service = {})
@Capability(namespace = "osgi.service", attribute = "objectClass:List<String>=\"io.annulus.api.map.Maps\"")
public final class MapsComponent {

    private final Map<Bundle, NodeMaps> consumers = new ConcurrentHashMap<>();
    private final SynchronousBundleListener stops = this::onBundle;
    private final AtomicReference<ServiceRegistration<Maps>> registration = new AtomicReference<>();

    /** Set by the framework's threads, as are the next two. */
    @Reference(cardinality = ReferenceCardinality.OPTIONAL)
    private volatile Annulus annulus;

    private volatile BundleContext context;
    private volatile boolean hasKeyspace;

    @Activate
    void activate(BundleContext own) {
        own.addBundleListener(stops);
        context = own;
        offer();
    }

    @Reference(
            target = "(kv.keyspace=default)",
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC)
    void addKeyspace(ServiceReference<Keyspace> keyspace) {
        hasKeyspace = true;
        offer();
    }

    void removeKeyspace(ServiceReference<Keyspace> keyspace) {
        hasKeyspace = false;
        withdraw();
    }

    /** No lock is held while the framework activates consumers, which may take long. */
    private void offer() {
        BundleContext own = context;
        if (own != null && hasKeyspace && registration.get() == null) {
            ServiceRegistration<Maps> next = own.registerService(Maps.class, new PerBundle(), null);
            if (!registration.compareAndSet(null, next)) {
                next.unregister();
            } else if (!hasKeyspace || context == null) {
                withdraw();
            }
        }
    }

    private void withdraw() {
        Optional.ofNullable(registration.getAndSet(null)).ifPresent(ServiceRegistration::unregister);
    }

    private void onBundle(BundleEvent event) {
        if (event.getType() == BundleEvent.STOPPED) {
            close(event.getBundle());
        }
    }

    private void close(Bundle bundle) {
        Optional.ofNullable(consumers.remove(bundle)).ifPresent(NodeMaps::close);
    }

    @Deactivate
    void deactivate(BundleContext own) {
        context = null;
        withdraw();
        own.removeBundleListener(stops);
        consumers.keySet().forEach(this::close);
    }

    private final class PerBundle implements ServiceFactory<Maps> {
        @Override
        public Maps getService(Bundle bundle, ServiceRegistration<Maps> service) {
            Client client =
                    new Client(bundle.getSymbolicName(), bundle.getVersion().toString(), bundle.getBundleId());
            return consumers.computeIfAbsent(bundle, any -> new NodeMaps(new BundleHost(() -> annulus, client)));
        }

        @Override
        public void ungetService(Bundle bundle, ServiceRegistration<Maps> service, Maps maps) {
            boolean hasBeans = bundle.getHeaders("").get("Bundle-Blueprint") != null
                    || bundle.findEntries("OSGI-INF/blueprint", "*.xml", false) != null;
            if (!hasBeans) {
                close(bundle);
            }
        }
    }
}
