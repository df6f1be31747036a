package io.annulus.replication.osgi;

import io.annulus.api.Annulus;
import io.annulus.api.Keyspace;
import io.annulus.api.KeyspaceSettings;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.osgi.framework.BundleContext;
import org.osgi.framework.InvalidSyntaxException;

/** Keeps a node in Karaf from being ready until its keyspaces are registered as services. Any thread. */
final class MissingServices {

    private final BundleContext context;
    private final Annulus annulus;
    private volatile boolean areFilesOpen;

    MissingServices(BundleContext context, Annulus annulus) {
        this.context = context;
        this.annulus = annulus;
    }

    void markFilesOpen() {
        areFilesOpen = true;
    }

    List<String> waits() {
        if (!areFilesOpen) {
            return List.of("the node is opening its keyspaces");
        }
        try {
            Set<Object> registered = context.getServiceReferences(Keyspace.class, null).stream()
                    .map(service -> service.getProperty("kv.keyspace"))
                    .collect(Collectors.toSet());
            return annulus.keyspaces().stream()
                    .map(KeyspaceSettings::name)
                    .filter(name -> !registered.contains(name))
                    .map(name -> "the service of keyspace " + name + " is not registered yet")
                    .toList();
        } catch (InvalidSyntaxException | IllegalStateException e) {
            return List.of("the keyspace services cannot be listed: " + e.getMessage());
        }
    }
}
