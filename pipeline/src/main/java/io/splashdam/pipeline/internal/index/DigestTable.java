package io.splashdam.pipeline.internal.index;

import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Maps digests to a fixed number of numbers, its columns. A small table is on the heap, and a large one is in a mapped temporary file,
 * which has no name and so does not outlive a killed process. A table of an {@link IndexDirectory} has its file there instead. Used by
 * one thread at a time.
 *
 * <p>It is a hash table with linear probing. A <em>slot</em> is valid until the next call of {@link #add}.
 *
 * <pre>
 *   slot: | digest, high | digest, low, never 0 | column 0 | column 1 | … |
 *   file: | slot | slot | … | number of digests |        in the byte order of the machine
 * </pre>
 */
public final class DigestTable implements AutoCloseable {
    /** The result of {@link #find} for an unknown digest. */
    public static final long MISSING = -1;

    private static final long FIRST_CAPACITY = 64;
    private static final int DIGEST_LONGS = 2;

    private final int slotLongs;
    private final @Nullable Path directory;
    private long capacity = FIRST_CAPACITY;
    private long size;
    private TableMemory memory;

    public DigestTable(int columns) {
        this(columns, null);
    }

    /** @param directory an existing directory for the file of a large table; null for a temporary file */
    DigestTable(int columns, @Nullable Path directory) {
        this.slotLongs = DIGEST_LONGS + columns;
        this.directory = directory;
        this.memory = allocate(capacity);
    }

    /** Continues a table that has been {@linkplain #saveAs saved}. The file is changed, and is deleted when the table is closed. */
    static DigestTable open(Path file, int columns) throws IOException {
        var table = new DigestTable(columns, file.getParent());
        long bytes = Files.size(file);
        long capacity = bytes / Long.BYTES / table.slotLongs;
        if (Long.bitCount(capacity) != 1 || bytes != (capacity * table.slotLongs + 1) * Long.BYTES) {
            throw new IOException(file + " does not have the size of an index");
        }
        table.memory = TableMemory.of(file);
        table.capacity = capacity;
        table.size = table.memory.longs().getAtIndex(JAVA_LONG, capacity * table.slotLongs);
        return table;
    }

    /** Returns the slot of a digest, or {@link #MISSING}. */
    public long find(Digest digest) {
        long slot = probe(digest.high(), storedLow(digest));
        return isUsed(slot) ? slot : MISSING;
    }

    /** Returns the slot of a digest. An unknown digest gets a slot whose columns are 0. */
    public long add(Digest digest) {
        reserve(size + 1);
        long slot = probe(digest.high(), storedLow(digest));
        if (!isUsed(slot)) {
            memory.longs().setAtIndex(JAVA_LONG, slot * slotLongs, digest.high());
            memory.longs().setAtIndex(JAVA_LONG, slot * slotLongs + 1, storedLow(digest));
            size++;
        }
        return slot;
    }

    public long get(long slot, int column) {
        return memory.longs().getAtIndex(JAVA_LONG, slot * slotLongs + DIGEST_LONGS + column);
    }

    public void set(long slot, int column, long value) {
        memory.longs().setAtIndex(JAVA_LONG, slot * slotLongs + DIGEST_LONGS + column, value);
    }

    /** Adds a number to a column, and returns the sum. */
    public long increase(long slot, int column, long amount) {
        long sum = get(slot, column) + amount;
        set(slot, column, sum);
        return sum;
    }

    /** Returns the number of digests. */
    public long size() {
        return size;
    }

    private static long storedLow(Digest digest) {
        return digest.low() | 1;
    }

    private boolean isUsed(long slot) {
        return memory.longs().getAtIndex(JAVA_LONG, slot * slotLongs + 1) != 0;
    }

    /** Returns the slot that has a digest, or else the free slot where it belongs. */
    private long probe(long high, long low) {
        MemorySegment longs = memory.longs();
        // With the leading bits as the slot, growing writes the new memory from its start to its end.
        for (long slot = high >>> Long.numberOfLeadingZeros(capacity - 1); ; slot = (slot + 1) & (capacity - 1)) {
            long slotLow = longs.getAtIndex(JAVA_LONG, slot * slotLongs + 1);
            if (slotLow == 0 || (slotLow == low && longs.getAtIndex(JAVA_LONG, slot * slotLongs) == high)) {
                return slot;
            }
        }
    }

    /** Makes room for this many digests at once, which is faster than growing in steps. */
    public void reserve(long count) {
        long needed = capacity;
        while (count > needed - needed / 4) {
            needed *= 2;
        }
        if (needed > capacity) {
            growTo(needed);
        }
    }

    private void growTo(long slots) {
        TableMemory old = memory;
        long oldLongs = capacity * slotLongs;
        memory = allocate(slots);
        capacity = slots;
        long slotBytes = (long) slotLongs * Long.BYTES;
        for (long at = 0; at < oldLongs; at += slotLongs) {
            long low = old.longs().getAtIndex(JAVA_LONG, at + 1);
            if (low != 0) {
                long slot = probe(old.longs().getAtIndex(JAVA_LONG, at), low);
                MemorySegment.copy(old.longs(), at * Long.BYTES, memory.longs(), slot * slotBytes, slotBytes);
            }
        }
        old.release();
    }

    private TableMemory allocate(long slots) {
        return TableMemory.allocate(slots * slotLongs + 1, directory);
    }

    /** Gives the table a durable file in its directory, and closes it. */
    void saveAs(Path file) throws IOException {
        try {
            memory.longs().setAtIndex(JAVA_LONG, capacity * slotLongs, size);
            memory.saveAs(file);
        } finally {
            close();
        }
    }

    /** Releases the memory, which the garbage collector would do only later. The table is empty afterwards, and may be used again. */
    @Override
    public void close() {
        memory.release();
        capacity = FIRST_CAPACITY;
        size = 0;
        memory = allocate(capacity);
    }
}
