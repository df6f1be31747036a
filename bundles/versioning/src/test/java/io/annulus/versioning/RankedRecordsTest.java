package io.annulus.versioning;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.version.Dot;
import io.annulus.simulator.fake.Seeds;
import io.annulus.spi.version.CorruptRecordException;
import io.annulus.spi.version.Stamp;
import io.annulus.spi.version.Versioned;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Properties of the records in random histories of overwrites, updates and writes with a context, under clocks that jump and tie. */
class RankedRecordsTest {

    private static final int HISTORIES = 100;
    private static final int STEPS = 25;
    private static final int OWNERS = 3;
    private static final int TIMES = 20;
    private static final int PART_BYTES = 250;

    private final RecordVersioning versioning = new RecordVersioning();
    private final SplittableRandom random = new SplittableRandom(Seeds.seed());
    private final List<byte[]> history = new ArrayList<>();
    private long sequence;

    @Test
    void theJoinIsCommutativeAssociativeAndIdempotentToTheByte() {
        forEachRecord(a -> {
            byte[] b = some();
            byte[] c = some();
            byte[] both = versioning.join(a, b);
            assertArrayEquals(both, versioning.join(b, a));
            assertArrayEquals(versioning.join(both, c), versioning.join(a, versioning.join(b, c)));
            assertArrayEquals(a, versioning.join(a, a.clone()));
            assertArrayEquals(both, versioning.join(both, b));
        });
    }

    @Test
    void aValueThatWasPassedOverStaysSo() {
        forEachRecord(record -> {
            List<Dot> passedOver = versioning.view(record).passedOver().stream()
                    .map(Versioned::dot)
                    .toList();
            assertEquals(!passedOver.isEmpty(), versioning.hasPassedOver(record));
            assertTrue(current(versioning.join(record, some())).stream().noneMatch(passedOver::contains));
        });
    }

    @Test
    void aRankedContextServesAnOverwriteAsWellAsItsRecord() {
        forEachRecord(record -> {
            byte[] context = versioning.contextOf(record);
            Stamp stamp = stamp(1);
            byte[] after = versioning
                    .overwrite(Optional.of(versioning.recordOf(context)), stamp, Optional.of(new byte[1]))
                    .record();

            if (versioning.isRankedContext(context)) {
                assertEquals(List.of(stamp.dot()), current(versioning.join(after, record)));
                assertFalse(versioning.overrules(record, versioning.basisOf(after)));
            }
        });
    }

    @Test
    void anOverwriteWinsOverEverythingThatItSaw() {
        forEachRecord(record -> {
            Stamp stamp = stamp(1);
            byte[] after = versioning
                    .overwrite(Optional.of(versioning.outline(record)), stamp, Optional.of(new byte[1]))
                    .record();
            assertEquals(List.of(stamp.dot()), current(after));
            assertArrayEquals(
                    versioning.withoutBounds(after), versioning.withoutBounds(versioning.join(after, record)));
        });
    }

    @Test
    void recordsAndContextsSurviveTheirCodecs() {
        forEachRecord(record -> {
            versioning.verify(record);
            CausalRecord opened = RecordCodec.decodeCausal(record);
            assertArrayEquals(versioning.withoutBounds(record), RecordCodec.encode(opened));
            assertEquals(Seen.basisOf(opened), ContextCodec.decode(versioning.basisOf(record)));
            assertEquals(Seen.of(opened), ContextCodec.decode(versioning.contextOf(record)));
            assertEquals(current(record).size(), versioning.head(record).current());
        });
    }

    @Test
    void damageIsDetected() {
        forEachRecord(record -> {
            assertThrows(CorruptRecordException.class, () -> versioning.verify(flipped(record)));
            assertThrows(
                    CorruptRecordException.class,
                    () -> versioning.verify(Arrays.copyOf(record, random.nextInt(record.length))));
            assertThrows(
                    IllegalArgumentException.class,
                    () -> versioning.verifyContext(flipped(versioning.basisOf(record))));
        });
    }

    /** Equal content must have equal bytes, or else replicas would never agree on a digest. */
    @Test
    void damageUnderAValidChecksumIsRefusedOrIsTheOneEncodingOfAnotherRecord() {
        forEachRecord(record -> {
            byte[] plain = versioning.withoutBounds(record);
            byte[] resized = Arrays.copyOf(plain, Math.max(8, plain.length + random.nextInt(-40, 40)));
            for (byte[] damaged : List.of(Bytes.seal(flipped(plain)), Bytes.seal(resized))) {
                if (isAccepted(damaged) && RecordCodec.isCausal(damaged)) {
                    assertArrayEquals(damaged, RecordCodec.encode(RecordCodec.decodeCausal(damaged)));
                }
            }
        });
    }

