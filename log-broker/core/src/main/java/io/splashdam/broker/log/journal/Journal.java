package io.splashdam.broker.log.journal;

import io.splashdam.broker.log.Durability;
import io.splashdam.broker.log.LogDirectoryConfig;
import io.splashdam.broker.log.PartitionLog;
import io.splashdam.broker.log.WrittenBatches;
import io.splashdam.broker.log.disk.Disk;
import io.splashdam.broker.log.disk.DiskFile;
import io.splashdam.broker.log.segment.Segment;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Makes groups of batches durable. Each group is one entry with one force; entries have consecutive sequence numbers.
 *
 * <pre>
 *   file 0                      file 1
 *   [ entry 7 | entry 8 |   ]   [ entry 9 | entry 5 (old) ]
 *                                         ▲ position of the next entry
 * </pre>
 *
 * <p>Each entry begins at a multiple of 512 bytes, or of 4 KiB if the files bypass the page cache. An entry is written only after all forces of the previous one have
 * succeeded. The files are used in turn; a file is overwritten when the checkpoint covers all its entries.
 *
 * <p>Owned by the flush thread. The checkpointer prepares files and releases entries.
 */
public final class Journal implements AutoCloseable {
    /** The alignment of entries. A torn write can then damage only one entry. */
    static final int ALIGNMENT_BYTES = 512;

    private final Disk disk;
    private final JournalFiles files;
    private final JournalPlan plan;
    private final ForceExecutor forceExecutor;
    private final DirectoryFailure failure;
    private final CRC32C crc = new CRC32C();
    private final BatchDigest digest = new BatchDigest();
    private final List<ForceExecutor.Force> pendingForces = new ArrayList<>();
    private final List<Segment> segmentsToForce = new ArrayList<>();
    private final List<ByteBuffer> gathered = new ArrayList<>();
    private final EntryWriter writer = new EntryWriter();
    private final long[] lastSequenceIn;
    private final WrittenEnds writtenEnds;

    private Continuity continuity = log -> {};
    private JournalListener listener = JournalListener.NONE;
    private ByteBuffer header = ByteBuffer.allocateDirect(4 * 1024);
    private JournalEntry.Origin origin;
    private @Nullable LastHeader lastHeader;
    private int file;
    private int position;
    private long startedFileCount;
    private long next = 1;

    private volatile int currentFile;
    private volatile long startedFiles;
    private volatile long blockedBy;
    private volatile long lastCommitted;
    private volatile long released;
    private volatile boolean isShortOfSpace;

    /**
     * Forces a log to the disk if there is a gap between the checkpoint or the last journal entry and the next batches.
     */
    public interface Continuity {
        /** Writes a checkpoint for the log. */
        void restore(PartitionLog log) throws IOException;
    }

    /** Creates the journal of a data directory. */
    public Journal(Disk disk, LogDirectoryConfig config, long journalId, DirectoryFailure failure) {
        this.disk = disk;
        this.files = new JournalFiles(disk, config.journalFiles(), fileBytes(config));
        this.plan = new JournalPlan(config.journalReferenceBytes(), files.fileBytes());
        this.forceExecutor = new ForceExecutor(config.forceThreads());
        this.failure = failure;
        this.writtenEnds = new WrittenEnds(disk);
        this.origin = new JournalEntry.Origin(journalId, 0);
        this.lastSequenceIn = new long[config.journalFiles()];
    }

    static int fileBytes(LogDirectoryConfig config) {
        return config.journalFileBytes() / ALIGNMENT_BYTES * ALIGNMENT_BYTES;
    }

    /**
     * Starts writing at the beginning of the first file. The checkpoint must cover all entries up to {@code sequence}.
     */
    public void start(long sequence, long generation, Continuity restoreContinuity) throws IOException {
        continuity = restoreContinuity;
        origin = new JournalEntry.Origin(origin.journalId(), generation);
        writtenEnds.start(generation);
        next = sequence + 1;
        lastCommitted = sequence;
        released = sequence;
        Arrays.fill(lastSequenceIn, 0);
        if (disk.isDurable()) {
            lastHeader = new LastHeader(disk);
            files.file(0);
        }
    }

    /** Returns the record of the batches that have no entries. May be called from any thread. */
    public WrittenEnds writtenEnds() {
        return writtenEnds;
    }

    /** Sets the listener for written entries. There is only one. */
    public void setListener(JournalListener newListener) {
        listener = newListener;
    }

    /** Returns the maximum size of an entry, which is the size of one file: a quarter of the journal by default. */
    public int maxEntryBytes() {
        return files.fileBytes();
    }

    /** Returns whether an entry with these batches can be written now. If not, a checkpoint must free space first. */
    public boolean hasSpaceFor(List<WrittenBatches> group) {
        if (!disk.isDurable() || position + plan.choose(group).entryBytes() <= files.fileBytes()) {
            blockedBy = 0;
            return true;
        }
        if (isFree(nextFile())) {
            blockedBy = 0;
            return makeNextFile();
        }
        blockedBy = lastSequenceIn[nextFile()];
        return false;
    }

