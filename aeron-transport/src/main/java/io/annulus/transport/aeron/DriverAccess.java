package io.annulus.transport.aeron;

import io.aeron.driver.DataPacketDispatcher;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.NetworkPublication;
import io.aeron.driver.PublicationImage;
import io.aeron.driver.media.ControlTransportPoller;
import io.aeron.driver.media.SendChannelEndpoint;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.Optional;
import org.agrona.UnsafeApi;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.concurrent.status.AtomicCounter;

/**
 * The private parts of Aeron's driver with which one stream is run and timed apart from the others. {@code SparseStreamsTest} fails if an
 * upgrade changes them. Loop only.
 */
final class DriverAccess {

    private static final MethodHandle SEND = method(NetworkPublication.class, "send", long.class);
    private static final MethodHandle RAISE_LIMIT = method(NetworkPublication.class, "updatePublisherPositionAndLimit");
    private static final MethodHandle IS_CONNECTED = method(PublicationImage.class, "isConnected", long.class);
    private static final MethodHandle REBUILD = method(PublicationImage.class, "trackRebuild", long.class);
    private static final MethodHandle STATUS = method(PublicationImage.class, "sendPendingStatusMessage", long.class);
    private static final MethodHandle NAK = method(PublicationImage.class, "processPendingLoss");
    private static final MethodHandle MEASURE =
            method(PublicationImage.class, "initiateAnyRttMeasurements", long.class);
    private static final MethodHandle POLL = method(ControlTransportPoller.class, "poll", SendChannelEndpoint.class);

    private static final long CONNECTION_TIMEOUT =
            UnsafeApi.objectFieldOffset(field(NetworkPublication.class, "connectionTimeoutNs"));
    private static final long IMAGE_TIMEOUT =
            UnsafeApi.objectFieldOffset(field(PublicationImage.class, "imageLivenessTimeoutNs"));
    private static final long STATUS_DEADLINE =
            UnsafeApi.objectFieldOffset(field(PublicationImage.class, "nextSmDeadlineNs"));
    private static final Field WINDOW = field(PublicationImage.class, "congestionControl");
    private static final Field STREAMS = field(DataPacketDispatcher.class, "streamInterestByIdMap");
    private static final Field STATUS_POLLER = field(MediaDriver.Context.class, "controlTransportPoller");

    private DriverAccess() {}

    /** Does what a duty cycle does for one outgoing stream, and returns the amount of work. */
    static int run(NetworkPublication publication, AtomicCounter sentBytes, long nowNanos) {
        try {
            int sent = (int) SEND.invokeExact(publication, nowNanos);
            sentBytes.getAndAddRelease(sent);
            return sent + (int) RAISE_LIMIT.invokeExact(publication);
        } catch (Throwable e) {
            throw unchecked(e);
        }
    }

    /** The same for an incoming stream. Only a whole duty cycle ends one. */
    static int run(PublicationImage image, long nowNanos) {
        try {
            return (boolean) IS_CONNECTED.invokeExact(image, nowNanos)
                    ? (int) REBUILD.invokeExact(image, nowNanos)
                            + (int) STATUS.invokeExact(image, nowNanos)
                            + (int) NAK.invokeExact(image)
                            + (int) MEASURE.invokeExact(image, nowNanos)
                    : 0;
        } catch (Throwable e) {
            throw unchecked(e);
        }
    }

    /** Reads the status messages and NAKs of all peers, and returns their length. */
    static int pollStatus(MediaDriver.Context context) {
        return ((ControlTransportPoller) get(STATUS_POLLER, context)).pollTransports();
    }

    /** Reads and handles one datagram of one peer. It overwrites the buffer of the previous one. */
    static void pollStatus(MediaDriver.Context context, SendChannelEndpoint peer) {
        try {
            POLL.invokeExact((ControlTransportPoller) get(STATUS_POLLER, context), peer);
        } catch (Throwable e) {
            throw unchecked(e);
        }
    }

    /** The driver's side of an incoming stream; empty after it has timed out. */
    static Optional<PublicationImage> image(DataPacketDispatcher dispatcher, int streamId, int sessionId) {
        Object stream = ((Int2ObjectHashMap<?>) get(STREAMS, dispatcher)).get(streamId);
        Object images = get(field(stream.getClass(), "activeImageByIdMap"), stream);
        return Optional.ofNullable((PublicationImage) ((Int2ObjectHashMap<?>) images).get(sessionId));
    }

    static RoundTrips.Window window(PublicationImage image) {
        return (RoundTrips.Window) get(WINDOW, image);
    }

    static void setTimeout(NetworkPublication publication, long nanos) {
        UnsafeApi.putLong(publication, CONNECTION_TIMEOUT, nanos);
    }

    static void setTimeout(PublicationImage image, long nanos) {
        UnsafeApi.putLong(image, IMAGE_TIMEOUT, nanos);
    }

    /** Moves the next periodic status message. */
    static void postponeStatus(PublicationImage image, long deadlineNanos) {
        UnsafeApi.putLong(image, STATUS_DEADLINE, deadlineNanos);
    }

    private static MethodHandle method(Class<?> owner, String name, Class<?>... parameters) {
        try {
            Method method = owner.getDeclaredMethod(name, parameters);
            method.setAccessible(true);
            return MethodHandles.lookup().unreflect(method);
        } catch (ReflectiveOperationException e) {
            throw unchecked(e);
        }
    }

    private static Field field(Class<?> owner, String name) {
        try {
            Field field = owner.getDeclaredField(name);
            field.setAccessible(true);
            return field;
        } catch (NoSuchFieldException e) {
            throw unchecked(e);
        }
    }

    private static Object get(Field field, Object owner) {
        try {
            return field.get(owner);
        } catch (IllegalAccessException e) {
            throw unchecked(e);
        }
    }

    private static RuntimeException unchecked(Throwable failure) {
        if (failure instanceof Error error) {
            throw error;
        }
        return failure instanceof RuntimeException unchecked
                ? unchecked
                : new IllegalStateException("a call into the embedded Aeron failed: " + failure, failure);
    }
}
