package io.annulus.exam.junit;

import java.util.Arrays;
import org.junit.platform.engine.discovery.ClassSelector;
import org.junit.platform.launcher.LauncherDiscoveryListener;
import org.junit.platform.launcher.LauncherDiscoveryRequest;

/**
 * Fails a run that would skip Pax Exam tests in silence, because the JUnit Platform has no engine for JUnit 4. The kit cannot bring that engine,
 * whose version must be the platform's. Stateless.
 */
public final class VintageCheck implements LauncherDiscoveryListener {

    private static final String ENGINE = "org/junit/vintage/engine/VintageTestEngine.class";
    private static final String RUNNER = "org.ops4j.pax.exam.junit.PaxExam";

    @Override
    public void launcherDiscoveryStarted(LauncherDiscoveryRequest request) {
        if (Thread.currentThread().getContextClassLoader().getResource(ENGINE) != null) {
            return;
        }
        for (ClassSelector selector : request.getSelectorsByType(ClassSelector.class)) {
            // By its text, because JUnit 4 may be missing too.
            if (Arrays.toString(selector.getJavaClass().getAnnotations()).contains(RUNNER)) {
                throw new IllegalStateException(selector.getClassName()
                        + " cannot run without JUnit's vintage engine. Use maven-failsafe-plugin 3.6.0 or newer, which"
                        + " adds it, or add the test dependency junit-vintage-engine in the version of your JUnit.");
            }
        }
    }
}