    /**
     * Creates the next file. Returns false if the disk is full. No data is lost in this case: the checkpointer tries
     * again, see {@link #prepareNextFile}.
     */
    private boolean makeNextFile() {
        if (isShortOfSpace || files.isPrepared(nextFile())) {
            return files.isPrepared(nextFile());
        }
        try {
            files.file(nextFile());
            return true;
        } catch (IOException e) {
            isShortOfSpace = true;
            return false;
        }
    }

    /**
     * Returns whether the next file could not be created because the disk is full. As long as this is the case, batches
     * that need the journal must not be written to their segments. May be called from any thread.
     */
    public boolean isShortOfSpace() {
        return isShortOfSpace;
    }

    /**
     * Returns whether a checkpoint is needed soon, so that no append has to wait for one. This is the case if the next
     * file does not exist yet, or if at least half of the files contain entries that are still needed. Flush thread
     * only.
     */
    public boolean isFilling() {
        if (disk.isDurable() && !files.isPrepared(nextFile())) {
            return true;
        }
        long covered = released;
        int filled = 0;
        for (long last : lastSequenceIn) {
            filled += last > covered ? 1 : 0;
        }
        return filled * 2 >= lastSequenceIn.length;
    }

    /**
     * Returns how many files have been started. This tells whether the result of {@link #isFilling} refers to a new
     * file. May be called from any thread.
     */
    public long startedFiles() {
        return startedFiles;
    }

    /**
     * Returns the entry that a checkpoint must cover before the flush thread can continue, or 0 if it is not blocked.
     * May be called from any thread.
     */
    long blockedBy() {
        return blockedBy;
    }

    /** Returns the free space in the current file. */
    public int remainingBytes() {
        return files.fileBytes() - position;
    }

    private int nextFile() {
        return (file + 1) % files.count();
    }

    private boolean isFree(int index) {
        return lastSequenceIn[index] <= released;
    }

    /**
     * Writes a group as one entry and returns when it is durable. A failure is final: no batch of the group may be
     * acknowledged, and the data directory rejects writes from then on.
     *
     * @param group the batches in the order in which they were written; {@link #hasSpaceFor} must have returned true
     *     for them
     */
    public void commit(List<WrittenBatches> group) throws IOException {
        if (!disk.isDurable() || group.isEmpty()) {
            noteAtomicCommitted(group);
            return;
        }
        requireNotFailed();
        try {
            commitDurably(group);
        } catch (IOException | RuntimeException e) {
            failure.set(e);
            throw e;
        } finally {
            pendingForces.clear();
            segmentsToForce.clear();
            gathered.clear();
        }
    }

    private void requireNotFailed() throws IOException {
        Throwable reason = failure.reason();
        if (reason != null) {
            throw new IOException("The data directory has failed: " + reason.getMessage(), reason);
        }
    }

    private void commitDurably(List<WrittenBatches> group) throws IOException {
        restoreContinuity(group);
        plan.choose(group);
        moveToNextFileIfFull(plan.entryBytes());
        long sequence = next;
        for (int i = 0; i < group.size(); i++) {
            WrittenBatches part = group.get(i);
            part.log().noteEntry(sequence, part.nextOffset());
        }
        long inlineBytes = encode(group, sequence);
        DiskFile journal = files.file(file);
        int at = position;
        lastSequenceIn[file] = sequence;
        position += EntryWriter.paddedBytes(journal, (int) plan.entryBytes());
        // A direct write waits for the disk, so it runs in parallel with the forces of the segments too.
        pendingForces.add(() -> {
            writer.write(journal, at, gathered);
            journal.force();
        });
        long referencedBytes = addReferenced(group);
        listener.onForce();
        forceExecutor.run(pendingForces);
        Objects.requireNonNull(lastHeader).write(header.rewind());
        next = sequence + 1;
        // Called before the entry's sequence is published, because a checkpoint that includes the entry must also cover
        // its batches.
        noteAtomicCommitted(group);
        lastCommitted = sequence;
        listener.onCommitted(inlineBytes, referencedBytes, pendingForces.size());
    }

    private static void noteAtomicCommitted(List<WrittenBatches> group) {
        for (int i = 0; i < group.size(); i++) {
            if (group.get(i).isAtomic()) {
                group.get(i).log().coverage().noteAtomicCommitted();
            }
        }
    }

    /**
     * Writes a checkpoint for logs whose new batches do not directly follow the last journaled or checkpointed ones.
     * Logs with {@code durability=os} are left out, because recovery fills such a gap with an empty batch.
     */
    private void restoreContinuity(List<WrittenBatches> group) throws IOException {
        for (int i = 0; i < group.size(); i++) {
            WrittenBatches part = group.get(i);
            if (part.nextOffset() > part.log().endOffset()) {
                throw new IllegalStateException("Expected batches of " + part.log() + " up to its end "
                        + part.log().endOffset() + ", but they reach " + part.nextOffset());
            }
            boolean isOs = part.log().config().durability() == Durability.OS;
            if (!isOs && !part.log().coverage().isFollowedBy(part.baseOffset()) && !isAfterOther(group, i)) {
                continuity.restore(part.log());
            }
        }
    }

