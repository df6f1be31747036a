package io.annulus.runtime.system;

import io.annulus.spi.loop.BlockingPollable;
import io.annulus.spi.runtime.Pollable;
import java.util.concurrent.atomic.AtomicBoolean;
import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Arbiter;
import org.openjdk.jcstress.annotations.Expect;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.ZZ_Result;

/** A loop goes to sleep while another thread hands it a batch. The results are whether it slept, and whether it was woken. */
@JCStressTest
@Outcome(id = "true, false", expect = Expect.FORBIDDEN, desc = "The wake-up is lost.")
@Outcome(expect = Expect.ACCEPTABLE)
@State
public class LoopSleepRace implements BlockingPollable {

    private final LoopSleep sleep = new LoopSleep(Thread.currentThread());

    /** Written and read as weakly as the loop's queues are. */
    private final AtomicBoolean hasWork = new AtomicBoolean();

    private volatile boolean isHandedOver;
    private boolean hasSlept;
    private boolean isWoken;

    public LoopSleepRace() {}

    @Actor
    public void loop() {
        sleep.sleep(new Pollable[] {this}, Long.MAX_VALUE, hasWork::getAcquire);
    }

    @Actor
    public void producer() {
        hasWork.setRelease(true);
        sleep.wake();
        isHandedOver = true;
    }

    @Arbiter
    public void result(ZZ_Result result) {
        result.r1 = hasSlept;
        result.r2 = isWoken;
    }

    @Override
    public int poll() {
        return 0;
    }

    @Override
    public void await(long timeoutNanos) {
        hasSlept = true;
        while (!isHandedOver) {
            Thread.onSpinWait();
        }
    }

    @Override
    public void wakeUp() {
        isWoken = true;
    }
}
