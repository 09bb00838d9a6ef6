package io.splashdam.broker.coordinator;

import io.splashdam.broker.log.disk.Disk;
import io.splashdam.broker.log.disk.DiskFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Holds byte arrays outside of the heap. The file has no name and is never forced, so its content must be derived from a
 * log. All shards of a coordinator share one, so the space of an unloaded shard remains for its next load. Owned by the
 * coordinator's thread.
 *
 * <pre>
 *  entry   length int32 | CRC-32C int32 | content | unused bytes up to the end of a block
 * </pre>
 */
public final class SwapFile {
    private static final int BLOCK_BYTES = 128;
    private static final int HEADER_BYTES = 2 * Integer.BYTES;

    /** Most entries need only one read of this size. */
    private static final int FIRST_READ_BYTES = 1_024;

    /** The free space is checked once for this many new blocks. */
    private static final int GROWTH_BLOCKS = 8_192;

    /** Windows keeps the name of a deleted file until the file is closed. */
    private static final AtomicLong NAMES = new AtomicLong();

    private final Disk disk;
    private final long keptBytes;
    private final BitSet usedBlocks = new BitSet();
    private final BitSet firstBlocks = new BitSet();
    private @Nullable DiskFile file;
    private int allowedBlocks;
    private int nextBlock;
    private int freedBlocks;

    /**
     * Prepares a file, which the first entry creates.
     *
     * @param keptBytes the free space that the file must leave on the disk
     */
    public SwapFile(Disk disk, long keptBytes) {
        this.disk = disk;
        this.keptBytes = keptBytes;
    }

    /** Returns the number of blocks for content of this size. */
    public static int blocksOf(int contentBytes) {
        return (HEADER_BYTES + contentBytes + BLOCK_BYTES - 1) / BLOCK_BYTES;
    }

    /** Returns true if the disk itself is on the heap, so that nothing is gained by writing to it. */
    public boolean isOnHeap() {
        return !disk.isDurable();
    }

    /**
     * Writes an entry, and returns its first block. Fails only if the file can neither grow nor has a gap for it.
     *
     * @param isUrgent true if the file may use half of the space that it must otherwise leave
     */
    public int put(byte[] content, boolean isUrgent) throws IOException {
        try {
            return write(content, keptBytes);
        } catch (IOException e) {
            nextBlock = 0;
            return write(content, isUrgent ? keptBytes / 2 : keptBytes);
        }
    }

    private int write(byte[] content, long leftBytes) throws IOException {
        int blocks = blocksOf(content.length);
        int block = findGap(blocks);
        if (block + blocks > allowedBlocks) {
            if (!hasSpace(blocks, leftBytes)) {
                throw new IOException("No space left in the data directory");
            }
            allowedBlocks = block + blocks + GROWTH_BLOCKS;
        }
        if (file == null) {
            String name = "swap-" + NAMES.getAndIncrement();
            file = disk.open(name);
            disk.delete(name);
        }
        ByteBuffer entry = ByteBuffer.allocate(blocks * BLOCK_BYTES);
        entry.putInt(content.length).putInt(crcOf(content)).put(content);
        file.write((long) block * BLOCK_BYTES, entry.clear());
        usedBlocks.set(block, block + blocks);
        firstBlocks.set(block);
        nextBlock = block + blocks;
        return block;
    }

    private boolean hasSpace(int blocks, long leftBytes) {
        return disk.usableBytes() - leftBytes >= ((long) blocks + GROWTH_BLOCKS) * BLOCK_BYTES;
    }

    /** Searches from the last entry on. It starts again at the beginning only when a quarter of the file was freed. */
    private int findGap(int blocks) {
        if (freedBlocks > usedBlocks.length() / 4) {
            freedBlocks = 0;
            nextBlock = 0;
        }
        int gap = usedBlocks.nextClearBit(nextBlock);
        for (int end = usedBlocks.nextSetBit(gap); end >= 0 && end - gap < blocks; end = usedBlocks.nextSetBit(gap)) {
            gap = usedBlocks.nextClearBit(end);
        }
        return gap;
    }

    /**
     * Reads the entry that begins at a block.
     *
     * @throws UncheckedIOException if the entry is damaged or cannot be read
     */
    public byte[] get(int block) {
        try {
            ByteBuffer entry = read(block, FIRST_READ_BYTES);
            int length = entry.getInt(0);
            if (length >= 0 && length < (usedBlocks.length() - (long) block) * BLOCK_BYTES) {
                entry = HEADER_BYTES + length > FIRST_READ_BYTES ? read(block, HEADER_BYTES + length) : entry;
                byte[] content = Arrays.copyOfRange(entry.array(), HEADER_BYTES, HEADER_BYTES + length);
                if (length > 0 && crcOf(content) == entry.getInt(Integer.BYTES)) {
                    return content;
                }
            }
            throw new IOException("Expected an entry in block " + block + " of the swap file, but it is damaged");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private ByteBuffer read(int block, int bytes) throws IOException {
        ByteBuffer into = ByteBuffer.allocate(bytes);
        Objects.requireNonNull(file).readFully((long) block * BLOCK_BYTES, into);
        return into;
    }

    private static int crcOf(byte[] content) {
        CRC32C crc = new CRC32C();
        crc.update(content);
        return (int) crc.getValue();
    }

    /** Allows the blocks of an entry to be reused. An empty file is dropped, unless it could not get its space back. */
    public void free(int block) {
        int end = block + 1;
        while (usedBlocks.get(end) && !firstBlocks.get(end)) {
            end++;
        }
        usedBlocks.clear(block, end);
        firstBlocks.clear(block);
        freedBlocks += end - block;
        if (usedBlocks.isEmpty() && hasSpace(allowedBlocks, keptBytes)) {
            clear();
        }
    }

    /** Drops all entries, and returns their space to the file system. */
    public void clear() {
        DiskFile dropped = file;
        file = null;
        usedBlocks.clear();
        firstBlocks.clear();
        allowedBlocks = 0;
        nextBlock = 0;
        try {
            if (dropped != null) {
                dropped.close();
            }
        } catch (IOException ignored) {
            // Nobody needs the content any more.
        }
    }
}
