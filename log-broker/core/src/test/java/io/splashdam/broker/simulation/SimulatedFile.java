package io.splashdam.broker.simulation;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Holds the content of a file in the page cache and on the disk. Sectors reach the disk when they are forced, or at
 * random during a crash.
 */
final class SimulatedFile {
    static final int SECTOR_BYTES = 512;
    private static final int RECENT_WRITES = 4;

    private byte[] seen = new byte[SECTOR_BYTES];
    private int seenSize;
    private byte[] durable = new byte[0];
    private int durableSize;
    private final BitSet dirty = new BitSet();
    private boolean isSizeDirty;
    private final List<Write> recentWrites = new ArrayList<>();

    /** Holds what a write has replaced. No later write or truncation has changed its bytes. */
    record Write(int position, byte[] before) {
        int end() {
            return position + before.length;
        }
    }

    void write(int position, ByteBuffer bytes) {
        int end = position + bytes.remaining();
        if (end > seen.length) {
            seen = Arrays.copyOf(seen, Math.max(end, seen.length * 2));
        }
        if (end > position) {
            dirty.set(position / SECTOR_BYTES, (end - 1) / SECTOR_BYTES + 1);
            recentWrites.removeIf(each -> each.position() < end && position < each.end());
            recentWrites.add(new Write(position, Arrays.copyOfRange(seen, position, end)));
            if (recentWrites.size() > RECENT_WRITES) {
                recentWrites.remove(0);
            }
        }
        bytes.get(seen, position, end - position);
        if (end > seenSize) {
            seenSize = end;
            isSizeDirty = true;
        }
    }

    boolean holds(int position, ByteBuffer bytes) {
        return position + bytes.remaining() <= seenSize
                && bytes.equals(ByteBuffer.wrap(seen, position, bytes.remaining()));
    }

    int read(long position, ByteBuffer into) {
        if (position >= seenSize) {
            return -1;
        }
        int count = (int) Math.min(into.remaining(), seenSize - position);
        into.put(seen, (int) position, count);
        return count;
    }

    int size() {
        return seenSize;
    }

    void truncate(int size) {
        if (size < seenSize) {
            Arrays.fill(seen, size, seenSize, (byte) 0);
            dirty.set(size / SECTOR_BYTES, (seenSize - 1) / SECTOR_BYTES + 1);
            seenSize = size;
            isSizeDirty = true;
            recentWrites.removeIf(each -> each.end() > size);
        }
    }

    List<Write> recentWrites() {
        return recentWrites.stream().filter(each -> each.end() <= seenSize).toList();
    }

    ByteBuffer content() {
        return ByteBuffer.wrap(Arrays.copyOf(seen, seenSize));
    }

    /** Changes existing bytes in the page cache and on the disk. */
    void damage(int position, byte[] bytes) {
        for (int i = 0; i < bytes.length && position + i < seenSize; i++) {
            seen[position + i] = bytes[i];
            if (position + i < durableSize) {
                durable[position + i] = bytes[i];
            }
        }
    }

    /** Removes the end of the file from the page cache and the disk. */
    void cut(int size) {
        truncate(size);
        durableSize = Math.min(durableSize, size);
        durable = Arrays.copyOf(durable, durableSize);
    }

    void force() {
        if (isSizeDirty || dirty.length() * SECTOR_BYTES > durableSize) {
            durable = Arrays.copyOf(durable, seenSize);
            durableSize = seenSize;
        }
        for (int sector = dirty.nextSetBit(0); sector >= 0; sector = dirty.nextSetBit(sector + 1)) {
            writeBack(sector, durable, durableSize);
        }
        dirty.clear();
        isSizeDirty = false;
    }

    private void writeBack(int sector, byte[] into, int size) {
        int from = sector * SECTOR_BYTES;
        int to = Math.min(Math.min(from + SECTOR_BYTES, size), seenSize);
        if (to > from) {
            System.arraycopy(seen, from, into, from, to - from);
        }
    }

    /** Simulates a failed force. Only some sectors reach the disk, but all remain readable and are marked as clean. */
    void failForce(RandomGenerator random) {
        writeBackSome(random);
        // The size is file system metadata, which is not lost.
        dirty.clear();
    }

    /** Simulates a power loss, which keeps a random part of the unforced data. */
    void crash(RandomGenerator random) {
        writeBackSome(random);
        seen = Arrays.copyOf(durable, Math.max(durableSize, SECTOR_BYTES));
        seenSize = durableSize;
        dirty.clear();
        isSizeDirty = false;
    }

    private void writeBackSome(RandomGenerator random) {
        int size = isSizeDirty ? someSize(random) : durableSize;
        byte[] after = Arrays.copyOf(durable, size);
        int keepPercent = random.nextInt(4) * 33;
        for (int sector = dirty.nextSetBit(0); sector >= 0; sector = dirty.nextSetBit(sector + 1)) {
            if (random.nextInt(100) < keepPercent) {
                writeBack(sector, after, size);
            }
        }
        durable = after;
        durableSize = size;
    }

    private int someSize(RandomGenerator random) {
        int least = Math.min(durableSize, seenSize);
        int most = Math.max(durableSize, seenSize);
        return switch (random.nextInt(3)) {
            case 0 -> durableSize;
            case 1 -> seenSize;
            default -> least + random.nextInt(most - least + 1);
        };
    }
}
