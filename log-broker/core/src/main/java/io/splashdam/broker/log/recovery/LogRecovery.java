package io.splashdam.broker.log.recovery;

import java.util.Map;
import io.splashdam.broker.log.LogDamage;
import io.splashdam.broker.log.Durability;
import io.splashdam.broker.log.LeaderEpochs;
import io.splashdam.broker.log.LogConfig;
import io.splashdam.broker.log.LogServices;
import io.splashdam.broker.log.PartitionLog;
import io.splashdam.broker.log.ProducerSnapshots;
import io.splashdam.broker.log.TopicIdPartition;
import io.splashdam.broker.log.disk.CorruptLogException;
import io.splashdam.broker.log.disk.Disk;
import io.splashdam.broker.log.disk.LogFiles;
import io.splashdam.broker.log.journal.BatchDigest;
import io.splashdam.broker.log.journal.CheckpointEntry;
import io.splashdam.broker.log.journal.DurabilitySteps;
import io.splashdam.broker.log.journal.JournalEntry;
import io.splashdam.broker.log.segment.BatchScanner;
import io.splashdam.broker.log.segment.LogEnd;
import io.splashdam.broker.log.segment.Segment;
import io.splashdam.broker.log.segment.SegmentSwap;
import io.splashdam.broker.record.BatchBuilder;
import io.splashdam.broker.record.BatchView;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Restores one log to the state that the checkpoint and the journal describe. Used once, by one thread.
 *
 * <pre>
 *  1. open      finds the segments
 *  2. rewrite or accept, for each part of a journal entry
 *               continues the log with batches from the entry or the segment
 *  3. finish    removes unacknowledged batches, forces the log and opens it
 * </pre>
 *
 * <p>If the process crashes before the next checkpoint, the next start does the same again.
 */
final class LogRecovery {
    private static final int REWRITE_BYTES = 1 << 20;

    private final TopicIdPartition id;
    private final LogConfig config;
    private final LogServices services;
    private final DurabilitySteps durabilitySteps;
    private final Disk disk;
    private final String directory;
    private final @Nullable CheckpointEntry checkpoint;
    private final boolean isClean;
    private final long nowMs;
    private final NavigableMap<Long, Segment> segments = new TreeMap<>();
    private final long startOffset;

    private final BatchView view = new BatchView();
    private long endOffset;
    private long segmentBase;
    private int position;
    private long rewrittenBytes;
    private long truncatedBytes;

    LogRecovery(
            TopicIdPartition id,
            LogConfig config,
            LogServices services,
            DurabilitySteps durabilitySteps,
            @Nullable CheckpointEntry checkpoint,
            boolean isClean,
            long nowMs) {
        this.id = id;
        this.config = config;
        this.services = services;
        this.durabilitySteps = durabilitySteps;
        this.disk = services.disk();
        this.directory = services.directoryOf(id);
        this.checkpoint = checkpoint;
        this.isClean = isClean;
        this.nowMs = nowMs;
        this.startOffset = checkpoint == null ? 0 : checkpoint.startOffset();
        this.endOffset = checkpoint == null ? 0 : checkpoint.offset();
        this.segmentBase = checkpoint == null ? 0 : checkpoint.segmentBase();
        this.position = checkpoint == null ? 0 : checkpoint.position();
    }

    /** Finds the segments and checks that everything the checkpoint covers is there. */
    LogRecovery open() throws IOException {
        SegmentSwap.recover(disk, directory);
        for (String name : disk.list(directory)) {
            long baseOffset = LogFiles.offsetOf(name, LogFiles.LOG);
            if (baseOffset >= 0) {
                segments.put(baseOffset, existing(baseOffset));
            } else if (name.endsWith(LogFiles.DELETED) || name.endsWith(LogFiles.TEMPORARY)) {
                disk.delete(directory + '/' + name);
            }
        }
        finishSettingAside();
        deleteStrayTransactionIndexes();
        deleteBelowStart();
        requireCheckpointed();
        return this;
    }

    /** Completes a repair that was interrupted after its checkpoint. The segments would otherwise be deleted. */
    private void finishSettingAside() throws IOException {
        LogDamage damage = new LogDamage(disk, directory);
        if (damage.cutOffset() == endOffset && position == 0) {
            Map<Long, Segment> removed = segments.tailMap(endOffset == startOffset ? 0 : endOffset);
            for (Segment each : removed.values()) {
                each.setAside();
            }
            removed.clear();
            new ProducerSnapshots(disk, directory).deleteAfter(segments.isEmpty() ? -1 : endOffset);
            disk.forceDirectory(directory);
            damage.finishCut(segments.isEmpty());
        }
    }

