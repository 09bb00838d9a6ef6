package io.splashdam.broker.log;

import io.splashdam.broker.log.disk.CorruptLogException;
import io.splashdam.broker.log.disk.Disk;
import io.splashdam.broker.log.segment.LogEnd;
import io.splashdam.broker.log.segment.LogReader;
import io.splashdam.broker.log.segment.LogSlice;
import io.splashdam.broker.log.segment.Segment;
import io.splashdam.broker.log.segment.SegmentList;
import io.splashdam.broker.log.segment.Segments;
import io.splashdam.broker.log.segment.TimestampedOffset;
import io.splashdam.broker.producer.ProducerStates;
import java.io.IOException;
import java.util.Arrays;
import java.util.Collection;
import org.jspecify.annotations.Nullable;

/**
 * Holds the log of one partition as its readers see it. Any thread may read it. Each kind of change has its own class:
 *
 * <pre>
 *   appender()    adds batches at the end
 *   truncator()   moves the end back, or across a gap
 *   retention()   advances the start
 *   flusher()     forces the files to the disk
 * </pre>
 */
public final class PartitionLog {
    private final TopicIdPartition id;
    private final LogServices services;
    private final String directory;
    private final Segments segments;
    private final LeaderEpochsFile epochs;
    private final CheckpointCoverage checkpointCoverage = new CheckpointCoverage();
    private final LogFlusher flusher;
    private final LogAppender appender;
    private final LogTruncator truncator;
    private final LogRetention retention;
    private final LogDamage damage;
    private final LogDeletions deletions;

    private volatile LogConfig config;
    private volatile long cleanedTo;
    private volatile LogEnd end;
    private volatile long startOffset;
    private volatile boolean isDeleted;
    private volatile VerifiedSlices verified = VerifiedSlices.NONE;
    private volatile @Nullable IOException failure;

    /**
     * Creates the log from what recovery found, or an empty one. The last segment ends at {@code end}.
     *
     * @param abortsKnownTo the transaction indexes are complete for abort markers below this offset and contain none at
     *     or above it
     * @param listed the content of the file of the {@link SegmentList}
     */
    public PartitionLog(
            TopicIdPartition id,
            LogConfig config,
            LogServices services,
            Segment[] segments,
            LogEnd end,
            long startOffset,
            LeaderEpochs epochs,
            long abortsKnownTo,
            Collection<SegmentList.Entry> listed)
            throws IOException {
        this.id = id;
        this.config = config;
        this.services = services;
        this.directory = services.directoryOf(id);
        this.damage = new LogDamage(services.disk(), directory);
        this.deletions = new LogDeletions(this, services);
        this.segments = new Segments(segments);
        this.end = end;
        this.startOffset = startOffset;
        this.epochs = new LeaderEpochsFile(services.disk(), directory, epochs.startingAt(startOffset));
        var snapshots = new ProducerSnapshots(services.disk(), directory);
        this.flusher = new LogFlusher(services.disk(), directory, this.segments, this.epochs, snapshots, listed);
        this.appender = new LogAppender(this, services, snapshots, loadProducers(snapshots, abortsKnownTo));
        this.truncator = new LogTruncator(this, services, snapshots);
        this.retention = new LogRetention(this, services);
    }

    /** A replica of a cluster does without its producers if they depend on damaged batches, until it is repaired. */
    ProducerStates loadProducers(ProducerSnapshots snapshots, long abortsKnownTo) throws IOException {
        try {
            return snapshots.load(segments.all(), end, abortsKnownTo);
        } catch (CorruptLogException e) {
            if (!services.toleratesDamage()) {
                throw e;
            }
            damage.reportFatal(e);
            return new ProducerStates();
        }
    }

    /** Returns the partition that this log belongs to. */
    public TopicIdPartition id() {
        return id;
    }

    /** Returns the path of the log's directory, relative to the data directory. */
    public String directory() {
        return directory;
    }

    /** Returns the disk of the data directory. */
    public Disk disk() {
        return services.disk();
    }

    /** Returns the current settings. */
    public LogConfig config() {
        return config;
    }

    /** Changes the settings. They apply from the next batch on. */
    public void reconfigure(LogConfig changed) {
        config = changed;
    }

    /** Returns the log start offset. */
    public long startOffset() {
        return startOffset;
    }

    void setStartOffset(long offset) {
        startOffset = offset;
    }

