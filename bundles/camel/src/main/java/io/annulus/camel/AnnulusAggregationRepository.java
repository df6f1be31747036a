package io.annulus.camel;

import io.annulus.api.Expected;
import io.annulus.api.Keyspace;
import io.annulus.api.ReadResult;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.apache.camel.CamelContext;
import org.apache.camel.Exchange;
import org.apache.camel.spi.OptimisticLockingAggregationRepository;
import org.apache.camel.support.service.ServiceSupport;

/**
 * The open groups of an aggregator that runs on several nodes with {@code optimisticLocking()}. Camel's JCache repository cannot do that: it
 * compares values that have no {@code equals}, and overwrites a group that another node has just begun. Thread-safe.
 */
public final class AnnulusAggregationRepository extends ServiceSupport
        implements OptimisticLockingAggregationRepository {
    /** The exchange property with the version of the key from which a group was read. */
    private static final String VERSION = "AnnulusAggregationVersion";

    private final Entries entries;
    private final ExchangeFormat format;

    /**
     * @param name shared by the repositories that share their groups; 1 to 100 letters, digits, '.', '_' or '-'
     * @param allowed the classes that bodies may have besides the JDK's value types and collections, as an {@link java.io.ObjectInputFilter}
     *     pattern such as {@code com.example.**}; may be empty
     * @throws IllegalArgumentException if the keyspace is not linearizable, or an argument is invalid
     */
    public AnnulusAggregationRepository(Keyspace keyspace, String name, String allowed) {
        this.entries = new Entries(keyspace, "aggregation", name);
        this.format = new ExchangeFormat(allowed);
    }

    @Override
    public Exchange get(CamelContext context, String key) {
        ReadResult read = entries.get(key);
        Optional<Exchange> group = read.value().map(bytes -> format.decode(context, bytes));
        group.ifPresent(found -> found.setProperty(VERSION, Expected.versionOf(read)));
        return group.orElse(null);
    }

    @Override
    public Exchange add(CamelContext context, String key, Exchange before, Exchange after) {
        replace(key, before == null ? Expected.absent() : unchanged(before), Optional.of(format.encode(after)));
        return before;
    }

    @Override
    public Exchange add(CamelContext context, String key, Exchange exchange) {
        throw new UnsupportedOperationException(
                "Nodes would overwrite each other's groups. Add optimisticLocking() to the aggregator.");
    }

    @Override
    public void remove(CamelContext context, String key, Exchange exchange) {
        replace(key, unchanged(exchange), Optional.empty());
    }

    @Override
    public void confirm(CamelContext context, String exchangeId) {
        // A completed group is not kept for recovery.
    }

    @Override
    public Set<String> getKeys() {
        Set<String> keys = new TreeSet<>();
        entries.forEachKey(keys::add);
        return keys;
    }

    private void replace(String key, Expected expected, Optional<byte[]> value) {
        if (!entries.replace(key, expected, value, 0).applied()) {
            throw new OptimisticLockingException();
        }
    }

    private static Expected unchanged(Exchange group) {
        return Expected.version(Optional.ofNullable(group.getProperty(VERSION, Long.class))
                .orElseThrow(() -> new IllegalStateException("The group has lost its property " + VERSION
                        + ". Do not remove it in the aggregation strategy.")));
    }
}
