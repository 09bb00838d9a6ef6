package io.splashdam.broker.log.segment;

import io.splashdam.broker.log.disk.CorruptLogException;
import io.splashdam.broker.log.disk.Disk;
import io.splashdam.broker.log.disk.LogFiles;
import java.io.IOException;
import java.lang.ref.SoftReference;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Represents the transaction index of a segment: the transactions whose abort markers are in the segment. It has the
 * format of Kafka's {@code .txnindex} files. An entry consists of:
 *
 * <pre>
 *   version 0 (2)   producer id (8)   first offset (8)   last offset (8)   last stable offset (8)
 * </pre>
 *
 * <p>This index cannot be rebuilt from its segment alone, because a transaction may begin in an earlier one. It is
 * therefore forced before each checkpoint. Recovery keeps the entries below the checkpoint and finds the later ones in
 * the log. The {@link SegmentList} has the digest of the entries; recovery rebuilds a damaged index from the whole log.
 *
 * <p>Thread-safe; only the append thread adds entries. A segment without aborted transactions has no index file.
 */
public final class TransactionIndex {
    static final int ENTRY_BYTES = 34;
    private static final short VERSION = 0;

    /** A segment is rolled when it has this many entries, because an index is read as a whole. */
    private static final int MAX_ENTRIES = 10_000;

    private static final int MAX_PINNED_ENTRIES = 32;

    private final Disk disk;
    private final String path;
    private final long baseOffset;

    // Guarded by this: entries are added, written and collected rarely.
    private @Nullable List<AbortedTransaction> entries;
    /** Holds the entries instead of {@link #entries} while they are many and equal to the file. */
    private @Nullable SoftReference<List<AbortedTransaction>> unpinned;

    private int entriesInFile;
    private boolean isFileLonger;
    private boolean isKept;
    private int digestOfFile;

    private TransactionIndex(Disk disk, String stem, long baseOffset, @Nullable List<AbortedTransaction> entries) {
        this.disk = disk;
        this.path = stem + LogFiles.TXN_INDEX;
        this.baseOffset = baseOffset;
        this.entries = entries;
    }

    /** Creates the index of a new segment. */
    static TransactionIndex empty(Disk disk, String stem, long baseOffset) {
        return new TransactionIndex(disk, stem, baseOffset, new ArrayList<>());
    }

    /** Creates the index of an existing segment. The file is read when the index is needed. */
    static TransactionIndex existing(Disk disk, String stem, long baseOffset) {
        return new TransactionIndex(disk, stem, baseOffset, null);
    }

    /**
     * Reads the file at startup. Returns whether it has the expected entries, and no other ones below {@code knownTo}.
     * A crash may have left further ones above it.
     */
    public synchronized boolean verify(int expectedDigest, long knownTo) throws IOException {
        int digest = Digests.NONE;
        for (AbortedTransaction each : read()) {
            if (digest == expectedDigest) {
                return each.lastOffset() >= knownTo;
            }
            digest = add(digest, each);
        }
        return digest == expectedDigest;
    }

    /** Returns the digest of the entries in the file. */
    public synchronized int digest() {
        return digestOfFile;
    }

    private static int digestOf(List<AbortedTransaction> all) {
        int digest = Digests.NONE;
        for (AbortedTransaction each : all) {
            digest = add(digest, each);
        }
        return digest;
    }

    private static int add(int digest, AbortedTransaction each) {
        return Digests.add(digest, each.producerId(), each.firstOffset(), each.lastOffset(), each.lastStableOffset());
    }

    /** Adds an aborted transaction. Loads the index first if necessary. */
    public synchronized void add(AbortedTransaction aborted) throws IOException {
        load().add(aborted);
    }

    /** Returns whether the segment must be rolled before further aborted transactions are added. */
    public synchronized boolean isFull() {
        return (entries == null ? entriesInFile : entries.size()) >= MAX_ENTRIES;
    }

    /**
     * Adds the aborted transactions with records in {@code [from, to)} to {@code into}.
     *
     * @return true if later segments cannot contain any more of them
     */
    synchronized boolean collect(long from, long to, List<AbortedTransaction> into) throws IOException {
        List<AbortedTransaction> known = load();
        unpin();
        for (AbortedTransaction each : known) {
            if (each.lastOffset() >= from && each.firstOffset() < to) {
                into.add(each);
            }
            if (each.lastStableOffset() >= to) {
                return true;
            }
        }
        return false;
    }

    /** Returns all aborted transactions, in the order of their markers. */
    synchronized List<AbortedTransaction> all() throws IOException {
        return List.copyOf(load());
    }

    /** Removes the entries whose marker is at or above {@code offset}. */
    public synchronized void truncateTo(long offset) throws IOException {
        List<AbortedTransaction> known = entries == null && offset <= baseOffset ? read() : load();
        // These are the last entries, so the earlier ones stay unchanged in the file.
        known.removeIf(each -> each.lastOffset() >= offset);
        if (entriesInFile > known.size()) {
            entriesInFile = known.size();
            isFileLonger = true;
        }
    }

