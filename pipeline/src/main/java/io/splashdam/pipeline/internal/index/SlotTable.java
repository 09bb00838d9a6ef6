package io.splashdam.pipeline.internal.index;

import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Holds the slots of a hash table with linear probing. A small table is on the heap, and a large one is in a mapped temporary file, which
 * has no name and so does not outlive a killed process. A table of an {@link IndexDirectory} has its file there instead. Used by one
 * thread at a time.
 *
 * <pre>
 *   file: | slot | slot | … | number of used slots |        in the byte order of the machine
 * </pre>
 */
public abstract sealed class SlotTable implements AutoCloseable permits DigestTable, IdSet {
    private static final long FIRST_CAPACITY = 64;

    final int slotLongs;

    /** The index of the number that is 0 only in a free slot. */
    private final int usedAt;

    private @Nullable Path directory;
    private long capacity = FIRST_CAPACITY;
    private TableMemory memory;
    long size;

    SlotTable(int slotLongs, int usedAt) {
        this.slotLongs = slotLongs;
        this.usedAt = usedAt;
        this.memory = allocate(capacity);
    }

    /** Names an existing directory for the file of this table, which must be empty. */
    final void placeIn(Path next) {
        directory = next;
    }

    /** Continues a table that has been {@linkplain #saveAs saved}. The file is changed, and is deleted when the table is closed. */
    final void open(Path file) throws IOException {
        long bytes = Files.size(file);
        long slots = (bytes / Long.BYTES - 1) / slotLongs;
        if (Long.bitCount(slots) != 1 || bytes != (slots * slotLongs + 1) * Long.BYTES) {
            throw new IOException(file + " does not have the size of an index");
        }
        memory = TableMemory.of(file);
        directory = file.getParent();
        capacity = slots;
        size = longs().getAtIndex(JAVA_LONG, capacity * slotLongs);
    }

    /** Returns the number of used slots. */
    public final long size() {
        return size;
    }

    final MemorySegment longs() {
        return memory.longs();
    }

    /** Returns the slot at which the search for a hash begins. With its leading bits, growing writes the new memory from its start to its end. */
    final long firstSlot(long hash) {
        return hash >>> Long.numberOfLeadingZeros(capacity - 1);
    }

    final long nextSlot(long slot) {
        return (slot + 1) & (capacity - 1);
    }

    final boolean isUsed(long slot) {
        return longs().getAtIndex(JAVA_LONG, slot * slotLongs + usedAt) != 0;
    }

    /** Makes room for this many used slots at once, which is faster than growing in steps. */
    public final void reserve(long count) {
        long needed = capacity;
        while (count > needed - needed / 4) {
            needed *= 2;
        }
        if (needed > capacity) {
            growTo(needed);
        }
    }

    /** The first number of each slot has its hash. */
    private void growTo(long slots) {
        TableMemory old = memory;
        long oldLongs = capacity * slotLongs;
        memory = allocate(slots);
        capacity = slots;
        for (long at = 0; at < oldLongs; at += slotLongs) {
            if (old.longs().getAtIndex(JAVA_LONG, at + usedAt) != 0) {
                long slot = firstSlot(old.longs().getAtIndex(JAVA_LONG, at));
                while (isUsed(slot)) {
                    slot = nextSlot(slot);
                }
                for (int i = 0; i < slotLongs; i++) {
                    longs().setAtIndex(
                                    JAVA_LONG, slot * slotLongs + i, old.longs().getAtIndex(JAVA_LONG, at + i));
                }
            }
        }
        old.release();
    }

    private TableMemory allocate(long slots) {
        return TableMemory.allocate(slots * slotLongs + 1, directory);
    }

    /** Gives the table a durable file in its directory, and closes it. */
    final void saveAs(Path file) throws IOException {
        try {
            memory.longs().setAtIndex(JAVA_LONG, capacity * slotLongs, size);
            memory.saveAs(file);
        } finally {
            close();
        }
    }

    /** Releases the memory, which the garbage collector would do only later. The table is empty afterwards, and may be used again. */
    @Override
    public final void close() {
        memory.release();
        capacity = FIRST_CAPACITY;
        size = 0;
        memory = allocate(capacity);
    }
}
