package io.annulus.replication.osgi;

import io.annulus.api.type.MergeFunction;
import io.annulus.replication.Replication;
import io.annulus.spi.text.EscapedLog;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Hands the merge functions that bundles offer to the request path. One that breaks a law is told in the log, and not used. */
@Component(
        immediate = true,
        service = {})
public final class MergeFunctionsComponent {

    private static final Logger LOG =
            EscapedLog.of(Logger.class, LoggerFactory.getLogger(MergeFunctionsComponent.class));

    private final Replication replication;

    /** Of the framework's threads. */
    private volatile boolean isStopping;

    @Activate
    public MergeFunctionsComponent(@Reference Replication replication) {
        this.replication = replication;
    }

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC, unbind = "withdraw")
    void offer(MergeFunction function) {
        try {
            replication.offer(function);
            LOG.info("Merge function '{}' is in use.", function.name());
        } catch (RuntimeException e) {
            LOG.error("Merge function {} is not used: {}", function.getClass().getName(), e.getMessage(), e);
        }
    }

    void withdraw(MergeFunction function) {
        if (!isStopping) {
            replication.withdraw(function);
        }
    }

    /** The functions are unbound after this call. */
    @Deactivate
    void close(int reason) {
        isStopping = Deactivation.endsRequestPath(reason);
    }
}