    /**
     * Deletes the transaction indexes of segments that were lost in a power failure. Otherwise a new segment with the
     * same base offset would use them.
     */
    private void deleteStrayTransactionIndexes() throws IOException {
        for (String name : disk.list(directory)) {
            long baseOffset = LogFiles.offsetOf(name, LogFiles.TXN_INDEX);
            if (baseOffset >= 0 && !segments.containsKey(baseOffset)) {
                disk.delete(directory + '/' + name);
            }
        }
    }

    private Segment existing(long baseOffset) throws IOException {
        String path = directory + '/' + LogFiles.name(baseOffset) + LogFiles.LOG;
        long size = disk.size(path);
        if (size > Integer.MAX_VALUE) {
            throw new CorruptLogException(path, size, "expected a segment of less than 2 GiB");
        }
        boolean isRolled = baseOffset != segmentBase;
        return Segment.existing(
                services.files(), directory, baseOffset, (int) size, isRolled, nowMs, services.jitterMs(config));
    }

    /** Deletes segments below the log start offset that were not deleted before the shutdown. */
    private void deleteBelowStart() throws IOException {
        while (segments.size() > 1 && segments.higherKey(segments.firstKey()) <= startOffset) {
            services.discard(segments.pollFirstEntry().getValue());
        }
        // A follower may have crashed while it replaced its log by an empty one, which has no file yet.
        if (services.isReplicated() && startOffset == segmentBase && segments.lowerKey(segmentBase) != null) {
            services.discard(segments.pollFirstEntry().getValue());
        }
    }

    private void requireCheckpointed() throws CorruptLogException {
        if (endOffset == startOffset && !segments.containsKey(segmentBase)) {
            // The checkpoint covers no records that are still needed.
            segmentBase = endOffset;
            position = 0;
        }
        if (checkpoint == null || endOffset == startOffset && position == 0) {
            return;
        }
        Segment last = segments.get(segmentBase);
        String path = directory + '/' + LogFiles.name(segmentBase) + LogFiles.LOG;
        if (position > 0 && (last == null || last.sizeBytes() < position)) {
            throw new CorruptLogException(
                    path,
                    last == null ? 0 : last.sizeBytes(),
                    "expected " + position + " bytes up to offset " + endOffset + ", but they are missing");
        }
        if (startOffset < segmentBase && (segments.isEmpty() || segments.firstKey() > startOffset)) {
            throw new CorruptLogException(
                    directory, 0, "expected the segment with offset " + startOffset + ", but it is missing");
        }
    }

    long endOffset() {
        return endOffset;
    }

    /** Returns whether the log already contains the batches of a part, so that it can be skipped. */
    boolean isCovered(JournalEntry.Part part, long sequence) {
        return checkpoint != null && sequence <= checkpoint.sequence() || part.nextOffset() <= endOffset;
    }

    /** Returns whether the batches that a part refers to are intact. */
    boolean isValid(JournalEntry.Part part) throws IOException {
        Segment segment = segments.get(part.segmentBase());
        if (segment == null) {
            return false;
        }
        ByteBuffer bytes = read(segment, part.position(), part.bytes());
        BatchDigest digest = new BatchDigest();
        return bytes.limit() == part.bytes() && digest.addIfValid(bytes) && digest.value() == part.digest();
    }

