package io.annulus.replication.osgi;

import io.annulus.spi.text.EscapedLog;
import io.annulus.support.config.Texts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleEvent;
import org.osgi.framework.ServiceReference;
import org.osgi.framework.wiring.BundleWiring;
import org.osgi.util.tracker.BundleTracker;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds what started bundles declare in vain, or leave to chance. Framework threads; any thread may ask for the faults. */
final class Declarations extends BundleTracker<Bundle> implements AutoCloseable {

    /** How long a keyspace that a bundle names may be missing. Extenders work on their own threads, and bundles start one by one. */
    static final long TOLERATED_NANOS = TimeUnit.SECONDS.toNanos(30);

    private static final Logger LOG = EscapedLog.of(Logger.class, LoggerFactory.getLogger(Declarations.class));
    private static final String EXTENDER = "osgi.extender";
    private static final Pattern PID = Pattern.compile("\"(annulus\\.[^\"]*)\"\\s*:\\s*\\{");
    private static final Pattern FACTORY = Pattern.compile("(?i)annulus\\.(keyspace|client)s?(?:[^a-z0-9](.*))?");

    /** @param keyspaces those that should appear */
    private record Found(String source, List<String> mistakes, List<String> keyspaces, long sinceNanos) {}

    private record Binding(Bundle bundle, Class<?> type, String keyspace) {}

    private final Map<Bundle, Found> found = new ConcurrentHashMap<>();
    private final Map<Binding, String> arbitrary = new ConcurrentHashMap<>();

    Declarations(BundleContext context) {
        super(context, Bundle.STARTING | Bundle.ACTIVE, null);
    }

    @Override
    public Bundle addingBundle(Bundle bundle, BundleEvent event) {
        List<String> pids = BundleFiles.configurations(bundle).stream()
                .flatMap(json -> PID.matcher(json).results())
                .map(match -> match.group(1))
                .toList();
        if (pids.isEmpty()) {
            return null;
        }
        String source = KeyspaceSource.of(bundle);
        List<String> mistakes = mistakes(source, pids, requiresConfigurator(bundle));
        mistakes.forEach(mistake -> LOG.warn("{}", mistake));
        List<String> keyspaces = mistakes.isEmpty()
                ? BundledKeyspace.of(bundle).stream().map(BundledKeyspace::name).toList()
                : List.of();
        found.put(bundle, new Found(source, mistakes, keyspaces, System.nanoTime()));
        return bundle;
    }

    @Override
    public void removedBundle(Bundle bundle, BundleEvent event, Bundle same) {
        found.remove(bundle);
    }

    private static boolean requiresConfigurator(Bundle bundle) {
        return Optional.ofNullable(bundle.adapt(BundleWiring.class))
                .map(wiring -> wiring.getRequiredWires(EXTENDER))
                .orElse(List.of())
                .stream()
                .anyMatch(wire -> "osgi.configurator"
                        .equals(wire.getCapability().getAttributes().get(EXTENDER)));
    }

    /** @param pids those of Annulus in the bundle's files for the Configurator */
    static List<String> mistakes(String source, List<String> pids, boolean requiresConfigurator) {
        List<String> mistakes = new ArrayList<>();
        if (!requiresConfigurator) {
            mistakes.add(
                    "The declarations of " + source
                            + " have no effect: it does not require the Configurator, so nothing reads " + pids
                            + ". Add @Requirement(namespace = \"osgi.extender\", name = \"osgi.configurator\", version = \"1.0\") to one of its classes.");
        }
        for (String pid : pids) {
            Matcher factory = FACTORY.matcher(pid);
            if (factory.matches()) {
                String meant =
                        "annulus." + Texts.fold(factory.group(1)) + "~" + Objects.toString(factory.group(2), "NAME");
                if (!meant.equals(pid)) {
                    mistakes.add("The declaration " + pid + " of " + source
                            + " has no effect: in a bundle it must be named " + meant + ".");
                }
            }
        }
        return mistakes;
    }

    /** A bundle has got a service. If {@code default} offers none of this type, a reference without a filter has taken whichever came first. */
    void bound(Bundle bundle, Class<?> type, String keyspace) {
        boolean isOurs = String.valueOf(bundle.getSymbolicName()).startsWith("io.annulus.");
        if (!isOurs && !offersDefault(type) && BundleFiles.hasUnfilteredReference(bundle, type)) {
            String message = "A " + type.getSimpleName() + " reference of " + KeyspaceSource.of(bundle)
                    + " has no filter, and keyspace 'default' offers no such service. It may be bound to keyspace '"
                    + keyspace
                    + "' now, and to another after a restart or on another node. Add the filter (kv.keyspace=NAME).";
            LOG.warn("{}", message);
            arbitrary.put(new Binding(bundle, type, keyspace), message);
        }
    }

    void unbound(Bundle bundle, Class<?> type, String keyspace) {
        arbitrary.remove(new Binding(bundle, type, keyspace));
    }

    private boolean offersDefault(Class<?> type) {
        ServiceReference<?> best = context.getServiceReference(type);
        return best != null && OfferedKeyspace.DEFAULT.equals(best.getProperty(OfferedKeyspace.NAME));
    }

    /** One message for each. */
    Stream<String> faults(Predicate<String> exists) {
        return Stream.concat(
                arbitrary.values().stream(),
                found.values().stream()
                        .flatMap(each -> Stream.concat(each.mistakes().stream(), missing(each, exists))));
    }

    private static Stream<String> missing(Found declared, Predicate<String> exists) {
        return declared.keyspaces().stream()
                .filter(any -> System.nanoTime() - declared.sinceNanos() > TOLERATED_NANOS)
                .filter(exists.negate())
                .map(name -> "Keyspace '" + name + "' of " + declared.source()
                        + " does not exist. The log says why its file in OSGI-INF/configurator was refused."
                        + " If its configuration was deleted, reinstall the bundle.");
    }
}
