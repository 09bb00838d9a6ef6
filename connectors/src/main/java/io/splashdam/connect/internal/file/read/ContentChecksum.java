package io.splashdam.connect.internal.file.read;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;
import java.util.zip.ZipException;
import org.jspecify.annotations.Nullable;

/**
 * Calculates a checksum of all bytes from the beginning of a file. It consists of two CRCs with different polynomials,
 * because processors have instructions for both, and 32 bits would be too few to identify files. Owned by one thread.
 */
public final class ContentChecksum {
    private static final int BUFFER_BYTES = 64 << 10;

    private final CRC32 first = new CRC32();
    private final CRC32C second = new CRC32C();
    private long length;

    public void update(byte[] bytes, int from, int count) {
        first.update(bytes, from, count);
        second.update(bytes, from, count);
        length += count;
    }

    /** Adds the content of a file up to a position. Returns false if the file ends or is damaged before it. */
    public boolean advanceTo(TextFile file, long position) throws IOException {
        advanceThrough(file, new TreeSet<>(Set.of(Math.max(length, position))), () -> {});
        return length >= position;
    }

    /** Adds the content of a file, and runs an action at each of some positions, until the file ends or is damaged. */
    public void advanceThrough(TextFile file, SortedSet<Long> positions, Runnable action) throws IOException {
        long end = positions.isEmpty() ? length : positions.getLast();
        ByteBuffer unread =
                ByteBuffer.allocate((int) Math.min(BUFFER_BYTES, end - length)).limit(0);
        try {
            for (long position : positions) {
                while (length < position) {
                    if (!unread.hasRemaining() && !fill(unread, file, end)) {
                        return;
                    }
                    int count = (int) Math.min(unread.remaining(), position - length);
                    update(unread.array(), unread.position(), count);
                    unread.position(unread.position() + count);
                }
                action.run();
            }
        } catch (ZipException e) {
            // The damage is reported when the records are read.
        }
    }

    private boolean fill(ByteBuffer buffer, TextFile file, long end) throws IOException {
        int read = file.read(buffer.clear().limit((int) Math.min(buffer.capacity(), end - length)), length);
        buffer.position(0).limit(read);
        return read > 0;
    }

    /** Returns the number of bytes that the checksum covers. */
    public long length() {
        return length;
    }

    public long value() {
        return first.getValue() << Integer.SIZE | second.getValue();
    }

    /** Returns the hash of a key or a value. It is 0 for null. */
    public static long hash(byte @Nullable [] bytes) {
        if (bytes == null) {
            return 0;
        }
        ContentChecksum checksum = new ContentChecksum();
        checksum.update(bytes, 0, bytes.length);
        // CRCs are linear, so they are mixed before they are added up or choose a slot.
        long mixed = (checksum.value() + bytes.length + 1) * 0x9E3779B97F4A7C15L;
        return mixed ^ (mixed >>> Integer.SIZE);
    }
}
