package io.annulus.storage.memtable;

import io.annulus.storage.merge.EntryKey;
import io.annulus.storage.merge.EntryKind;
import io.annulus.storage.merge.RecordCopier;
import io.annulus.storage.merge.StoredEntry;
import io.annulus.storage.merge.ValuePointer;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Optional;

/**
 * Records, copied into arrays one behind the other, each followed by its pointer if it lies in a value file too; a very large one
 * stays in the array that it came in. A record is known by one word, from its lowest bit on: 2 bits kind, 1 bit whether a pointer
 * follows, 18 bits length, offset divided by 8, and above that the number of its array; length 2^18 - 1 means a whole array. One thread
 * writes, any thread reads what it got the word of.
 *
 * <p>The slot of a released record goes to the next record of its size class. Reading a released word gives arbitrary bytes, but
 * does not fail.
 *
 * <p>Arrays on the heap: they cost little more than direct buffers, and no reader has to be counted before they go
 * (docs/design/sstables.md).
 */
final class RecordArena {

    /** What an array costs beside its bytes: header, padding, reference. */
    private static final int ARRAY_BYTES = 24;

    /** With its header one region of G1 (heaps below 4 GiB), so that the collector never moves it. */
    private static final int SLAB_BYTES = (1 << 20) - 16;

    private static final int FIRST_SLAB_BYTES = 1 << 10;

    private static final int KIND_BITS = 2;
    private static final long WITH_POINTER = 1 << KIND_BITS;
    private static final int LENGTH_SHIFT = KIND_BITS + 1;
    private static final int LENGTH_BITS = 18;
    private static final int OFFSET_BITS = 17;
    private static final int OFFSET_SHIFT = LENGTH_SHIFT + LENGTH_BITS;
    private static final int SLAB_SHIFT = OFFSET_SHIFT + OFFSET_BITS;

    /** From here on a record would leave too much of a slab empty; the collector moves it instead, in its pauses. */
    private static final int WHOLE = (1 << LENGTH_BITS) - 1;

    /** There are 32 size classes for each power of two, so rounding wastes at most 3 %. */
    private static final int CLASS_BITS = 5;

