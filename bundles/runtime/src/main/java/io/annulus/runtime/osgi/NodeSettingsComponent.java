package io.annulus.runtime.osgi;

import io.annulus.api.cluster.NodeSettings;
import io.annulus.runtime.NodeSettingsParser;
import io.annulus.spi.config.SettingsNotices;
import io.annulus.spi.storage.StoredNames;
import io.annulus.support.config.Values;
import io.annulus.support.config.keys.NodeKeys;
import io.annulus.support.config.system.KarafValues;
import io.annulus.support.osgi.NodePart;
import io.annulus.support.osgi.Resources;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.osgi.annotation.bundle.Capability;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.ConfigurationPolicy;
import org.osgi.service.component.annotations.Reference;

/**
 * Offers {@link NodeSettings}. It registers the service by itself, and only once every value was found good: Declarative
 * Services would register it before.
 */
@Component(
        immediate = true,
        service = {},
        configurationPid = "annulus.node",
        configurationPolicy = ConfigurationPolicy.OPTIONAL)
@Capability(
        namespace = "osgi.service",
        effective = "active",
        attribute = "objectClass:List<String>=\"io.annulus.api.cluster.NodeSettings\"")
public final class NodeSettingsComponent extends NodePart {

    @Reference
    private StoredNames stored;

    public NodeSettingsComponent() {
        super("settings", NodeKeys.FILE);
    }

    @Override
    protected void open(Resources resources, Map<String, Object> properties) {
        BundleContext context = resources.context();
        Values values = KarafValues.unchecked(NodeKeys.FILE, properties);
        NodeSettingsParser parser = new NodeSettingsParser(
                path(context, "karaf.base").map(base -> base.resolve("annulus")), path(context, "karaf.data"), stored);
        NodeSettingsParser.Result result = parser.read(values);
        KarafValues.warnOfDoubts(values);
        resources.offer(SettingsNotices.class, KarafValues.kept(values, result.notices()));
        resources.offer(
                NodeSettings.class,
                result.settings(),
                Map.of(NodeKeys.IN_MEMORY.key(), values.get(NodeKeys.IN_MEMORY)));
    }

    private static Optional<Path> path(BundleContext context, String property) {
        return Optional.ofNullable(context.getProperty(property))
                .map(text -> Path.of(text).toAbsolutePath().normalize());
    }
}
