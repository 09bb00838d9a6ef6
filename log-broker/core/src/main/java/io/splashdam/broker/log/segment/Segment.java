package io.splashdam.broker.log.segment;

import io.splashdam.broker.log.disk.CorruptLogException;
import io.splashdam.broker.log.disk.Disk;
import io.splashdam.broker.log.disk.LogFiles;
import io.splashdam.broker.log.disk.OpenFiles;
import io.splashdam.broker.log.disk.PooledFile;
import io.splashdam.broker.record.BatchView;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Represents a segment of a log: one file with consecutive batches, and its indexes.
 *
 * <p>The append thread writes to the active segment; any thread may read. The indexes are kept in memory while the
 * segment is in use. Index files that do not match the log file are rebuilt from it.
 */
public final class Segment {
    /** The greatest timestamp of a segment whose records have no timestamps. */
    public static final long NO_TIMESTAMP = -1;

    private static final int INDEX_LAG_ENTRIES = 64;
    private static final int REBUILT_INTERVAL_BYTES = 4096;

    private final Disk disk;
    private final long baseOffset;
    private final String stem;
    private final PooledFile file;
    private final TransactionIndex transactions;
    private volatile int sizeBytes;
    private volatile int digest;

    // Owned by the append thread until the segment is rolled.
    private boolean hasFailedAppend;
    private int bytesSinceIndexEntry;
    // Also read by the cleaner.
    private volatile long firstTimestampMs = NO_TIMESTAMP;
    private long createdMs;
    private long jitterMs;

    private volatile boolean isRolled;
    private volatile @Nullable Indexes indexes;

    // Guarded by this: indexes are loaded, written and dropped rarely.
    private final IndexFiles indexFiles;
    private boolean isReplaced;

    private Segment(OpenFiles files, String directory, long baseOffset, int sizeBytes, boolean isNew) {
        this.disk = files.disk();
        this.baseOffset = baseOffset;
        this.stem = directory + '/' + LogFiles.name(baseOffset);
        this.transactions = isNew
                ? TransactionIndex.empty(disk, stem, baseOffset)
                : TransactionIndex.existing(disk, stem, baseOffset);
        this.file = new PooledFile(files, stem + LogFiles.LOG, this::dropIndexes);
        this.indexFiles = new IndexFiles(disk, stem, baseOffset);
        this.sizeBytes = sizeBytes;
    }

    /** Creates an empty segment, to which batches can be appended. */
    public static Segment empty(OpenFiles files, String directory, long baseOffset, long nowMs, long jitterMs) {
        Segment segment = new Segment(files, directory, baseOffset, 0, true);
        segment.indexes = new Indexes();
        segment.createdMs = nowMs;
        segment.jitterMs = jitterMs;
        return segment;
    }

    /** Creates a segment as it was written, whatever its file contains. Its indexes are loaded when they are needed. */
    public static Segment existing(
            OpenFiles files, String directory, SegmentList.Entry written, long nowMs, long jitterMs) {
        Segment segment = new Segment(files, directory, written.baseOffset(), written.sizeBytes(), false);
        segment.digest = written.digest();
        segment.isRolled = true;
        segment.createdMs = nowMs;
        segment.jitterMs = jitterMs;
        return segment;
    }

    /**
     * Creates a segment for the output of the cleaner. It later replaces the segments that are being cleaned and takes
     * the name of the first. Until then no reader sees it.
     *
     * @param createdMs the creation time of the last segment that is being cleaned
     */
    public static Segment cleaned(OpenFiles files, String directory, long baseOffset, long createdMs) {
        Segment segment = empty(files, directory, baseOffset, createdMs, 0);
        segment.isRolled = true;
        return segment;
    }

    /** Returns the base offset, which is also the name of the segment's files. */
    public long baseOffset() {
        return baseOffset;
    }

    /** Returns the size of the segment's batches. */
    public int sizeBytes() {
        return sizeBytes;
    }

    /** Returns the {@linkplain Digests digest} of the segment's batches. */
    public int digest() {
        return digest;
    }

    /** Returns the file that contains the batches. */
    public PooledFile file() {
        return file;
    }

    /** Returns the index of the transactions whose abort markers are in this segment. */
    public TransactionIndex transactions() {
        return transactions;
    }

    /** Returns the path of the segment's files without the extension. */
    public String stem() {
        return stem;
    }

    /** Returns whether a path is that of the log file or the transaction index. */
    public boolean hasFile(String path) {
        return path.equals(file.path()) || path.equals(stem + LogFiles.TXN_INDEX);
    }

    /** Sets whether the segment is rolled. Used by recovery, which determines the active segment last. */
    public void setRolled(boolean rolled) {
        isRolled = rolled;
    }

    /** Returns the time at which the segment was created or opened. */
    public long createdMs() {
        return createdMs;
    }

    // ---------------------------------------------------------------- append thread

