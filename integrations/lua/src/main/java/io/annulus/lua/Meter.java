package io.annulus.lua;

import io.annulus.spi.resp.ScriptEngine;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.luaj.vm2.LuaError;

/** The limits of one run. Memory is never given back, because the JVM does not say what a script has dropped. */
final class Meter {
    /** A reference with the number that it may point to. */
    static final int SLOT_BYTES = 32;

    /** A string, table or function without its contents. */
    static final int OBJECT_BYTES = 64;

    private static final int MOST_DEPTH = 200;
    private static final int MOST_VALUES = 8000;
    private static final int TICKS_PER_LOOK = 32;

    /** The time between two looks counts as at most one such part, because more is likely a pause of the JVM. */
    private static final int PARTS_OF_LIMIT = 4;

    private final ScriptEngine.Limits limits;
    private final LongSupplier clock;
    private long lookNanos;
    private long spentNanos;
    private long bytes;
    private int ticks;
    private int libraryDepth;

    Meter(ScriptEngine.Limits limits) {
        this(limits, System::nanoTime);
    }

    Meter(ScriptEngine.Limits limits, LongSupplier clock) {
        this.limits = limits;
        this.clock = clock;
        lookNanos = clock.getAsLong();
    }

    /** Precedes work that is at most linear in the script's memory. */
    void tick() {
        if (++ticks % TICKS_PER_LOOK == 0) {
            checkTime();
        }
    }

    /** Precedes work that is too slow to repeat between two looks at the clock, such as parsing. */
    void checkTime() {
        long limitNanos = TimeUnit.MILLISECONDS.toNanos(limits.millis());
        long nowNanos = clock.getAsLong();
        spentNanos += Math.min(nowNanos - lookNanos, limitNanos / PARTS_OF_LIMIT);
        lookNanos = nowNanos;
        if (spentNanos > limitNanos) {
            throw new Abort(
                    "The script ran for over " + limits.millis() + " ms; see script.timeout.millis in annulus.resp.");
        }
    }

    /** Library functions can call each other, and a stack overflow in a class's initializer would break that class for all later scripts. */
    void enterLibrary() {
        tick();
        checkDepth(++libraryDepth);
    }

    void leaveLibrary() {
        libraryDepth--;
    }

    void charge(long more) {
        tick();
        bytes += more;
        if (bytes > limits.bytes()) {
            throw new Abort(
                    "The script allocated over " + limits.bytes() + " bytes; see script.max.bytes in annulus.resp.");
        }
    }

    long bytes() {
        return bytes;
    }

    static void checkDepth(int depth) {
        if (depth > MOST_DEPTH) {
            throw new Abort("The script nests calls, tables or patterns over " + MOST_DEPTH + " levels deep.");
        }
    }

    /** Lua has the same limit for the results of a library function. */
    static void checkValues(long count) {
        if (count > MOST_VALUES) {
            throw new LuaError("too many results to unpack");
        }
    }
}