    @Test
    void thePartsOfARecordJoinToIt() {
        forEachRecord(record -> {
            List<byte[]> parts = versioning.split(record, PART_BYTES);
            parts.forEach(versioning::verify);
            assertArrayEquals(record, parts.stream().reduce(versioning::join).orElseThrow());
            parts.forEach(part -> assertTrue(current(record).containsAll(current(part))));
        });
    }

    @Test
    void anOutlineLacksOnlyTheValues() {
        forEachRecord(record -> {
            byte[] outline = versioning.outline(record);
            assertEquals(current(record), current(outline));
            assertArrayEquals(versioning.basisOf(record), versioning.basisOf(outline));
            assertArrayEquals(record, versioning.join(outline, record));
            assertTrue(versioning.view(outline).siblings().stream().allMatch(sibling -> sibling.value().length == 0));
        });
    }

    @Test
    void expiryUncoversNoValueThatWasPassedOver() {
        forEachRecord(record -> {
            long now = random.nextInt(TIMES);
            byte[] later = versioning.withoutExpired(record, now);
            List<Dot> alive = versioning.view(record).current().stream()
                    .filter(sibling -> sibling.expiryMillis() == 0 || sibling.expiryMillis() > now)
                    .map(Versioned::dot)
                    .toList();
            assertEquals(alive, current(later));
            assertArrayEquals(later, versioning.join(later, record));
            assertEquals(versioning.expiryMillis(record) <= now, !Arrays.equals(later, record));
        });
    }

    @Test
    void removingWhatWasPassedOverKeepsTheRest() {
        forEachRecord(record -> {
            byte[] cleaned = versioning.withoutPassedOver(record, random.nextInt(TIMES));
            assertEquals(current(record), current(cleaned));
            assertFalse(versioning.hasPassedOver(versioning.join(cleaned, record)));
        });
    }

    private void forEachRecord(Consumer<byte[]> check) {
        for (int round = 0; round < HISTORIES; round++) {
            history.clear();
            history.add(versioning.delta(new byte[0], stamp(OWNERS + 1), value()));
            byte[][] owners = {history.get(0), history.get(0), history.get(0)};
            for (int step = 0; step < STEPS; step++) {
                int owner = random.nextInt(OWNERS);
                owners[owner] = versioning.join(owners[owner], written(Optional.of(owners[owner]), stamp(owner + 1)));
                history.add(owners[owner]);
            }
            history.forEach(check);
        }
    }

    private byte[] written(Optional<byte[]> local, Stamp stamp) {
        return switch (random.nextInt(10)) {
            case 0 -> versioning.overwrite(local, stamp, value()).record();
            case 1 ->
                versioning.overwriteNamed(local, stamp(100 + sequence), value()).record();
            case 2 -> versioning.overwriteOwn(stamp(OWNERS + 2), value());
            case 3 -> versioning.successor(local, versioning.basisOf(some()), stamp, value(), 1);
            case 4 -> versioning.update(local, versioning.contextOf(some()), stamp, value());
            case 5 -> versioning.delta(versioning.contextOf(some()), stamp(OWNERS + 1), value());
            case 6 -> versioning.withEarliest(versioning.update(local, new byte[0], stamp, value()), stamp.dot(), 1);
            default -> some();
        };
    }

    private Stamp stamp(long origin) {
        sequence += 1 + random.nextInt(2);
        long expiry = random.nextBoolean() ? 0 : random.nextInt(TIMES);
        return new Stamp(new Dot(origin, sequence), 1 + random.nextInt(TIMES), expiry);
    }

    private Optional<byte[]> value() {
        byte[] value = new byte[random.nextInt(60)];
        random.nextBytes(value);
        return random.nextInt(5) == 0 ? Optional.empty() : Optional.of(value);
    }

    private byte[] some() {
        return history.get(random.nextInt(history.size()));
    }

    private List<Dot> current(byte[] record) {
        return versioning.view(record).current().stream().map(Versioned::dot).toList();
    }

    private byte[] flipped(byte[] bytes) {
        byte[] damaged = bytes.clone();
        damaged[random.nextInt(bytes.length)] ^= (byte) (1 << random.nextInt(Byte.SIZE));
        return damaged;
    }

    private boolean isAccepted(byte[] record) {
        try {
            versioning.verify(record);
            return true;
        } catch (CorruptRecordException e) {
            return false;
        }
    }
}