    /** Appends batches. If this fails, truncates the file to its previous size. */
    public void append(ByteBuffer[] batches, int count, int bytes) throws IOException {
        // The indexes must be loaded first, because loading them reads the whole file.
        indexes();
        removeFailedAppend();
        try {
            file.write(sizeBytes, batches, count);
        } catch (IOException e) {
            undoFailedAppend(e);
            throw e;
        }
        sizeBytes += bytes;
    }

    private void undoFailedAppend(IOException cause) {
        hasFailedAppend = true;
        try {
            removeFailedAppend();
        } catch (IOException e) {
            // Appends keep failing until the truncation succeeds.
            cause.addSuppressed(e);
        }
    }

    /** Removes the remains of a failed append. After a restart a file with a partial batch could not be read. */
    private void removeFailedAppend() throws IOException {
        if (hasFailedAppend) {
            file.truncate(sizeBytes);
            hasFailedAppend = false;
        }
    }

    /** Updates the indexes for an appended batch whose first byte is at {@code position}. */
    public void index(BatchView batch, int position, int intervalBytes) throws IOException {
        Indexes known = indexes();
        if (position == 0) {
            firstTimestampMs = batch.maxTimestamp();
        }
        if (bytesSinceIndexEntry > known.limitInterval(intervalBytes)) {
            known.addEntry(baseOffset, batch, position, digest);
            bytesSinceIndexEntry = 0;
        }
        known.addTimestamp(batch);
        digest = Digests.add(digest, batch);
        bytesSinceIndexEntry += batch.sizeBytes();
    }

    /** Updates the size and the indexes after the cleaner has appended a batch to the file. */
    public void indexCleaned(BatchView batch, int intervalBytes) throws IOException {
        index(batch, sizeBytes, intervalBytes);
        sizeBytes += batch.sizeBytes();
    }

    /** Completes the time index after the cleaner has written the last batch. */
    public void finishCleaned() throws IOException {
        indexes().addTimeEntry(baseOffset);
    }

    /**
     * Returns whether the segment must be rolled before {@code bytes} with records up to {@code lastOffset} are
     * appended.
     */
    public boolean isFullFor(int bytes, long lastOffset, SegmentLimits limits) {
        return sizeBytes > 0
                && ((long) sizeBytes + bytes > limits.segmentBytes() || lastOffset - baseOffset > Integer.MAX_VALUE);
    }

    /** Returns whether the age or the indexes of the segment call for a roll before records with this timestamp. */
    public boolean isDueFor(long timestampMs, long nowMs, SegmentLimits limits) throws IOException {
        if (sizeBytes == 0) {
            return false;
        }
        Indexes known = indexes();
        return isOld(timestampMs, nowMs, limits)
                || (long) known.offsets.count() * OffsetIndex.ENTRY_BYTES + OffsetIndex.ENTRY_BYTES
                        > limits.segmentIndexBytes()
                || (long) known.times.count() * TimeIndex.ENTRY_BYTES + TimeIndex.ENTRY_BYTES
                        > limits.segmentIndexBytes();
    }

    /**
     * Returns whether the segment has reached {@code segment.ms}. The age is based on record timestamps, if there are
     * any. Old records that are written today then fill segments as they did originally (KIP-33).
     */
    private boolean isOld(long timestampMs, long nowMs, SegmentLimits limits) throws IOException {
        long first = firstTimestampMs();
        long ageMs = first >= 0 ? timestampMs - first : nowMs - createdMs;
        return ageMs > limits.segmentMs() - Math.min(jitterMs, limits.segmentMs());
    }

    /** Returns the timestamp of the first batch, or {@link #NO_TIMESTAMP} if it has none. */
    public long firstTimestampMs() throws IOException {
        if (firstTimestampMs == NO_TIMESTAMP && sizeBytes > 0) {
            BatchScanner scanner = new BatchScanner(file.pin(), BatchView.HEADER_BYTES);
            try {
                firstTimestampMs =
                        scanner.open(0, sizeBytes).next() ? scanner.batch().maxTimestamp() : NO_TIMESTAMP;
            } finally {
                file.unpin();
            }
        }
        return firstTimestampMs;
    }

    /** Makes the segment read-only. */
    public void roll() throws IOException {
        removeFailedAppend();
        indexes().addTimeEntry(baseOffset);
        isRolled = true;
    }

    /** Removes the batches after {@code end}. The segment accepts appends afterwards. */
    public synchronized void truncate(LogEnd end) throws IOException {
        file.truncate(end.position());
        indexFiles.delete();
        sizeBytes = end.position();
        digest = end.digest();
        bytesSinceIndexEntry = 0;
        hasFailedAppend = false;
        isRolled = false;
        indexes = null;
        indexFiles.resetCounts();
        firstTimestampMs = NO_TIMESTAMP;
    }

    // ---------------------------------------------------------------- any thread

    /** Returns the largest timestamp in the segment. Loads the indexes if necessary. */
    public long maxTimestampMs() throws IOException {
        Indexes known = indexes();
        if (known.isTailDamaged) {
            int last = known.offsets.count() - 1;
            throw new CorruptLogException(
                    file.path(),
                    last < 0 ? 0 : known.offsets.position(last),
                    baseOffset,
                    "a later batch is missing or has a damaged header");
        }
        return known.maxTimestampMs;
    }

