package io.annulus.watch.osgi;

import java.lang.management.ManagementFactory;
import javax.management.JMException;
import javax.management.ObjectName;
import javax.management.StandardMBean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Something that JMX shows until it is closed. */
record ShownBean(String name) implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ShownBean.class);

    /**
     * Shows it, in the domain of all our names. A node that JMX does not show is no worse for its clients.
     *
     * @param key what comes after {@code io.annulus:type=}
     * @param type the interface whose methods are shown
     */
    static <T> ShownBean show(String key, T bean, Class<T> type) {
        ShownBean shown = new ShownBean("io.annulus:type=" + key);
        try {
            ManagementFactory.getPlatformMBeanServer()
                    .registerMBean(new StandardMBean(bean, type, true), new ObjectName(shown.name));
        } catch (JMException e) {
            LOG.warn("Could not register MBean {}: {}", shown.name, e.toString());
        }
        return shown;
    }

    @Override
    public void close() {
        try {
            ManagementFactory.getPlatformMBeanServer().unregisterMBean(new ObjectName(name));
        } catch (JMException e) {
            LOG.debug("MBean {} was already unregistered.", name, e);
        }
    }
}
