package io.annulus.itests.karaf;

import static org.junit.Assert.assertTrue;

import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.wiring.FrameworkWiring;

/** Waits and bundle operations for the tests that run inside Karaf. It loads no Annulus class. */
public final class Probes {

    private Probes() {}

    static <T> T await(CompletionStage<T> stage) throws Exception {
        return stage.toCompletableFuture().get(30, TimeUnit.SECONDS);
    }

    static void within(long seconds, Callable<Boolean> condition) throws Exception {
        within(seconds, condition, Boolean::booleanValue);
    }

    /** Returns the first answer that is as expected, or fails with the last one. */
    static <T> T within(long seconds, Callable<T> question, Predicate<T> expected) throws Exception {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
        T answer = question.call();
        while (!expected.test(answer)) {
            assertTrue("After " + seconds + " s the answer is: " + answer, System.nanoTime() - deadline < 0);
            Thread.sleep(100);
            answer = question.call();
        }
        return answer;
    }

    static Bundle bundle(BundleContext context, String symbolicName) {
        return Stream.of(context.getBundles())
                .filter(bundle -> symbolicName.equals(bundle.getSymbolicName()))
                .findFirst()
                .orElseThrow();
    }

    /** Refreshes the bundles, or with null all that were updated, and waits for the end. */
    public static void refresh(BundleContext context, List<Bundle> bundles) throws InterruptedException {
        CountDownLatch refreshed = new CountDownLatch(1);
        context.getBundle(0).adapt(FrameworkWiring.class).refreshBundles(bundles, event -> refreshed.countDown());
        assertTrue("The refresh has not ended.", refreshed.await(2, TimeUnit.MINUTES));
    }
}
