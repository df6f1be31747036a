package io.annulus.itests.karaf;

import static io.annulus.exam.AnnulusOptions.annulus;
import static org.junit.Assert.assertEquals;
import static org.ops4j.pax.exam.CoreOptions.options;
import static org.ops4j.pax.exam.CoreOptions.systemProperty;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import javax.inject.Inject;
import org.apache.karaf.features.BootFinished;
import org.apache.karaf.shell.api.console.SessionFactory;
import org.junit.Test;
import org.junit.runner.RunWith;
import org.ops4j.pax.exam.Configuration;
import org.ops4j.pax.exam.Option;
import org.ops4j.pax.exam.junit.PaxExam;
import org.ops4j.pax.exam.spi.reactors.ExamReactorStrategy;
import org.ops4j.pax.exam.spi.reactors.PerClass;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;

/** What the runbook of an upgrade has typed. This probe uses nothing of ours, so that Karaf leaves it alone meanwhile. */
@RunWith(PaxExam.class)
@ExamReactorStrategy(PerClass.class)
public class UpgradeIT {

    private static final String NEXT = "annulus.next.features";

    @Inject
    private BundleContext context;

    @Inject
    private SessionFactory sessions;

    /** Pax Exam starts a probe while Karaf still deploys its boot features, and a dynamic import can fail during a deployment. */
    @Inject
    private BootFinished booted;

    @Configuration
    public static Option[] stockKaraf() throws IOException {
        Path repository = Path.of(System.getProperty("org.ops4j.pax.url.mvn.localRepository"));
        Path next = NextVersion.write(
                repository,
                System.getProperty("annulus.version"),
                Path.of("target/next").toAbsolutePath());
        return options(
                ShortRun.option(),
                annulus("annulus-http"),
                systemProperty(NEXT).value(next.toUri().toString()));
    }

    /** Karaf would keep bundles of both versions, and start parts of each, where our features let it. */
    @Test
    public void everyBundleIsExchangedAndTheDataStays() throws Exception {
        Console console = new Console(sessions);
        console.run("kv:put kept value");
        int bundles = versions().size();

        console.run("feature:repo-add " + System.getProperty(NEXT));
        console.run("feature:install --upgrade annulus annulus-http");

        Map<String, String> versions = versions();
        assertEquals(bundles, versions.size());
        assertEquals(versions.toString(), Set.of(NextVersion.NUMBER), Set.copyOf(versions.values()));
        assertEquals("value\n", console.run("kv:get kept"));
    }

    /** The versions of each bundle of ours, by its name. */
    private Map<String, String> versions() {
        Map<String, String> versions = new TreeMap<>();
        Arrays.stream(context.getBundles())
                .filter(bundle -> String.valueOf(bundle.getSymbolicName()).startsWith("io.annulus."))
                .forEach(bundle ->
                        versions.merge(bundle.getSymbolicName(), version(bundle), (one, more) -> one + " and " + more));
        return versions;
    }

    private static String version(Bundle bundle) {
        return bundle.getVersion().toString();
    }
}