    private static final long NO_SLOT = -1;
    private static final byte[] RELEASED = {};
    private static final VarHandle LINK = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.nativeOrder());

    /** Replaced by the writer when it grows; whoever acquired a word finds its array here. */
    private volatile byte[][] slabs = {new byte[FIRST_SLAB_BYTES]};

    /** By number of its array: where a whole one lies in a value file. Replaced like the arrays, when it grows. */
    private volatile ValuePointer[] pointers = {};

    // Owned by the writer.
    private int slabCount = 1;
    /** The array that is being filled. */
    private int slab;

    private int used;
    private long bytes;

    /** The first free slot of each size class. A free slot begins with the address of the next one. */
    private long[] free = {};

    /** Takes the record of an entry in; a very large one is handed over, not copied. */
    long add(StoredEntry entry) {
        return (entry.record().length < WHOLE ? copy(entry) : keep(entry))
                | entry.kind().code();
    }

    private long keep(StoredEntry entry) {
        bytes += entry.record().length + ARRAY_BYTES;
        int whole = addSlab(entry.record());
        entry.pointer().ifPresent(pointer -> setPointer(whole, pointer));
        return (long) whole << SLAB_SHIFT | (long) WHOLE << LENGTH_SHIFT;
    }

    private long copy(StoredEntry entry) {
        byte[] record = entry.record();
        Optional<ValuePointer> pointer = entry.pointer();
        long word = allocate(slotBytes(record.length, pointer.isPresent())) | (long) record.length << LENGTH_SHIFT;
        byte[] array = slabs[number(word)];
        System.arraycopy(record, 0, array, offset(word), record.length);
        if (pointer.isPresent()) {
            pointer.get().write(ByteBuffer.wrap(array, offset(word) + record.length, ValuePointer.BYTES));
            word |= WITH_POINTER;
        }
        return word;
    }

    /** Returns the address of a slot: a word with only the array and the offset. */
    private long allocate(int size) {
        int sizeClass = sizeClass(size);
        if (sizeClass < free.length && free[sizeClass] != NO_SLOT) {
            long slot = free[sizeClass];
            free[sizeClass] = (long) LINK.get(slabs[number(slot)], offset(slot));
            return slot;
        }
        if (used + size > slabs[slab].length) {
            bytes += slabs[slab].length - used;
            slab = addSlab(new byte[Math.max(Math.min(2 * slabs[slab].length, SLAB_BYTES), size)]);
            used = 0;
        }
        long slot = (long) slab << SLAB_SHIFT | (long) (used >>> 3) << OFFSET_SHIFT;
        used += size;
        bytes += size;
        return slot;
    }

    /** Frees the space of a record that no node refers to any more. */
    void release(long word) {
        byte[] array = slabs[number(word)];
        if (length(word) == WHOLE) {
            bytes -= array.length;
            slabs[number(word)] = RELEASED;
            return;
        }
        int sizeClass = sizeClass(slotBytes(length(word), (word & WITH_POINTER) != 0));
        if (sizeClass == 0) {
            return;
        }
        int known = free.length;
        if (sizeClass >= known) {
            free = Arrays.copyOf(free, sizeClass + 1);
            Arrays.fill(free, known, free.length, NO_SLOT);
        }
        LINK.set(array, offset(word), free[sizeClass]);
        free[sizeClass] = word >>> OFFSET_SHIFT << OFFSET_SHIFT;
    }

    private static int slotBytes(int length, boolean hasPointer) {
        int size = length + (hasPointer ? ValuePointer.BYTES : 0);
        int step = 1 << stepBits(size);
        return size + step - 1 & -step;
    }

    private static int sizeClass(int slotBytes) {
        int bits = stepBits(slotBytes);
        return (bits - 3 << CLASS_BITS) + (slotBytes >>> bits);
    }

    /** The logarithm of the distance between the size classes around a size. */
    private static int stepBits(int size) {
        return Math.max(3, Integer.SIZE - 1 - Integer.numberOfLeadingZeros(size) - CLASS_BITS);
    }

    private static int number(long word) {
        return (int) (word >>> SLAB_SHIFT);
    }

    private static int offset(long word) {
        return ((int) (word >>> OFFSET_SHIFT) & (1 << OFFSET_BITS) - 1) << 3;
    }

    private static int length(long word) {
        return (int) (word >>> LENGTH_SHIFT) & WHOLE;
    }

    static EntryKind kind(long word) {
        return EntryKind.of((int) word & (1 << KIND_BITS) - 1);
    }

    /** The entry of a record; a very large one is the array itself. */
    StoredEntry entry(EntryKey place, long word, RecordCopier copier) {
        int number = number(word);
        byte[] array = slabs[number];
        int length = length(word);
        if (length == WHOLE) {
            StoredEntry entry = new StoredEntry(place, kind(word), array);
            ValuePointer[] known = pointers;
            return number < known.length && known[number] != null ? entry.storedAt(known[number]) : entry;
        }
        int from = offset(word);
        StoredEntry entry = new StoredEntry(place, kind(word), copier.copy(array, from, length));
        return (word & WITH_POINTER) == 0
                ? entry
                : entry.storedAt(ValuePointer.read(ByteBuffer.wrap(array, from + length, ValuePointer.BYTES)));
    }

    /** Bytes in use, including free slots; for the writer. */
    long bytes() {
        return bytes;
    }

    private void setPointer(int number, ValuePointer pointer) {
        if (number >= pointers.length) {
            pointers = Arrays.copyOf(pointers, 2 * number + 1);
        }
        pointers[number] = pointer;
    }

    private int addSlab(byte[] array) {
        if (slabCount == slabs.length) {
            slabs = Arrays.copyOf(slabs, 2 * slabCount);
        }
        slabs[slabCount] = array;
        return slabCount++;
    }
}
