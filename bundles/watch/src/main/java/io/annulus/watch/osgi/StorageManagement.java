package io.annulus.watch.osgi;

import io.annulus.api.Annulus;
import io.annulus.api.runtime.NodeRuntime;
import io.annulus.api.storage.StorageEngine;
import io.annulus.watch.jmx.StorageBean;
import io.annulus.watch.jmx.StorageMXBean;
import java.util.List;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferencePolicy;

/** Shows the storage by JMX, as long as it is there. */
@Component(
        service = {},
        immediate = true)
public final class StorageManagement {

    @Reference
    private StorageEngine storage;

    @Reference
    private NodeRuntime runtime;

    /** The storage can run without it. */
    @Reference(policy = ReferencePolicy.DYNAMIC)
    private volatile List<Annulus> stores = List.of();

    private ShownBean bean;

    @Activate
    void activate() {
        bean = ShownBean.show(
                "Storage",
                new StorageBean(storage, new LoopAnswers(runtime.loop()), () -> stores.stream()
                        .findFirst()),
                StorageMXBean.class);
    }

    @Deactivate
    void close() {
        bean.close();
    }
}