    /** Returns the log end offset: the offset after the last written record. */
    public long endOffset() {
        return end.offset();
    }

    /** Returns the log end offset together with its segment and position. */
    public LogEnd end() {
        return end;
    }

    /** Publishes a new end to the readers. */
    void setEnd(LogEnd newEnd) {
        end = newEnd;
    }

    // ---------------------------------------------------------------- parts

    /** Returns the part that appends batches. */
    public LogAppender appender() {
        return appender;
    }

    /** Returns the part that truncates the log. */
    public LogTruncator truncator() {
        return truncator;
    }

    /** Returns the part that advances the log start offset. */
    public LogRetention retention() {
        return retention;
    }

    /** Returns the part that forces the files to the disk. */
    public LogFlusher flusher() {
        return flusher;
    }

    /** Returns what is known about damage, and takes reports of it. */
    public LogDamage damage() {
        return damage;
    }

    /** Returns what has become of the tombstones and transaction markers. */
    public LogDeletions deletions() {
        return deletions;
    }

    /** Returns the segments of the log. */
    public Segments segments() {
        return segments;
    }

    /** Returns the leader epochs of the log. */
    public LeaderEpochsFile epochs() {
        return epochs;
    }

    /** Returns how much of the log the checkpoint covers. */
    public CheckpointCoverage coverage() {
        return checkpointCoverage;
    }

    // ---------------------------------------------------------------- reading

    /**
     * Reads whole batches of one segment, beginning with the one that contains {@code offset}.
     *
     * @param maxBytes the maximum size of the batches
     * @param endLimit the end of the readable part: batches with a record at or above this offset are not returned
     * @param atLeastOneBatch whether to return the first batch even if it is larger than {@code maxBytes}
     * @throws OffsetOutOfRangeException if the offset is below the log start offset or above the log end offset
     * @throws CorruptLogException if the log is damaged at this offset
     */
    public LogSlice read(long offset, int maxBytes, long endLimit, boolean atLeastOneBatch) throws IOException {
        int truncations = truncator.count();
        // The end is read before the segments, so that the segments contain at least everything below it.
        LogEnd seenEnd = end;
        Segment[] seen = segments.all();
        if (offset < startOffset || offset > seenEnd.offset()) {
            throw new OffsetOutOfRangeException(id, offset, startOffset, seenEnd.offset());
        }
        long limit = Math.min(endLimit, readableEnd(seenEnd, offset));
        if (offset >= limit) {
            return LogSlice.empty(offset);
        }
        try {
            LogSlice slice = damage.isDamaged()
                    ? LogReader.readBeforeDamage(seen, seenEnd, offset, maxBytes, limit, atLeastOneBatch)
                    : LogReader.read(seen, seenEnd, offset, maxBytes, limit, atLeastOneBatch);
            boolean isFresh =
                    appender.isFresh(offset) || (!verified.isEmpty() && verified.hasFresh(slice, services.nowMs()));
            return slice.watched(isFresh, found -> onReadFailed(found, truncations));
        } catch (IOException e) {
            onReadFailed(e, truncations);
            // The log may have been truncated or its start advanced during the read.
            if (offset < startOffset || offset > endOffset()) {
                throw new OffsetOutOfRangeException(id, offset, startOffset, endOffset());
            }
            throw e;
        }
    }

    /**
     * Verifies the batches of a {@link #read} that is expected soon, so that this read need not. If two threads do this at once, one of
     * their results may be forgotten.
     */
    public void verifyAhead(long offset, int maxBytes, long endLimit) throws IOException {
        LogSlice slice = read(offset, maxBytes, endLimit, false);
        try {
            if (slice.verify()) {
                verified = verified.with(slice, services.nowMs());
            }
        } finally {
            slice.release();
        }
    }

    /**
     * Reports the damage that a read has met, if any. A read also fails if its batches are removed meanwhile.
     *
     * @param truncations the number of truncations before the read
     * @return whether the log is damaged
     */
    public boolean onReadFailed(IOException cause, int truncations) {
        if (cause instanceof CorruptLogException found
                && !isDeleted
                && Arrays.stream(segments.all()).anyMatch(each -> each.hasFile(found.file()))
                && truncator.count() == truncations) {
            damage.report(found);
            return true;
        }
        return false;
    }

