package io.annulus.testkit;

import io.annulus.api.DiscardListener;
import io.annulus.api.Keyspace;
import io.annulus.api.KeyspaceMode;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.map.Maps;
import io.annulus.api.type.MergeFunction;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolutionException;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * A JUnit extension that starts a new in-memory cluster for each test method. Test and {@code @BeforeEach} methods can take a
 * {@link TestCluster}, the {@link Maps} of node 1, and {@link Keyspace} parameters, optionally with {@link InKeyspace}.
 *
 * <pre>
 * &#64;ExtendWith(AnnulusExtension.class)                     // one node with a causal keyspace "default"
 *
 * &#64;RegisterExtension
 * final AnnulusExtension annulus = AnnulusExtension.cluster(3).keyspace("carts", KeyspaceMode.CAUSAL).seed(7);
 * </pre>
 *
 * <p>A failed test reports its seed, and {@code -Dannulus.seed=N} runs all tests with that seed. Immutable.
 */
public final class AnnulusExtension implements BeforeEachCallback, AfterEachCallback, ParameterResolver {

    /** The name of the keyspace that exists if none is configured. */
    public static final String DEFAULT_KEYSPACE = "default";

    /** The system property that overrides every seed. */
    public static final String SEED_PROPERTY = "annulus.seed";

    private static final int COPIES = 3;
    private static final String KEY = "cluster";

    private final int nodes;
    private final List<KeyspaceSettings> keyspaces;
    private final long seed;
    private final NodeSetup setup;

    /** One node with a causal keyspace {@value #DEFAULT_KEYSPACE}. */
    public AnnulusExtension() {
        this(1, List.of(), 1, NodeSetup.defaults());
    }

    private AnnulusExtension(int nodes, List<KeyspaceSettings> keyspaces, long seed, NodeSetup setup) {
        this.nodes = nodes;
        this.keyspaces = List.copyOf(keyspaces);
        this.seed = seed;
        this.setup = setup;
    }

    /** A cluster of 1 to 16 nodes, each in its own rack. It has the keyspace {@value #DEFAULT_KEYSPACE} unless others are added. */
    public static AnnulusExtension cluster(int nodes) {
        TestCluster.checkSize(nodes);
        return new AnnulusExtension(nodes, List.of(), 1, NodeSetup.defaults());
    }

    /** Returns a copy with one more keyspace, which has N = 3 and majorities for R and W. */
    public AnnulusExtension keyspace(String name, KeyspaceMode mode) {
        return keyspace(KeyspaceSettings.of(name, mode, COPIES));
    }

    /** Returns a copy with one more keyspace. */
    public AnnulusExtension keyspace(KeyspaceSettings settings) {
        List<KeyspaceSettings> more = new ArrayList<>(keyspaces);
        more.add(settings);
        return new AnnulusExtension(nodes, more, seed, setup);
    }

    /** Returns a copy with another seed. The default is 1. */
    public AnnulusExtension seed(long newSeed) {
        return new AnnulusExtension(nodes, keyspaces, newSeed, setup);
    }

    /** Returns a copy with a setting; see {@link NodeSetup#with}. */
    public AnnulusExtension with(String key, String value) {
        return new AnnulusExtension(nodes, keyspaces, seed, setup.with(key, value));
    }

    /** Returns a copy with the settings of files; see {@link NodeSetup#withFiles}. */
    public AnnulusExtension withFiles(Path fileOrDirectory) {
        return new AnnulusExtension(nodes, keyspaces, seed, setup.withFiles(fileOrDirectory));
    }

    /** Returns a copy with the keyspaces that the project's bundle declares; see {@link NodeSetup#withProjectBundle}. */
    public AnnulusExtension withProjectBundle() {
        return new AnnulusExtension(nodes, keyspaces, seed, setup.withProjectBundle());
    }

    /** Returns a copy with a function that keyspaces can name as their {@code merge}. */
    public AnnulusExtension withMergeFunction(MergeFunction function) {
        return new AnnulusExtension(nodes, keyspaces, seed, setup.withMergeFunction(function));
    }

    /** Returns a copy with a listener for writes that a last-write-wins keyspace discards. */
    public AnnulusExtension withDiscardListener(DiscardListener listener) {
        return new AnnulusExtension(nodes, keyspaces, seed, setup.withDiscardListener(listener));
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        List<KeyspaceSettings> served = setup.wiring(keyspaces).keyspaces().isEmpty()
                ? List.of(KeyspaceSettings.of(DEFAULT_KEYSPACE, KeyspaceMode.CAUSAL, COPIES))
                : keyspaces;
        context.getStore(namespace()).put(KEY, TestCluster.start(nodes, served, seedInUse(), setup));
    }

    @Override
    public void afterEach(ExtensionContext context) {
        TestCluster cluster = context.getStore(namespace()).remove(KEY, TestCluster.class);
        if (cluster != null) {
            context.getExecutionException().ifPresent(failure -> failure.addSuppressed(new FailedWithSeed(cluster)));
            cluster.close();
        }
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        Class<?> type = parameter.getParameter().getType();
        return type == Keyspace.class || type == Maps.class || type == TestCluster.class;
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        TestCluster cluster = context.getStore(namespace()).get(KEY, TestCluster.class);
        if (cluster == null) {
            throw new ParameterResolutionException("parameter " + parameter.getParameter() + " of "
                    + parameter.getDeclaringExecutable()
                    + " is requested too early, because the nodes exist for one test method;"
                    + " declare it in the test method or in @BeforeEach");
        }
        if (parameter.getParameter().getType() == TestCluster.class) {
            return cluster;
        }
        if (parameter.getParameter().getType() == Maps.class) {
            return cluster.maps();
        }
        Optional<InKeyspace> named = parameter.findAnnotation(InKeyspace.class);
        return cluster.keyspace(
                named.map(InKeyspace::value).filter(name -> !name.isEmpty()).orElseGet(() -> onlyKeyspace(cluster)),
                named.map(InKeyspace::node).orElse(1));
    }

    private static String onlyKeyspace(TestCluster cluster) {
        List<String> names = cluster.nodes().keyspaces();
        if (names.size() != 1) {
            throw new ParameterResolutionException(
                    "there are the keyspaces " + names + "; choose one with @InKeyspace(\"" + names.get(0) + "\")");
        }
        return names.get(0);
    }

    private long seedInUse() {
        String text = System.getProperty(SEED_PROPERTY);
        if (text == null) {
            return seed;
        }
        try {
            return Long.parseLong(text.trim());
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException(
                    SEED_PROPERTY + " = '" + text + "' is not a whole number; use the seed that a failed test reported",
                    e);
        }
    }

    private Namespace namespace() {
        return Namespace.create(this);
    }
}
