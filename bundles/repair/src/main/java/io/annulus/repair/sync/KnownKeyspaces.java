package io.annulus.repair.sync;

import io.annulus.api.KeyspaceSettings;
import io.annulus.api.ring.KeyspaceQuorum;
import io.annulus.spi.directory.SystemKey;
import io.annulus.spi.directory.SystemValue;
import io.annulus.spi.metadata.Generation;
import io.annulus.spi.ring.AgreedValues;
import io.annulus.spi.ring.RingKeyspaces;
import io.annulus.spi.storage.CorruptDataException;
import io.annulus.spi.storage.SystemStore;
import io.annulus.support.codec.SealedValue;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BinaryOperator;

/**
 * All keyspaces that this node has served and not seen dropped: one whose configuration is missing still has its data
 * here. Kept in the system store; the layout stands in the package's documentation. Owned by the event loop.
 */
public final class KnownKeyspaces {

    private static final int FORMAT = 1;
    private static final int COUNT_BYTES = 2;
    private static final int KEYSPACE_BYTES = 4;

    private static final SystemKey<Map<String, KeyspaceQuorum>> LATEST =
            new SystemKey<>("keyspaces", Map.of(), KnownKeyspaces::decode, KnownKeyspaces::encode);
    private static final SystemKey<Map<String, KeyspaceQuorum>> WIDEST =
            new SystemKey<>("most-copies", Map.of(), KnownKeyspaces::decode, KnownKeyspaces::encode);

    private final SystemValue<Map<String, KeyspaceQuorum>> known;
    private final BinaryOperator<KeyspaceQuorum> choice;
    private Collection<KeyspaceSettings> lastServed = List.of();
    private AgreedValues lastAgreed = AgreedValues.NONE;

    private KnownKeyspaces(SystemValue<Map<String, KeyspaceQuorum>> known, BinaryOperator<KeyspaceQuorum> choice) {
        this.known = known;
        this.choice = choice;
    }

    /** Each keyspace as it was configured last. */
    static KnownKeyspaces latest(SystemStore system) {
        return new KnownKeyspaces(LATEST.open(system), (before, now) -> now);
    }

    /** Each keyspace with the most copies that it was ever configured with. */
    public static KnownKeyspaces widest(SystemStore system) {
        return new KnownKeyspaces(WIDEST.open(system), (before, now) -> now.copies() > before.copies() ? now : before);
    }

    /** Notes what is served now, and forgets what is dropped. What could not be written is written when this is called again. */
    public void look(Collection<KeyspaceSettings> served, AgreedValues agreed) {
        if (served == lastServed && agreed == lastAgreed) {
            known.flush();
            return;
        }
        lastServed = served;
        lastAgreed = agreed;
        Map<String, KeyspaceQuorum> next = new TreeMap<>(known.current());
        next.keySet().removeIf(name -> Generation.of(agreed, name).isDropped());
        served.forEach(settings -> next.merge(settings.name(), RingKeyspaces.quorumOf(settings), choice));
        known.set(next);
    }

    /** Forgets a keyspace until it is served again. */
    void forget(String keyspace) {
        Map<String, KeyspaceQuorum> next = new TreeMap<>(known.current());
        next.remove(keyspace);
        known.set(next);
    }

    /** All, in order of name. */
    Collection<KeyspaceQuorum> all() {
        return known.current().values();
    }

    /** N of a keyspace; 0 for one that is not known. */
    public int copiesOf(String keyspace) {
        return known.current().containsKey(keyspace)
                ? known.current().get(keyspace).copies()
                : 0;
    }

    private static byte[] encode(Map<String, KeyspaceQuorum> known) {
        int names = known.keySet().stream().mapToInt(String::length).sum();
        ByteBuffer out = SealedValue.begin(FORMAT, COUNT_BYTES + KEYSPACE_BYTES * known.size() + names);
        out.putShort((short) known.size());
        for (KeyspaceQuorum keyspace : known.values()) {
            byte[] name = keyspace.keyspace().getBytes(StandardCharsets.US_ASCII);
            out.put((byte) name.length).put(name);
            out.put((byte) keyspace.copies()).put((byte) keyspace.reads()).put((byte) keyspace.writes());
        }
        return SealedValue.seal(out);
    }

    private static Map<String, KeyspaceQuorum> decode(byte[] value) {
        Map<String, KeyspaceQuorum> known = new TreeMap<>();
        ByteBuffer in = SealedValue.open(FORMAT, value)
                .orElseThrow(
                        () -> new CorruptDataException("The stored keyspace list is corrupt or does not have format "
                                + FORMAT + ". Run the release that wrote it, or restore it from a snapshot."));
        for (int count = in.getShort() & 0xffff; count > 0; count--) {
            byte[] name = new byte[in.get()];
            in.get(name);
            KeyspaceQuorum keyspace =
                    new KeyspaceQuorum(new String(name, StandardCharsets.US_ASCII), in.get(), in.get(), in.get());
            known.put(keyspace.keyspace(), keyspace);
        }
        return known;
    }
}
