package io.splashdam.pipeline.internal.reread;

import io.splashdam.pipeline.connector.SourceRecord;
import io.splashdam.pipeline.internal.index.Digest;
import io.splashdam.pipeline.internal.index.DigestTable;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;
import java.util.zip.Checksum;
import org.jspecify.annotations.Nullable;

/** Holds a multiset of records by their hashes, outside the heap if it is large. Used by one thread. */
public final class RecordBag implements AutoCloseable {

    private static final int ADDED = 0;
    private static final int TAKEN = 1;

    private final DigestTable counts = new DigestTable(2);
    private long size;
    private long taken;

    static long hash(SourceRecord record) {
        return hash(record.key(), record.value());
    }

    /** Returns a hash of a key and a value. */
    public static long hash(byte @Nullable [] key, byte @Nullable [] value) {
        return (checksum(new CRC32C(), key, value) << Integer.SIZE) | checksum(new CRC32(), key, value);
    }

    private static long checksum(Checksum checksum, byte @Nullable [] key, byte @Nullable [] value) {
        update(checksum, key);
        update(checksum, value);
        return checksum.getValue();
    }

    private static void update(Checksum checksum, byte @Nullable [] bytes) {
        checksum.update(bytes == null ? -1 : bytes.length);
        if (bytes != null) {
            checksum.update(bytes);
        }
    }

    /** Makes room for this many hashes at once, which is faster than growing in steps. */
    public void reserve(long count) {
        counts.reserve(count);
    }

    /** Adds a hash, and returns how often it has been added before. */
    public long add(long hash) {
        size++;
        return counts.increase(counts.add(Digest.of(hash, 0)), ADDED, 1) - 1;
    }

    /** Returns true if a hash has been added, even if it has been taken since. */
    boolean contains(long hash) {
        return counts.find(Digest.of(hash, 0)) != DigestTable.MISSING;
    }

    /** Removes one occurrence of a hash. Returns how often it has been taken before, or -1 if none is left. */
    public long take(long hash) {
        long slot = counts.find(Digest.of(hash, 0));
        if (slot == DigestTable.MISSING || counts.get(slot, TAKEN) == counts.get(slot, ADDED)) {
            return -1;
        }
        taken++;
        return counts.increase(slot, TAKEN, 1) - 1;
    }

    /** Returns the number of hashes that have been added. */
    public long size() {
        return size;
    }

    /** Returns the number of hashes that have not been taken. */
    public long left() {
        return size - taken;
    }

    @Override
    public void close() {
        counts.close();
    }
}
