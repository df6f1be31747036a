package io.annulus.support.osgi;

import io.annulus.support.config.Schema;
import io.annulus.support.config.system.KarafValues;
import java.io.IOException;
import java.util.Map;
import java.util.function.BiPredicate;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Modified;

/**
 * A component that runs one part of the node. A subclass has static field references and implements {@link #open}; its bundle sets
 * {@code -dsannotations-options: inherit}. Declarative Services calls the life cycle methods one at a time.
 *
 * <p>The part opens on a thread of its own. Felix waits only 5 s for a component that is being activated, and then drops the
 * configuration change or the deactivation that was waiting. The part closes on the caller's thread, so that it is closed before the
 * services that it uses.
 */
public abstract class NodePart {

    private final String name;
    private final BiPredicate<Map<String, Object>, Map<String, Object>> areSame;

    private BundleContext context;
    private Map<String, Object> properties;
    private PartRun run;

    /** @param name one lower-case word for messages and the thread's name */
    protected NodePart(String name) {
        this.name = name;
        this.areSame = (before, now) -> true;
    }

    /** A part that restarts when a value of its configuration changes. */
    protected NodePart(String name, Schema schema) {
        this.name = name;
        this.areSame = (before, now) -> KarafValues.areSame(schema, before, now);
    }

    /**
     * Opens the part and offers its services. Everything that it opens goes into {@code resources} at once. After an exception they are
     * closed, the failure is reported as a problem, and this method is called again later.
     */
    protected abstract void open(Resources resources, Map<String, Object> configuration) throws IOException;

    @Activate
    protected final void activate(BundleContext bundle, Map<String, Object> configuration) {
        context = bundle;
        start(configuration);
    }

    @Modified
    protected final void modified(Map<String, Object> configuration) {
        if (run.hasFailed() || !areSame.test(properties, configuration)) {
            run.stop();
            start(configuration);
        }
    }

    @Deactivate
    protected final void deactivate() {
        run.stop();
    }

    private void start(Map<String, Object> configuration) {
        properties = configuration;
        run = new PartRun(name, context, resources -> open(resources, configuration));
        run.start();
    }
}
