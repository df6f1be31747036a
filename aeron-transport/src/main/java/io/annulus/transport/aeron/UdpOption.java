package io.annulus.transport.aeron;

import java.io.FileDescriptor;
import java.io.IOException;
import java.lang.reflect.InaccessibleObjectException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.channels.DatagramChannel;

/** Linux's socket options for UDP segmentation and IP fragmentation. The JDK has no names for them, so they are set through {@code sun.nio.ch}. */
enum UdpOption {
    /** The kernel or the device cuts each send into packets of this length; 0 turns that off. Since Linux 4.18. */
    UDP_SEGMENT(17, 103),
    /** With 1, a read may return several packets of one sender. Since Linux 5.0. */
    UDP_GRO(17, 104),
    /** What happens to an IPv4 packet above the MTU that the kernel knows for its route. */
    IP_MTU_DISCOVER(0, 10),
    /** The same for IPv6. */
    IPV6_MTU_DISCOVER(41, 23);

    /** {@code IP_PMTUDISC_WANT}, the default: the kernel fragments it. */
    static final int MAY_FRAGMENT = 1;

    /** {@code IP_PMTUDISC_DO}: the send fails. */
    static final int NEVER_FRAGMENT = 2;

    private final int level;
    private final int number;

    UdpOption(int level, int number) {
        this.level = level;
        this.number = number;
    }

    /** @throws IOException if the operating system or the JVM does not offer the option */
    void set(DatagramChannel socket, int value) throws IOException {
        if (!"Linux".equals(System.getProperty("os.name"))) {
            throw new IOException(this + " needs Linux");
        }
        try {
            Method setter = internal("Net")
                    .getDeclaredMethod(
                            "setIntOption0",
                            FileDescriptor.class,
                            boolean.class,
                            int.class,
                            int.class,
                            int.class,
                            boolean.class);
            setter.setAccessible(true);
            Object descriptor = internal("SelChImpl").getMethod("getFD").invoke(socket);
            setter.invoke(null, descriptor, false, level, number, value, false);
        } catch (InvocationTargetException e) {
            throw new IOException("the kernel refuses " + this + ": " + e.getCause(), e);
        } catch (ReflectiveOperationException
                | InaccessibleObjectException
                | IllegalArgumentException
                | SecurityException e) {
            throw new IOException("this JVM cannot set " + this + ": " + e, e);
        }
    }

    /** Asks the boot loader, because a bundle's loader does not see the package. */
    private static Class<?> internal(String name) throws ClassNotFoundException {
        return Class.forName("sun.nio.ch." + name, true, null);
    }
}