    private static ByteBuffer read(Segment segment, int position, int count) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(count);
        segment.file().pin().readFully(position, bytes);
        segment.file().unpin();
        return bytes.flip();
    }

    /**
     * Continues the log with batches from a journal entry. They are written again even if the segment contains them,
     * because the page cache may show data that is not on the disk.
     */
    void rewrite(JournalEntry.Part part, ByteBuffer bytes) throws IOException {
        if (isOs()) {
            fillUpTo(part, bytes);
        }
        moveTo(part);
        write(part.segmentBase(), bytes);
        endOffset = part.nextOffset();
    }

    /** Writes batches at the position where the log ends. */
    private void write(long base, ByteBuffer bytes) throws IOException {
        Segment segment = segments.get(base);
        if (segment == null) {
            segment = existingOrNew(base);
        }
        int count = bytes.remaining();
        segment.file().write(position, new ByteBuffer[] {bytes}, 1);
        rewrittenBytes += count;
        position += count;
    }

    /**
     * Continues a log with {@code durability=os} up to the batches of a part. Earlier batches need not be on the disk.
     * Those that are intact are kept. A gap is filled with an empty batch, and the following batches move to the
     * position after it.
     */
    private void fillUpTo(JournalEntry.Part part, ByteBuffer bytes) throws IOException {
        while (endOffset < part.baseOffset()) {
            keepValid(part.baseOffset());
            if (endOffset < part.baseOffset()) {
                boolean isBefore = segmentBase < part.segmentBase();
                fillGap(isBefore ? part.segmentBase() : part.baseOffset(), bytes);
                if (isBefore) {
                    beginSegment(part.segmentBase());
                }
            }
        }
        if (part.segmentBase() > segmentBase) {
            beginSegment(part.segmentBase());
        }
    }

    private void fillGap(long nextOffset, ByteBuffer following) throws IOException {
        if (endOffset < nextOffset) {
            int leaderEpoch = view.wrap(following, following.position()).leaderEpoch();
            write(segmentBase, BatchBuilder.empty(endOffset, nextOffset, leaderEpoch));
            endOffset = nextOffset;
        }
    }

    private void beginSegment(long base) throws IOException {
        truncateSegment(segmentBase, position);
        for (Segment lost :
                List.copyOf(segments.subMap(segmentBase, false, base, false).values())) {
            truncatedBytes += lost.sizeBytes();
            segments.remove(lost.baseOffset());
            services.discard(lost);
        }
        segmentBase = base;
        position = 0;
    }

    private Segment existingOrNew(long baseOffset) {
        Segment created =
                Segment.existing(services.files(), directory, baseOffset, 0, false, nowMs, services.jitterMs(config));
        segments.put(baseOffset, created);
        return created;
    }

    /**
     * Continues the log with batches that are only in the segment. {@link #isValid} must have returned true for them.
     */
    void accept(JournalEntry.Part part, boolean isSureToBeForced) throws IOException {
        Segment segment = segments.get(part.segmentBase());
        if (segment == null) {
            throw new IllegalStateException("Expected the segment with base offset " + part.segmentBase() + " of " + id
                    + ", but there is none");
        }
        if (isSureToBeForced && !isOs()) {
            moveTo(part);
            position += part.bytes();
            endOffset = part.nextOffset();
        } else {
            rewrite(part, read(segment, part.position(), part.bytes()));
        }
    }

    private void moveTo(JournalEntry.Part part) throws IOException {
        boolean isNewSegment = part.segmentBase() != segmentBase;
        int expected = isNewSegment ? 0 : position;
        boolean isMovedUp = isOs() && part.position() > expected;
        if (part.baseOffset() != endOffset
                || part.position() != expected && !isMovedUp
                || isNewSegment && part.segmentBase() != endOffset) {
            throw new CorruptLogException(
                    directory + '/' + LogFiles.name(part.segmentBase()) + LogFiles.LOG,
                    part.position(),
                    "the journal continues with offset " + part.baseOffset() + ", but the log ends with offset "
                            + endOffset + " at position " + position + " of segment " + segmentBase);
        }
        if (isNewSegment) {
            truncateSegment(segmentBase, position);
            segmentBase = part.segmentBase();
            position = 0;
        }
    }

    /** Returns whether batches after the checkpoint may be missing from the journal. */
    private boolean isOs() {
        return config.durability() == Durability.OS || checkpoint != null && checkpoint.isOs() || !disk.isDurable();
    }

    /**
     * Removes unacknowledged batches, or keeps all intact ones of a log with {@code durability=os}. Then opens the log.
     */
    PartitionLog finish() throws IOException {
        if (isOs() && !isClean) {
            keepValid(Long.MAX_VALUE);
        }
        truncateSegment(segmentBase, position);
        while (!segments.isEmpty() && segments.lastKey() > segmentBase) {
            Segment beyond = segments.pollLastEntry().getValue();
            truncatedBytes += beyond.sizeBytes();
            services.discard(beyond);
        }
        if (endOffset < startOffset) {
            // A log with durability=os has lost its last records, and its start offset had been advanced beyond them.
            restartAt(startOffset);
        }
        return build();
    }

    /**
     * Continues the log with all batches below {@code limitOffset} that are intact and follow without a gap. Stops at a
     * batch that is valid only together with a missing journal entry. The batches are written again. An earlier force
     * may have failed, and only a new write makes the next force report whether they are on the disk.
     */
    private void keepValid(long limitOffset) throws IOException {
        Segment segment = segments.get(segmentBase);
        while (segment != null) {
            int size = (int) disk.size(segment.file().path());
            int from = position;
            BatchScanner scanner = new BatchScanner(segment.file().pin());
            try {
                scanner.open(position, size);
                while (scanner.next()
                        && continuesLog(scanner.batch())
                        && scanner.batch().nextOffset() <= limitOffset
                        && scanner.whole().isValid()) {
                    endOffset = scanner.batch().nextOffset();
                    position = (int) scanner.nextPosition();
                }
            } finally {
                segment.file().unpin();
            }
            writeAgain(segment, from, position);
            Segment next = segments.get(endOffset);
            if (next == null || next.baseOffset() == segmentBase || position < size) {
                return;
            }
            // Segments in between are removed, because a batch that recovery inserted earlier may cover their offsets.
            beginSegment(next.baseOffset());
            segment = next;
        }
    }

    /**
     * A follower copies the gaps of a compacted log, and batches that were bound to a journal entry of another node. A node
     * of a cluster never binds batches to its own entries.
     */
    private boolean continuesLog(BatchView batch) {
        return services.isReplicated()
                ? batch.baseOffset() >= endOffset
                : batch.baseOffset() == endOffset && durabilitySteps.mayKeep(batch);
    }

    private void writeAgain(Segment segment, int from, int to) throws IOException {
        for (int at = from; at < to; at += REWRITE_BYTES) {
            ByteBuffer bytes = read(segment, at, Math.min(REWRITE_BYTES, to - at));
            segment.file().write(at, new ByteBuffer[] {bytes}, 1);
        }
        rewrittenBytes += to - from;
    }

    private void truncateSegment(long baseOffset, int keptBytes) throws IOException {
        Segment segment = segments.get(baseOffset);
        if (segment == null) {
            return;
        }
        long size = disk.size(segment.file().path());
        if (size > keptBytes) {
            truncatedBytes += size - keptBytes;
            segment.file().truncate(keptBytes);
        }
        boolean isAsBefore =
                checkpoint != null && baseOffset == checkpoint.segmentBase() && keptBytes == checkpoint.position();
        segments.put(baseOffset, replaced(segment, keptBytes, isAsBefore));
    }

    /** Returns a segment for the same file with its current size. */
    private Segment replaced(Segment segment, int sizeBytes, boolean hasGoodIndex) throws IOException {
        if (!isClean) {
            // The previous process may have changed the file without forcing it, for example by a truncation.
            segment.file().markDirty();
            segment.file().force();
        }
        segment.file().closeWhenUnused();
        if (!hasGoodIndex && !isClean) {
            // Index entries above the checkpoint may refer to removed batches, so they are deleted. The others are
            // verified when the index is loaded.
            segment.trimIndexFiles(checkpointPosition(segment.baseOffset()));
        }
        return Segment.existing(
                services.files(),
                directory,
                segment.baseOffset(),
                sizeBytes,
                segment.baseOffset() != segmentBase,
                nowMs,
                services.jitterMs(config));
    }

    private int checkpointPosition(long baseOffset) {
        return checkpoint != null && baseOffset == checkpoint.segmentBase() ? checkpoint.position() : 0;
    }

    private void restartAt(long offset) throws IOException {
        for (Segment segment : segments.values()) {
            truncatedBytes += segment.sizeBytes();
            services.discard(segment);
        }
        segments.clear();
        endOffset = offset;
        segmentBase = offset;
        position = 0;
    }

    private PartitionLog build() throws IOException {
        if (!segments.containsKey(segmentBase)) {
            segments.put(
                    segmentBase,
                    Segment.empty(services.files(), directory, segmentBase, nowMs, services.jitterMs(config)));
        }
        Segment[] all = segments.values().toArray(new Segment[0]);
        for (int i = 0; i < all.length; i++) {
            all[i].setRolled(i + 1 < all.length);
        }
        LogEnd end = new LogEnd(endOffset, all[all.length - 1], position);
        if (!isClean) {
            new ProducerSnapshots(disk, directory).deleteAfter(endOffset);
        }
        long start = Math.max(startOffset, all[0].baseOffset());
        long abortsKnownTo = isClean ? endOffset : forgetAbortsBeyondCheckpoint(all);
        EpochRecovery epochRecovery = new EpochRecovery(services, directory, checkpoint);
        LeaderEpochs epochs = epochRecovery.restore(all, end, isClean);
        PartitionLog log = new PartitionLog(id, config, services, all, end, start, epochs, abortsKnownTo);
        if (!isClean) {
            epochRecovery.markIfChanged(log.epochs());
            log.flusher().writeBeforeCheckpoint();
            log.flusher().markNewNames();
            log.flusher().force(end);
        }
        return log;
    }

    /**
     * Removes the entries of the transaction indexes above the checkpoint, because their batches may be lost. Returns
     * the offset up to which the indexes are complete.
     */
    private long forgetAbortsBeyondCheckpoint(Segment[] all) throws IOException {
        long knownTo = checkpoint == null ? 0 : Math.min(checkpoint.offset(), endOffset);
        for (int i = 0; i < all.length; i++) {
            if (i + 1 == all.length || all[i + 1].baseOffset() > knownTo) {
                all[i].transactions().truncateTo(knownTo);
            }
        }
        return knownTo;
    }

    long rewrittenBytes() {
        return rewrittenBytes;
    }

    long truncatedBytes() {
        return truncatedBytes;
    }
}