    /**
     * Returns the end of the readable part. In a failed log only records below the checkpoint are known to be intact.
     */
    private long readableEnd(LogEnd seen, long offset) throws IOException {
        if (damage.isIncomplete() && damage.isDamaged()) {
            // Recovery may not know all its gaps, and consumers can read from followers.
            throw new CorruptLogException(directory(), 0, offset, "the log is read again after its repair");
        }
        IOException failed = failure;
        if (failed == null) {
            return seen.offset();
        }
        if (offset >= checkpointCoverage.checkpointOffset()) {
            throw new IOException(
                    "The log of " + id + " has failed and cannot be read from offset "
                            + checkpointCoverage.checkpointOffset() + " on",
                    failed);
        }
        return checkpointCoverage.checkpointOffset();
    }

    /**
     * Returns the first record whose timestamp is at least {@code timestampMs}, or null if there is none below {@code
     * endLimit}.
     */
    public @Nullable TimestampedOffset offsetForTime(long timestampMs, long endLimit) throws IOException {
        int truncations = truncator.count();
        LogEnd seenEnd = end;
        try {
            return LogReader.firstAtOrAfter(
                    segments.all(), seenEnd, startOffset, timestampMs, Math.min(endLimit, seenEnd.offset()));
        } catch (CorruptLogException e) {
            onReadFailed(e, truncations);
            throw e;
        }
    }

    /** Returns the first record with the greatest timestamp, or null if there is none below {@code endLimit}. */
    public @Nullable TimestampedOffset maxTimestamp(long endLimit) throws IOException {
        int truncations = truncator.count();
        LogEnd seenEnd = end;
        try {
            return LogReader.maxTimestamp(segments.all(), seenEnd, startOffset, Math.min(endLimit, seenEnd.offset()));
        } catch (CorruptLogException e) {
            onReadFailed(e, truncations);
            throw e;
        }
    }

    /** Returns the end offset of the given leader epoch, or of the last one before it (KIP-101). */
    public EpochEnd endOffsetForEpoch(int epoch) {
        return epochs.known().endOf(epoch, endOffset());
    }

    /**
     * Returns the end offset of a leader epoch as a leader reports it. The leader's own epoch counts even if it has no
     * records yet. It need not be on the disk, because a leader that restarts gets a new one.
     */
    public EpochEnd endOffsetForEpoch(int epoch, int leaderEpoch, long leaderEpochStartOffset) {
        return epochs.known().assign(leaderEpoch, leaderEpochStartOffset).endOf(epoch, endOffset());
    }

    /** Returns the size of all segments. */
    public long sizeBytes() {
        LogEnd seenEnd = end;
        long bytes = 0;
        for (Segment segment : segments.all()) {
            bytes += LogReader.limitOf(segment, seenEnd);
        }
        return bytes;
    }

    // ---------------------------------------------------------------- status

    /** Returns whether a write or force has failed. The log then rejects writes until a restart. */
    public boolean isFailed() {
        return failure != null;
    }

    /** Marks the log as failed. Only the first cause is kept. */
    public void fail(IOException cause) {
        if (failure == null) {
            failure = cause;
        }
    }

    /** Returns why the log has failed, or null if it has not. */
    @Nullable
    public IOException failure() {
        return failure;
    }

    void requireUsable() throws IOException {
        IOException failed = failure;
        if (failed != null) {
            throw new IOException("The log of " + id + " has failed and rejects writes until a restart", failed);
        }
    }

    /**
     * Called on the flush thread before a journal entry with batches of this log is written. The journal needs the
     * entry until a checkpoint covers the batches.
     */
    public void noteEntry(long sequence, long nextOffset) {
        checkpointCoverage.noteEntry(sequence, nextOffset);
        services.noteDirty(this);
    }

    /** Marks the log as deleted without removing its files. */
    public void markDeleted() {
        isDeleted = true;
    }

    /** Returns whether the log has been marked as deleted. */
    public boolean isDeleted() {
        return isDeleted;
    }

    /** Returns the offset up to which the log has been cleaned. It is not reduced when the log is truncated. */
    public long cleanedTo() {
        return cleanedTo;
    }

    /** Records the offset up to which the log cleaner has compacted the log. */
    public void cleanedTo(long offset) {
        cleanedTo = offset;
    }

    /** Closes each segment file as soon as it is no longer in use. */
    public void closeFiles() {
        for (Segment segment : segments.all()) {
            segment.file().closeWhenUnused();
        }
    }

    @Override
    public String toString() {
        return id.toString();
    }
}
