package io.annulus.repair.sync;

import io.annulus.api.KeyspaceSettings;
import io.annulus.api.ring.KeyspaceQuorum;
import io.annulus.api.ring.Token;
import io.annulus.repair.RepairEnvironment;
import io.annulus.spi.metadata.Generation;
import io.annulus.spi.ring.AgreedValues;
import io.annulus.spi.ring.RingKeyspaces;
import io.annulus.spi.ring.WireName;
import io.annulus.spi.runtime.Completion;
import io.annulus.spi.storage.Table;
import io.annulus.spi.storage.TableSpec;
import io.annulus.spi.text.EscapedLog;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The keyspaces that this node serves, with their tables, and those that it does not. Owned by the event loop. */
public final class ServedKeyspaces {

    /**
     * One of them.
     *
     * @param settings what holds for it now, but for compression, filters and tuning
     * @param table its records
     */
    public record Served(KeyspaceSettings settings, Table table, Generation generation) {
        /** The name in requests for records and hashes. */
        public String wireName() {
            return generation.wireName(name());
        }

        public String name() {
            return settings.name();
        }
    }

    private static final Logger LOG = EscapedLog.of(Logger.class, LoggerFactory.getLogger(ServedKeyspaces.class));

    private final RepairEnvironment environment;
    private final KnownKeyspaces ever;
    private final Map<String, Served> served = new TreeMap<>();
    private List<KeyspaceSettings> known = List.of();
    private AgreedValues knownAgreed = AgreedValues.NONE;

    /** @throws io.annulus.spi.storage.CorruptDataException when the stored list cannot be read */
    public ServedKeyspaces(RepairEnvironment environment) {
        this.environment = environment;
        this.ever = KnownKeyspaces.latest(environment.storage().system());
    }

    /** All, in order of name. */
    public Collection<Served> all() {
        AgreedValues agreed = environment.agreed();
        List<KeyspaceSettings> now = environment.keyspaces().get();
        if (agreed == knownAgreed && now.equals(known)) {
            return served.values();
        }
        Predicate<KeyspaceSettings> isCurrent =
                settings -> environment.isCurrent(settings.name(), Generation.of(agreed, settings.name()));
        if (!agreed.all().isEmpty() && !now.stream().allMatch(isCurrent)) {
            now = now.stream().filter(isCurrent).toList();
        }
        if (!now.equals(known) || agreed != knownAgreed) {
            known = now;
            knownAgreed = agreed;
            served.keySet().retainAll(known.stream().map(KeyspaceSettings::name).collect(Collectors.toSet()));
            known.forEach(this::open);
        }
        return served.values();
    }

    /** The keyspaces that exist but are not served here, in order of name: those of the ring, and any others that this node has served. */
    public Collection<KeyspaceQuorum> missing() {
        all();
        remember();
        Map<String, KeyspaceQuorum> missing = new TreeMap<>();
        ever.all().stream()
                .filter(keyspace -> !served.containsKey(keyspace.keyspace()) && !isReleased(keyspace.keyspace()))
                .forEach(keyspace -> missing.put(keyspace.keyspace(), keyspace));
        environment
                .ring()
                .ifPresent(ring -> RingKeyspaces.except(ring, served::containsKey)
                        .forEach(defined -> missing.put(defined.name(), RingKeyspaces.quorumOf(defined))));
        return missing.values();
    }

    /** Records the served keyspaces, because the ring may not define one whose configuration was missing at an upgrade. */
    public void remember() {
        ever.look(environment.keyspaces().get(), environment.agreed());
    }

    /** Forgets a keyspace that is neither served nor defined, if this node has no record of it. No job waits for it then. */
    void forgetIfEmpty(String name) {
        if (!isAbandoned(name)) {
            return;
        }
        environment
                .storage()
                .openTable(new TableSpec(name, environment.versioning()))
                .scan(
                        new Token(0, 0),
                        new Token(-1, -1),
                        Optional.empty(),
                        1,
                        Completion.of(
                                records -> {
                                    if (records.isEmpty() && isAbandoned(name)) {
                                        ever.forget(name);
                                    }
                                },
                                failure -> LOG.debug(
                                        "Keyspace {} cannot be read, so it may have records.", name, failure)));
    }

    private boolean isAbandoned(String name) {
        return named(name).isEmpty()
                && environment
                        .ring()
                        .filter(ring -> RingKeyspaces.rulesOut(ring, name))
                        .isPresent();
    }

    public Optional<Served> named(String name) {
        all();
        return Optional.ofNullable(served.get(name));
    }

    /** The keyspace that a request names; empty also if that is of another generation. */
    public Optional<Served> onWire(String wireName) {
        return WireName.parse(wireName)
                .flatMap(name -> named(name.keyspace()))
                .filter(keyspace -> keyspace.wireName().equals(wireName));
    }

    /** Whether this node has missed the drop of a keyspace whose name is free now. */
    private boolean isReleased(String name) {
        return Generation.of(environment.agreed(), name).cause() == Generation.Cause.REUSED
                && environment
                        .ring()
                        .filter(ring -> RingKeyspaces.rulesOut(ring, name))
                        .isPresent();
    }

    private void open(KeyspaceSettings settings) {
        Generation generation = Generation.of(knownAgreed, settings.name());
        Served before = served.get(settings.name());
        if (before == null
                || !TableSpec.differOnlyInOptions(before.settings(), settings)
                || !before.generation().equals(generation)) {
            served.put(
                    settings.name(),
                    new Served(
                            settings,
                            environment.storage().openTable(TableSpec.of(settings, environment.versioning())),
                            generation));
        }
    }
}
