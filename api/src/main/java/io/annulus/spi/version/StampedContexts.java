package io.annulus.spi.version;

import io.annulus.api.Context;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.invoke.VarHandle;

/**
 * Carries the hybrid timestamp of a last-write-wins write in the empty context of its result, for a later wait for another region. The result is
 * a released record and cannot gain a component. The members of {@link Context} are private so that they do not become API. Any thread.
 */
public final class StampedContexts {

    private static final byte[] EMPTY = new byte[0];
    private static final MethodHandle CONSTRUCTOR;
    private static final VarHandle TIMESTAMP;

    static {
        try {
            MethodHandles.Lookup lookup = MethodHandles.privateLookupIn(Context.class, MethodHandles.lookup());
            CONSTRUCTOR =
                    lookup.findConstructor(Context.class, MethodType.methodType(void.class, byte[].class, long.class));
            TIMESTAMP = lookup.findVarHandle(Context.class, "timestamp", long.class);
        } catch (ReflectiveOperationException e) {
            throw new ExceptionInInitializerError(e);
        }
    }

    private StampedContexts() {}

    /** A context that equals {@link Context#NONE}. */
    public static Context of(long timestamp) {
        try {
            return (Context) CONSTRUCTOR.invokeExact(EMPTY, timestamp);
        } catch (Error e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalStateException("The constructor of Context throws no exception.", e);
        }
    }

    /** The timestamp given to {@link #of}, or 0 for any other context. */
    public static long timestampOf(Context context) {
        return (long) TIMESTAMP.get(context);
    }
}
