package io.annulus.transport.osgi;

import io.annulus.api.cluster.Endpoint;
import io.annulus.api.cluster.NodeSettings;
import io.annulus.spi.config.SettingsNotices;
import io.annulus.spi.runtime.JvmAccess;
import io.annulus.spi.runtime.Messenger;
import io.annulus.spi.runtime.Network;
import io.annulus.spi.runtime.NodeRuntime;
import io.annulus.spi.storage.StorageEngine;
import io.annulus.spi.text.EscapedLog;
import io.annulus.spi.text.Quoted;
import io.annulus.support.config.FirstRelease;
import io.annulus.support.config.History;
import io.annulus.support.config.NodeHistory;
import io.annulus.support.config.Values;
import io.annulus.support.config.keys.InMemoryRules;
import io.annulus.support.config.keys.NodeKeys;
import io.annulus.support.config.keys.TransportKeys;
import io.annulus.support.config.system.KarafValues;
import io.annulus.support.osgi.NodePart;
import io.annulus.support.osgi.Resources;
import io.annulus.transport.NodeIdentity;
import io.annulus.transport.TransportConfig;
import io.annulus.transport.aeron.KeyFile;
import io.annulus.transport.aeron.MemoryMessenger;
import io.annulus.transport.aeron.NodeKey;
import io.annulus.transport.aeron.Transport;
import io.annulus.transport.aeron.UserKey;
import io.annulus.transport.seal.Keyring;
import java.io.File;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import org.osgi.annotation.bundle.Capability;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The node's messenger, while the node's settings, loop and storage are there. It registers the service by itself, and only
 * once the port is bound: Declarative Services would register it before, and try again for each component that wants it.
 */
@Component(
        immediate = true,
        service = {},
        configurationPid = "annulus.transport")
@Capability(
        namespace = "osgi.service",
        attribute = "objectClass:List<String>=\"io.annulus.spi.runtime.Messenger,io.annulus.spi.runtime.Network\"")
public final class TransportComponent extends NodePart {

    private static final Logger LOG = EscapedLog.of(Logger.class, LoggerFactory.getLogger(TransportComponent.class));

    @Reference
    private NodeSettings node;

    @Reference
    private NodeRuntime runtime;

    /** Never called: the service exists once the JVM is open to the embedded libraries. */
    @Reference
    private JvmAccess access;

    @Reference
    private StorageEngine storage;

    public TransportComponent() {
        super("transport", TransportKeys.FILE);
    }

    @Override
    protected void open(Resources resources, Map<String, Object> properties) throws IOException {
        History history = NodeHistory.read(storage.system()::read);
        Values configured = KarafValues.unchecked(TransportKeys.FILE, properties);
        ClusterVariables.check(configured, history, KeyComponent.defaultPath());
        Values values = KarafValues.checked(KarafValues.logged(() -> keepingIdentity(configured, history)));
        NodeHistory.admit(values, storage.system()::read);
        if (runtime.isInMemory()) {
            InMemoryRules.check(values);
            MemoryMessenger local = new MemoryMessenger(
                    TransportConfig.of(values),
                    new NodeIdentity(node.node(), storage.identity().storeId(), node.endpoint()),
                    runtime);
            resources.offer(Network.class, local);
            resources.offer(Messenger.class, local);
            return;
        }
        KeyFile file = KeyComponent.fileOf(values);
        Optional<NodeKey> key = key(file, values);
        Transport messenger = start(values, key.map(NodeKey::keyring));
        resources.onClose(() -> {
            messenger.close();
            LOG.info("Node no longer receives on {}", messenger.local());
        });
        resources.onClose(runtime.problems().add(messenger::problems)::cancel);
        NodeHistory.record(
                runtime.loop(),
                storage.system(),
                Map.of(
                        NodeKeys.RACK.key(),
                        node.rack(),
                        TransportKeys.CLUSTER_NAME.key(),
                        messenger.clusterName(),
                        TransportKeys.KEY_FILE.key(),
                        file.path().toString()));
        resources.offer(SettingsNotices.class, KarafValues.kept(values, history.notices()));
        key.ifPresent(used -> resources.onClose(used.watch(runtime)::close));
        resources.add(new TransportManagement(messenger, runtime.loop())).open();
        resources.offer(Network.class, messenger);
        resources.offer(Messenger.class, messenger);
    }

    private Optional<NodeKey> key(KeyFile file, Values values) throws IOException {
        try {
            if (file.read().isEmpty()) {
                return UserKey.of(TransportConfig.of(values), TransportConfig.bindAddress(values, node.endpoint()));
            }
            if (file.isOpenToOthers()) {
                LOG.warn(
                        "All users can read {}, or users other than its owner can change it. Run: chmod 600 {}",
                        file.path(),
                        Quoted.forShell(file.path()));
            }
            return Optional.of(NodeKey.in(file));
        } catch (IOException e) {
            LOG.error("The node cannot receive messages: {}", e.getMessage());
            throw e;
        }
    }

    private Transport start(Values values, Optional<Keyring> keyring) throws IOException {
        try {
            TransportConfig config = TransportConfig.of(values);
            NodeIdentity identity =
                    new NodeIdentity(node.node(), storage.identity().storeId(), node.endpoint());
            Endpoint bind = TransportConfig.bindAddress(values, node.endpoint());
            Transport started = Transport.start(config, identity, bind, keyring, runtime);
            LOG.info(
                    "Node {} receives on {} for cluster '{}', {}",
                    node.node(),
                    bind,
                    config.clusterName(),
                    keyring.map(keys -> "encrypted with " + keys.keys()).orElse("unencrypted"));
            if (config.allowUnsealed() && keyring.isEmpty()) {
                LOG.warn(
                        "insecure.bind.anywhere is set: anyone who reaches {} can read and forge messages",
                        node.endpoint());
            }
            return started;
        } catch (IOException | RuntimeException e) {
            LOG.error("Node {} cannot receive: {}", node.node(), e.getMessage());
            throw e;
        }
    }

    private static Values keepingIdentity(Values values, History history) {
        FirstRelease.check(values, TransportKeys.KEY_FILE, "", former -> new File(former).isFile());
        return history.keep(values, TransportKeys.CLUSTER_NAME);
    }
}
