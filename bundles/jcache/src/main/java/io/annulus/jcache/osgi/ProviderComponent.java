package io.annulus.jcache.osgi;

import io.annulus.api.Keyspace;
import io.annulus.jcache.AnnulusCachingProvider;
import javax.cache.spi.CachingProvider;
import org.osgi.annotation.bundle.Capability;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceRegistration;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/** Offers a {@link CachingProvider} while the keyspace {@code jcache} is served. */
@Component
@Capability(namespace = "osgi.service", attribute = "objectClass:List<String>=\"javax.cache.spi.CachingProvider\"")
public final class ProviderComponent {
    private final CachingProvider provider;
    private final ServiceRegistration<CachingProvider> registration;

    @Activate
    public ProviderComponent(BundleContext context, @Reference(target = "(kv.keyspace=jcache)") Keyspace keyspace) {
        provider = new AnnulusCachingProvider(keyspace);
        registration = context.registerService(CachingProvider.class, provider, null);
    }

    @Deactivate
    void close() {
        registration.unregister();
        provider.close();
    }
}
