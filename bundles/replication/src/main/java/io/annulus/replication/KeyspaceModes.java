package io.annulus.replication;

import io.annulus.api.KeyspaceMode;
import io.annulus.replication.node.context.NodeContext;
import io.annulus.spi.directory.SystemKey;
import io.annulus.spi.directory.SystemValue;
import io.annulus.spi.metadata.Generation;
import io.annulus.spi.runtime.Completion;
import io.annulus.spi.storage.CorruptDataException;
import io.annulus.spi.storage.SystemStore;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Executor;

/**
 * The mode of each keyspace that this node has ever served, and who said so first. Records of one mode are no records of the other,
 * so it stays. Owned by the event loop. Value {@code modes} of the system store, big endian:
 *
 * <pre>
 *  0  u8  format, 1     1  u16 number of keyspaces, each:
 *  .  u16 L, L bytes of the name     .  u8 0 causal, 1 last-write-wins, 2 linearizable     .  u16 M, M bytes of the source
 * </pre>
 */
final class KeyspaceModes {

    private static final SystemKey<Map<String, Known>> KEY =
            new SystemKey<>("modes", Map.of(), KeyspaceModes::decode, KeyspaceModes::encode);
    private static final byte FORMAT = 1;
    private static final long NEW_NANOS = 600_000_000_000L;

    private static final List<String> MODES =
            List.of(KeyspaceMode.CAUSAL.text(), KeyspaceMode.LAST_WRITE_WINS.text(), KeyspaceMode.LINEARIZABLE.text());

    private record Known(String mode, String source) {
        boolean isOfTheRing() {
            return source.equals(KeyspaceDefinition.CREATED);
        }
    }

    private record Claim(String keyspace, Optional<Known> before, Completion<String> completion) {}

    private final SystemValue<Map<String, Known>> stored;
    private final List<Claim> unstored = new ArrayList<>();
    private final Map<String, Known> known = new TreeMap<>();

    /** When those were noted that were in this life, by the monotonic clock. */
    private final Map<String, Long> noted = new HashMap<>();

    KeyspaceModes(SystemStore store) {
        this.stored = KEY.open(store);
        known.putAll(stored.current());
    }

    /** Why a keyspace cannot be of that mode; empty when it can. */
    Optional<IllegalArgumentException> objectionTo(KeyspaceDefinition definition) {
        String name = definition.settings().name();
        String mode = definition.settings().mode().text();
        Known before = known.get(name);
        return before == null || before.mode().equals(mode)
                ? Optional.empty()
                : Optional.of(new IllegalArgumentException("Keyspace '" + name + "' cannot change to mode "
                        + mode + " as requested by " + named(definition.source()) + ": it was created as "
                        + before.mode() + " by " + named(before.source())
                        + ". Its data is unchanged. Set mode = " + before.mode()
                        + ", or use another keyspace name."));
    }

    boolean isOfAProgram(String name) {
        return known.containsKey(name) && known.get(name).source().isEmpty();
    }

    /** Whether this node has served a keyspace, and never had a file for it. */
    boolean isOfTheRing(String name) {
        return known.containsKey(name) && known.get(name).isOfTheRing();
    }

    /** Whether the disk says that this node has had a file for a keyspace. */
    static boolean wasDeclared(SystemStore store, String name) {
        Known stored = KEY.read(store).get(name);
        return stored != null && !stored.isOfTheRing();
    }

    /** Notes the first file of a keyspace that this node has served without one. */
    void declare(String name, String source) {
        if (isOfTheRing(name)) {
            known.put(name, new Known(known.get(name).mode(), source));
            stored.set(new TreeMap<>(known));
        }
    }

    Set<String> keyspaces() {
        return Set.copyOf(known.keySet());
    }

    Optional<String> modeOf(String name) {
        return Optional.ofNullable(known.get(name)).map(Known::mode);
    }

    /**
     * Whether a keyspace without records on this node may take another mode where the ring does not agree on one. No other node is likely
     * to have records if it was first served a few minutes ago, as by a file that is copied and then edited, or if it was dropped.
     */
    boolean mayChange(String name, NodeContext node) {
        Long then = noted.get(name);
        return then != null && node.now() - then < NEW_NANOS
                || Generation.of(node.ring().agreed(), name).cause() != Generation.Cause.TRUNCATED;
    }

    /** Notes the mode of a keyspace that has no records of another; completes once {@link #storeClaims} has put that on the disk. */
    void claim(KeyspaceDefinition definition, long nowNanos, Completion<String> completion) {
        String name = definition.settings().name();
        if (known.containsKey(name) && objectionTo(definition).isEmpty()) {
            completion.onResult(name);
            return;
        }
        Optional<Known> before = Optional.ofNullable(
                known.put(name, new Known(definition.settings().mode().text(), definition.source())));
        noted.put(name, nowNanos);
        unstored.add(new Claim(name, before, completion));
    }

    /**
     * Stores all claims so far in one write.
     *
     * @param completing runs the task that completes them
     */
    void storeClaims(Executor completing) {
        if (unstored.isEmpty()) {
            return;
        }
        List<Claim> claims = List.copyOf(unstored);
        unstored.clear();
        stored.store(
                new TreeMap<>(known),
                Completion.of(
                        any -> completing.execute(
                                () -> claims.forEach(claim -> claim.completion().onResult(claim.keyspace()))),
                        failure -> completing.execute(() -> claims.forEach(claim -> undo(claim, failure)))));
    }

    private void undo(Claim claim, Throwable failure) {
        known.compute(claim.keyspace(), (name, mode) -> claim.before().orElse(null));
        claim.completion().onFailure(failure);
    }

    private static String named(String source) {
        return source.isEmpty() ? "the program" : source;
    }

    private static byte[] encode(Map<String, Known> known) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            out.writeByte(FORMAT);
            out.writeShort(known.size());
            for (Map.Entry<String, Known> entry : known.entrySet()) {
                out.writeUTF(entry.getKey());
                out.writeByte(MODES.indexOf(entry.getValue().mode()));
                out.writeUTF(entry.getValue().source());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    private static Map<String, Known> decode(byte[] bytes) {
        Map<String, Known> known = new TreeMap<>();
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes))) {
            byte format = in.readByte();
            if (format != FORMAT) {
                throw new CorruptDataException("System value '" + KEY.name() + "' has format " + format
                        + ", but this release supports format " + FORMAT + ". Run the release that wrote it.");
            }
            for (int left = in.readUnsignedShort(); left > 0; left--) {
                String name = in.readUTF();
                int mode = in.readUnsignedByte();
                if (mode >= MODES.size()) {
                    throw new CorruptDataException("Keyspace '" + name + "' has mode " + mode
                            + ", which this release does not support. Run the release that created it.");
                }
                known.put(name, new Known(MODES.get(mode), in.readUTF()));
            }
        } catch (IOException e) {
            throw new CorruptDataException("System value '" + KEY.name() + "' is truncated.", e);
        }
        return known;
    }
}