    /**
     * Writes new entries to the file and forces it. Returns true if the file is new; the caller must then force the
     * directory.
     */
    public synchronized boolean write() throws IOException {
        List<AbortedTransaction> known = entries;
        if (known == null || known.size() == entriesInFile && !isFileLonger) {
            return false;
        }
        boolean isNew = entriesInFile == 0;
        LogFiles.writeAt(disk, path, (long) entriesInFile * ENTRY_BYTES, encode(known, entriesInFile), true);
        entriesInFile = known.size();
        digestOfFile = digestOf(known);
        isFileLonger = false;
        unpin();
        return isNew;
    }

    /** Lets the garbage collector take a long list if the heap is short. Clients choose how many transactions they abort. */
    private void unpin() {
        if (entriesInFile > MAX_PINNED_ENTRIES && isEqualToFile()) {
            unpinned = new SoftReference<>(entries);
            entries = null;
        }
    }

    private boolean isEqualToFile() {
        return entries != null && entries.size() == entriesInFile && !isFileLonger && !isKept;
    }

    /** Removes the entries from memory if the file contains them. Called when the segment is not being read. */
    public synchronized void drop() {
        unpinned = null;
        if (isEqualToFile()) {
            entries = null;
        }
    }

    /**
     * Fills the index of a cleaned segment with the entries of the old segments whose abort markers still exist.
     * Entries without a marker must be removed: a consumer would wait for that marker and skip the records before it.
     * The file has a temporary name until the segments are swapped.
     *
     * @param markers the offsets of the markers in the cleaned segment
     */
    public synchronized void copyFrom(Segment[] old, Set<Long> markers) throws IOException {
        List<AbortedTransaction> kept = load();
        boolean isNeeded = false;
        for (Segment each : old) {
            each.transactions().keepInMemory();
            for (AbortedTransaction aborted : each.transactions().all()) {
                isNeeded = true;
                if (markers.contains(aborted.lastOffset())) {
                    kept.add(aborted);
                }
            }
        }
        entriesInFile = kept.size();
        digestOfFile = digestOf(kept);
        if (isNeeded) {
            LogFiles.writeAt(disk, path + LogFiles.CLEANED, 0, encode(kept, 0), true);
        } else {
            // Deletes the file of a cleaning that was interrupted.
            disk.delete(path + LogFiles.CLEANED);
        }
    }

    /**
     * Keeps the entries in memory from now on, because the file will be deleted or replaced. Threads that still read
     * the old segment need them.
     */
    synchronized void keepInMemory() throws IOException {
        load();
        isKept = true;
    }

    /**
     * Returns the entries, which the caller must not change. Reads them if necessary.
     *
     * @throws CorruptLogException if the file has changed since it was written
     */
    public synchronized List<AbortedTransaction> load() throws IOException {
        if (entries == null && unpinned != null) {
            entries = unpinned.get();
        }
        unpinned = null;
        List<AbortedTransaction> known = entries;
        if (known == null) {
            int expected = digestOfFile;
            known = read();
            if (digestOfFile != expected) {
                entries = null;
                digestOfFile = expected;
                throw new CorruptLogException(
                        path, 0, baseOffset, "the digest is wrong; the next start rebuilds the file");
            }
        }
        return known;
    }

    private List<AbortedTransaction> read() throws IOException {
        ByteBuffer file = LogFiles.read(disk, path);
        List<AbortedTransaction> known = decode(file);
        entriesInFile = known.size();
        isFileLonger = file.limit() > entriesInFile * ENTRY_BYTES;
        digestOfFile = digestOf(known);
        entries = known;
        unpinned = null;
        return known;
    }

    private static ByteBuffer encode(List<AbortedTransaction> all, int from) {
        ByteBuffer bytes = ByteBuffer.allocate((all.size() - from) * ENTRY_BYTES);
        for (AbortedTransaction each : all.subList(from, all.size())) {
            bytes.putShort(VERSION).putLong(each.producerId()).putLong(each.firstOffset());
            bytes.putLong(each.lastOffset()).putLong(each.lastStableOffset());
        }
        return bytes.flip();
    }

    /**
     * Decodes an index file up to the first invalid entry. A crash can leave a torn entry at the end, which is above
     * the checkpoint.
     */
    private static List<AbortedTransaction> decode(ByteBuffer bytes) {
        List<AbortedTransaction> all = new ArrayList<>(bytes.remaining() / ENTRY_BYTES);
        long last = -1;
        while (bytes.remaining() >= ENTRY_BYTES) {
            short version = bytes.getShort();
            AbortedTransaction next =
                    new AbortedTransaction(bytes.getLong(), bytes.getLong(), bytes.getLong(), bytes.getLong());
            boolean isEntry = version == VERSION && next.firstOffset() < next.lastOffset() && next.lastOffset() > last;
            if (!isEntry) {
                return all;
            }
            all.add(next);
            last = next.lastOffset();
        }
        return all;
    }
}
