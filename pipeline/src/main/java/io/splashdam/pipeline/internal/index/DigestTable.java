package io.splashdam.pipeline.internal.index;

import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.Nullable;

/**
 * Maps digests to a fixed number of numbers, its columns. A small table is on the heap, and a large one is in a mapped temporary file,
 * which has no name and so does not outlive a killed process. Used by one thread at a time.
 *
 * <p>It is a hash table with linear probing. A <em>slot</em> is valid until the next call of {@link #add}.
 *
 * <pre>
 *   slot: | digest, high | digest, low, never 0 | column 0 | column 1 | … |
 * </pre>
 */
public final class DigestTable implements AutoCloseable {
    /** The result of {@link #find} for an unknown digest. */
    public static final long MISSING = -1;

    private static final long MAX_HEAP_BYTES = 4 << 20;
    private static final long FIRST_CAPACITY = 64;
    private static final int DIGEST_LONGS = 2;
    private static final int ZEROS_BYTES = 1 << 20;

    private final int slotLongs;
    private long capacity = FIRST_CAPACITY;
    private long size;
    private Memory memory;

    /** @param arena null on the heap */
    private record Memory(MemorySegment longs, @Nullable Arena arena) {
        void release() {
            if (arena != null) {
                arena.close();
            }
        }
    }

    public DigestTable(int columns) {
        slotLongs = DIGEST_LONGS + columns;
        memory = allocate(capacity * slotLongs);
    }

    /** Returns the slot of a digest, or {@link #MISSING}. */
    public long find(Digest digest) {
        long slot = probe(digest.high(), storedLow(digest));
        return isUsed(slot) ? slot : MISSING;
    }

    /** Returns the slot of a digest. An unknown digest gets a slot whose columns are 0. */
    public long add(Digest digest) {
        if (size >= capacity - capacity / 4) {
            grow();
        }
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

    private void grow() {
        Memory old = memory;
        long oldLongs = capacity * slotLongs;
        memory = allocate(2 * oldLongs);
        capacity *= 2;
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

    private static Memory allocate(long longs) {
        long bytes = longs * Long.BYTES;
        if (bytes <= MAX_HEAP_BYTES) {
            return new Memory(MemorySegment.ofArray(new long[(int) longs]), null);
        }
        try (FileChannel file = FileChannel.open(
                Files.createTempFile("splashdam-index", null),
                StandardOpenOption.READ,
                StandardOpenOption.WRITE,
                StandardOpenOption.DELETE_ON_CLOSE)) {
            // A full disk is an exception here. In a sparse file, it would be a signal at some later access.
            ByteBuffer zeros = ByteBuffer.allocate(ZEROS_BYTES);
            while (file.position() < bytes) {
                file.write(zeros.clear().limit((int) Math.min(ZEROS_BYTES, bytes - file.position())));
            }
            Arena arena = Arena.ofShared();
            return new Memory(file.map(FileChannel.MapMode.READ_WRITE, 0, bytes, arena), arena);
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "an index of " + (bytes >> 20) + " MiB cannot be written to " + System.getProperty("java.io.tmpdir")
                            + ": " + e.getMessage() + ". Make room there, or set -Djava.io.tmpdir",
                    e);
        }
    }

    /** Releases the memory. The table is empty afterwards, and may be used again. */
    @Override
    public void close() {
        memory.release();
        capacity = FIRST_CAPACITY;
        size = 0;
        memory = allocate(capacity * slotLongs);
    }
}
