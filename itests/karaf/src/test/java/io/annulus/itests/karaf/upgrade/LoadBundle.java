package io.annulus.itests.karaf.upgrade;

import io.annulus.api.Keyspace;
import java.nio.file.Path;
import java.util.Dictionary;
import org.osgi.framework.BundleActivator;
import org.osgi.framework.BundleContext;
import org.osgi.framework.InvalidSyntaxException;
import org.osgi.util.tracker.ServiceTracker;

/** Runs a {@link Load} in Karaf, on whichever keyspace services are offered at the moment. */
public final class LoadBundle implements BundleActivator {
    static final String FOLDER_HEADER = "Load-Folder";
    static final String NODE_HEADER = "Load-Node";
    static final String PAUSE_HEADER = "Load-Pause";

    private ServiceTracker<Keyspace, Keyspace> keyspaces;
    private ServiceTracker<Keyspace, Keyspace> linearizable;
    private Load load;

    @Override
    public void start(BundleContext context) throws InvalidSyntaxException {
        Dictionary<String, String> headers = context.getBundle().getHeaders();
        keyspaces = track(context, "default");
        linearizable = track(context, Load.LINEARIZABLE);
        load = new Load(
                Path.of(headers.get(FOLDER_HEADER)),
                Integer.parseInt(headers.get(NODE_HEADER)),
                Long.parseLong(headers.get(PAUSE_HEADER)),
                keyspaces::waitForService,
                linearizable::waitForService);
        load.start();
    }

    private static ServiceTracker<Keyspace, Keyspace> track(BundleContext context, String name)
            throws InvalidSyntaxException {
        String filter = "(&(objectClass=" + Keyspace.class.getName() + ")(kv.keyspace=" + name + "))";
        ServiceTracker<Keyspace, Keyspace> tracker = new ServiceTracker<>(context, context.createFilter(filter), null);
        tracker.open();
        return tracker;
    }

    @Override
    public void stop(BundleContext context) throws InterruptedException {
        load.stop();
        keyspaces.close();
        linearizable.close();
    }
}
