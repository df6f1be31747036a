package io.annulus.resp.osgi;

import io.annulus.api.Annulus;
import io.annulus.internal.task.ClassLoaders;
import io.annulus.resp.RespServer;
import io.annulus.spi.resp.ScriptEngine;
import io.annulus.support.config.Setting;
import io.annulus.support.config.Values;
import io.annulus.support.config.keys.RespKeys;
import io.annulus.support.config.system.KarafValues;
import io.annulus.support.osgi.NodePart;
import io.annulus.support.osgi.Resources;
import java.util.Map;
import java.util.stream.Collectors;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.ConfigurationPolicy;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicyOption;

/** Listens while the node runs. A port that cannot open leaves the node serving, and is retried like any part. */
@Component(
        immediate = true,
        service = {},
        configurationPid = "annulus.resp",
        configurationPolicy = ConfigurationPolicy.OPTIONAL)
public final class RespComponent extends NodePart {

    @Reference
    private Annulus annulus;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policyOption = ReferencePolicyOption.GREEDY)
    private ScriptEngine scripts;

    public RespComponent() {
        super("resp", RespKeys.FILE);
    }

    @Override
    protected void open(Resources resources, Map<String, Object> properties) {
        Values values = KarafValues.unchecked(RespKeys.FILE, properties).validated();
        if (values.get(RespKeys.PORT) != 0) {
            listen(resources, values);
        }
    }

    private void listen(Resources resources, Values values) {
        values.requireNoDoubts("An ignored key could leave the port unprotected.");
        Map<String, String> settings =
                RespKeys.FILE.settings().stream().collect(Collectors.toMap(Setting::key, values::text));
        // The server looks for its script engine in the context class loader.
        ClassLoaders.runAs(scripts == null ? this : scripts, () -> resources.add(RespServer.start(annulus, settings)));
    }
}
