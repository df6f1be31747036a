package io.annulus.transport.aeron;

import java.io.FileDescriptor;
import java.io.IOException;
import java.lang.reflect.InaccessibleObjectException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.channels.DatagramChannel;

/** Linux's socket options for UDP segmentation. The JDK has no names for them, so they are set through {@code sun.nio.ch}. */
enum UdpOffload {
    /** The kernel or the device cuts each send into packets of this length; 0 turns that off. Since Linux 4.18. */
    UDP_SEGMENT(103),
    /** With 1, a read may return several packets of one sender. Since Linux 5.0. */
    UDP_GRO(104);

    private static final int SOL_UDP = 17;

    private final int number;

    UdpOffload(int number) {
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
            setter.invoke(null, descriptor, false, SOL_UDP, number, value, false);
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