    private static boolean isAfterOther(List<WrittenBatches> group, int index) {
        for (int i = 0; i < index; i++) {
            if (group.get(i).log() == group.get(index).log()) {
                return true;
            }
        }
        return false;
    }

    private void moveToNextFileIfFull(long entryBytes) {
        if (position + entryBytes > files.fileBytes()) {
            int following = nextFile();
            if (!isFree(following) || entryBytes > files.fileBytes()) {
                throw new IllegalStateException("Expected space for an entry of " + entryBytes
                        + " bytes, but the journal is full of entries that no checkpoint covers yet");
            }
            file = following;
            position = 0;
            currentFile = following;
            startedFiles = ++startedFileCount;
        }
    }

    private long encode(List<WrittenBatches> group, long sequence) {
        int bytes = (int) plan.entryBytes();
        int headerBytes = JournalEntry.HEADER_BYTES + group.size() * JournalEntry.PART_BYTES;
        if (headerBytes > header.capacity()) {
            header = ByteBuffer.allocateDirect(headerBytes * 2);
        }
        header.clear();
        JournalEntry.encodeHeader(
                header,
                bytes,
                new JournalEntry.EntryPosition(file, position),
                origin,
                sequence,
                lastCommitted,
                group.size());
        gathered.add(header);
        long inlineBytes = 0;
        for (int i = 0; i < group.size(); i++) {
            WrittenBatches part = group.get(i);
            JournalEntry.encodePart(header, part, plan.isReference(i), digestOf(part));
            if (!plan.isReference(i)) {
                inlineBytes += part.bytes();
                for (ByteBuffer batches : part.batches()) {
                    gathered.add(batches.duplicate());
                }
            }
        }
        header.flip();
        header.putInt(JournalEntry.CRC_AT, crcOfHeader());
        return inlineBytes;
    }

    private int digestOf(WrittenBatches part) {
        digest.reset();
        for (ByteBuffer batches : part.batches()) {
            digest.add(batches);
        }
        return digest.value();
    }

    /** Returns the checksum of the header. The header contains the digests of the batches, so it covers them too. */
    private int crcOfHeader() {
        crc.reset();
        crc.update(header.duplicate().position(JournalEntry.COVERED_AT));
        return (int) crc.getValue();
    }

    private long addReferenced(List<WrittenBatches> group) {
        long referencedBytes = 0;
        for (int i = 0; i < group.size(); i++) {
            if (plan.isReference(i)) {
                WrittenBatches part = group.get(i);
                referencedBytes += part.bytes();
                if (!segmentsToForce.contains(part.segment())) {
                    segmentsToForce.add(part.segment());
                    pendingForces.add(() -> part.log().flusher().force(part.segment()));
                }
            }
        }
        return referencedBytes;
    }

    /** Returns the size of all files ({@code journal.bytes}). */
    public long capacityBytes() {
        return (long) files.fileBytes() * files.count();
    }

    /**
     * Returns the size of the files with entries that the checkpoint does not cover yet. All files except the newest
     * count as a whole. May be called from any thread, and may be slightly outdated.
     */
    public long usedBytes() {
        long used = 0;
        for (int i = 0; i < lastSequenceIn.length; i++) {
            if (lastSequenceIn[i] > released) {
                used += i == currentFile ? position : files.fileBytes();
            }
        }
        return used;
    }

    /**
     * Returns the number of entries that have been written since the data directory was created. May be called from any
     * thread.
     */
    public long lastSequence() {
        return lastCommitted;
    }

    /**
     * Returns the sequence number of the newest durable entry. All earlier ones are durable as well. May be called from
     * any thread.
     */
    public long lastCommitted() {
        return lastCommitted;
    }

    /**
     * Releases the space of all entries up to {@code sequence}. The checkpoint on the disk must cover them.
     * Checkpointer only.
     */
    public void releaseThrough(long sequence) {
        released = sequence;
    }

    /**
     * Creates the next file in advance, so that the flush thread does not have to wait for it. Returns the number of
     * files created. Checkpointer only.
     */
    int prepareNextFile() throws IOException {
        int following = (currentFile + 1) % files.count();
        if (!disk.isDurable() || files.isPrepared(following)) {
            isShortOfSpace = false;
            return 0;
        }
        try {
            files.file(following);
        } catch (IOException e) {
            isShortOfSpace = true;
            throw e;
        }
        isShortOfSpace = false;
        return 1;
    }

    void fail(IOException cause) {
        failure.set(cause);
    }

    @Override
    public void close() throws IOException {
        forceExecutor.close();
        writtenEnds.close();
        files.close();
        if (lastHeader != null) {
            lastHeader.close();
            lastHeader = null;
        }
    }
}