    Indexes indexes() throws IOException {
        Indexes known = indexes;
        return known == null ? load() : known;
    }

    private synchronized Indexes load() throws IOException {
        Indexes known = indexes;
        if (known == null) {
            known = sizeBytes == 0 ? new Indexes() : readAndComplete();
            if (isRolled) {
                known.addTimeEntry(baseOffset);
            }
            indexes = known;
        }
        return known;
    }

    /** No entries are derived from damaged headers. The batches up to the last stored entry can still be read then. */
    private Indexes readAndComplete() throws IOException {
        Indexes loaded = readIndexFiles();
        boolean hasStoredEntries = loaded.offsets.count() > 0;
        if (scanInto(loaded)) {
            return loaded;
        }
        // After a power failure, the files may describe batches that were truncated.
        loaded = new Indexes();
        indexFiles.resetCounts();
        if (!hasStoredEntries || !scanInto(loaded)) {
            loaded = readIndexFiles();
            loaded.isTailDamaged = true;
        }
        return loaded;
    }

    private Indexes readIndexFiles() throws IOException {
        return isReplaced ? new Indexes() : indexFiles.read(sizeBytes);
    }

    /** Adds the batches from the last entry on. Returns whether they lead to the digest of the segment. */
    private boolean scanInto(Indexes loaded) throws IOException {
        int last = loaded.offsets.count() - 1;
        int found = last < 0 ? Digests.NONE : loaded.offsets.digest(last);
        BatchScanner scanner = new BatchScanner(file.pin());
        try {
            scanner.open(last < 0 ? 0 : loaded.offsets.position(last), sizeBytes);
            bytesSinceIndexEntry = 0;
            while (scanner.next()) {
                BatchView batch = scanner.batch();
                if (bytesSinceIndexEntry > REBUILT_INTERVAL_BYTES) {
                    loaded.addEntry(baseOffset, batch, (int) scanner.position(), found);
                    bytesSinceIndexEntry = 0;
                }
                loaded.addTimestamp(batch);
                found = Digests.add(found, batch);
                bytesSinceIndexEntry += batch.sizeBytes();
            }
            return scanner.position() == sizeBytes && found == digest;
        } finally {
            file.unpin();
        }
    }

    /**
     * Writes new index entries to the index files. For a rolled segment all of them are written and forced. For the
     * active segment they are written only when many have accumulated, unless {@code all} is set.
     */
    public synchronized void writeIndexes(boolean all) throws IOException {
        Indexes known = indexes;
        if (known == null || sizeBytes == 0 || isReplaced) {
            return;
        }
        int offsetEntries = known.offsets.count();
        int timeEntries = known.times.count();
        boolean isForced = isRolled;
        boolean isMissing = offsetEntries > indexFiles.offsetEntries() || timeEntries > indexFiles.timeEntries();
        if (!isMissing || !all && !isRolled && offsetEntries - indexFiles.offsetEntries() < INDEX_LAG_ENTRIES) {
            return;
        }
        indexFiles.append(known, offsetEntries, timeEntries, isForced);
    }

    private synchronized void dropIndexes() {
        Indexes known = indexes;
        if (known != null && isRolled && (isReplaced || known.offsets.count() == indexFiles.offsetEntries())) {
            indexes = null;
        }
        if (isRolled) {
            transactions.drop();
        }
    }

    /** Removes the entries for {@code fromPosition} and above from the index files. */
    public void trimIndexFiles(int fromPosition) throws IOException {
        indexFiles.trim(fromPosition);
    }

    /** Deletes the files. Threads that are reading the segment can continue, because they keep the log file open. */
    public synchronized void deleteFiles() throws IOException {
        file.delete();
        if (isReplaced) {
            // The other files now belong to the cleaned segment.
            return;
        }
        indexFiles.delete();
        disk.delete(stem + LogFiles.TXN_INDEX);
        disk.delete(stem + LogFiles.SNAPSHOT);
    }

    /** Renames the log file to mark it as deleted. The files are removed later. */
    public void renameToDeleted() throws IOException {
        file.rename(stem + LogFiles.LOG + LogFiles.DELETED);
    }

    /**
     * Renames the log file, because a cleaned segment takes its name. Threads that are reading the segment find the
     * file under the new name.
     *
     * @param number a number that no other replaced segment of this process has
     */
    public void replace(long number) throws IOException {
        synchronized (this) {
            isReplaced = true;
        }
        file.rename(stem + LogFiles.LOG + '.' + number + LogFiles.DELETED);
        indexFiles.delete();
    }

    /**
     * Renames the segment to one of the {@link AsideFiles}, and deletes its indexes. The caller must force the
     * directory.
     */
    public void setAside(long endOffset) throws IOException {
        synchronized (this) {
            isReplaced = true;
        }
        indexFiles.delete();
        disk.delete(stem + LogFiles.TXN_INDEX);
        file.rename(AsideFiles.newPath(disk, stem, endOffset));
        file.closeWhenUnused();
    }

    @Override
    public String toString() {
        return file.path();
    }
}
