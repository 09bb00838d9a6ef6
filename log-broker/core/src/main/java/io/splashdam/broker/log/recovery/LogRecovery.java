package io.splashdam.broker.log.recovery;

import io.splashdam.broker.log.Durability;
import io.splashdam.broker.log.LogConfig;
import io.splashdam.broker.log.LogDamage;
import io.splashdam.broker.log.LogServices;
import io.splashdam.broker.log.PartitionLog;
import io.splashdam.broker.log.TopicIdPartition;
import io.splashdam.broker.log.disk.CorruptLogException;
import io.splashdam.broker.log.disk.Disk;
import io.splashdam.broker.log.disk.DiskFile;
import io.splashdam.broker.log.disk.LogFiles;
import io.splashdam.broker.log.journal.CheckpointEntry;
import io.splashdam.broker.log.journal.DurabilitySteps;
import io.splashdam.broker.log.journal.JournalEntry;
import io.splashdam.broker.log.journal.WrittenEnds;
import io.splashdam.broker.log.segment.BatchScanner;
import io.splashdam.broker.log.segment.Digests;
import io.splashdam.broker.log.segment.LogEnd;
import io.splashdam.broker.log.segment.Segment;
import io.splashdam.broker.log.segment.SegmentList;
import io.splashdam.broker.record.BatchBuilder;
import io.splashdam.broker.record.BatchView;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Restores one log to the state that the checkpoint and the journal describe. Used once, by one thread.
 *
 * <pre>
 *  1. create    finds the segments
 *  2. rewrite, accept or skip, for each part of a journal entry
 *               continues the log with batches from the entry or the segment, or after lost ones
 *  3. finish    removes unacknowledged batches, forces the log and opens it
 * </pre>
 *
 * <p>If the process crashes before the next checkpoint, the next start does the same again.
 */
final class LogRecovery {
    private static final int REWRITE_BYTES = 1 << 20;
    private static final Logger logger = LoggerFactory.getLogger(LogRecovery.class);

    private final TopicIdPartition id;
    private final LogConfig config;
    private final LogServices services;
    private final DurabilitySteps durabilitySteps;
    private final Disk disk;
    private final String directory;
    private final CheckpointEntry checkpoint;
    private final FoundDamage damage;
    private final DerivedFiles derivedFiles;
    private final boolean isClean;
    private final boolean isCacheIntact;
    private final RecoveredSegments segments;
    private final long startOffset;

    private final BatchView view = new BatchView();

    /** What the previous process has written above the checkpoint, and recovery has not found yet. */
    private final List<WrittenEnds.End> missingEnds;

    private long endOffset;
    private long segmentBase;
    private int position;
    private int digest;
    private int lastEpoch;
    private long rewrittenBytes;
    private long truncatedBytes;

    LogRecovery(
            TopicIdPartition id,
            LogConfig config,
            LogServices services,
            DurabilitySteps durabilitySteps,
            LastRun lastRun,
            long nowMs)
            throws IOException {
        this.id = id;
        this.config = config;
        this.services = services;
        this.durabilitySteps = durabilitySteps;
        this.disk = services.disk();
        this.directory = services.directoryOf(id);
        this.isClean = lastRun.checkpoint.isClean();
        this.isCacheIntact = lastRun.isCacheIntact;
        this.segments = new RecoveredSegments(services, directory, config, nowMs);
        LogDamage noted = new LogDamage(disk, directory);
        damage = new FoundDamage(services.toleratesDamage() ? noted : null);
        StoredSegments stored = new StoredSegments(disk, directory, damage);
        CheckpointEntry known = lastRun.checkpointOf(CheckpointEntry.Key.of(id));
        if (lastRun.checkpointDamage != null) {
            damage.addFatal(lastRun.checkpointDamage);
            known = stored.guessCheckpoint(CheckpointEntry.Key.of(id), services.isReplicated());
        }
        checkpoint = known == null ? CheckpointEntry.ofEmpty(id) : known;
        derivedFiles = new DerivedFiles(services, stored, checkpoint, isClean, damage);
        missingEnds = new ArrayList<>(lastRun.writtenEndsOf(checkpoint.key()));
        missingEnds.removeIf(each -> each.offset() <= checkpoint.offset());
        startOffset = checkpoint.startOffset();
        endOffset = checkpoint.offset();
        segmentBase = checkpoint.segmentBase();
        position = checkpoint.position();
        lastEpoch = derivedFiles.epochAtCheckpoint();
        stored.describe(checkpoint).values().forEach(segments::put);
        segments.finishSettingAside(noted, checkpoint);
        segments.deleteBelowStart(checkpoint);
        Segment last = segments.get(segmentBase);
        if (last != null && position > 0) {
            digest = last.digest();
        } else if (last == null && endOffset == startOffset) {
            // The checkpoint covers no records that are still needed.
            segmentBase = endOffset;
            position = 0;
        }
    }

    /** Returns whether the log already contains the batches of a part, so that it can be skipped. */
    boolean isCovered(JournalEntry.Part part, long sequence) {
        return sequence <= checkpoint.sequence() || part.nextOffset() <= endOffset;
    }

    /** Returns the batches of a part from their segment, or null if they are missing or damaged there. */
    @Nullable
    ByteBuffer readFromSegment(JournalEntry.Part part) throws IOException {
        Segment segment = segments.get(part.segmentBase());
        if (segment == null) {
            return null;
        }
        ByteBuffer bytes = read(segment, part.position(), part.bytes());
        return part.matches(bytes) || !durabilitySteps.checksReferences() ? bytes : null;
    }

    private static ByteBuffer read(Segment segment, int position, int count) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(count);
        DiskFile file = segment.file().pin();
        try {
            file.readFully(position, bytes);
        } finally {
            segment.file().unpin();
        }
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
        Segment segment = segments.existingOrNew(base);
        segment.file().write(position, new ByteBuffer[] {bytes.duplicate()}, 1);
        rewrittenBytes += bytes.remaining();
        advanceOver(bytes);
    }

    private void advanceOver(ByteBuffer batches) {
        for (int at = batches.position(); view.wrap(batches, at).isComplete(); at += view.sizeBytes()) {
            advanceOver(view);
        }
    }

    private void advanceOver(BatchView batch) {
        digest = Digests.add(digest, batch);
        lastEpoch = batch.leaderEpoch();
        position += batch.sizeBytes();
        if (!missingEnds.isEmpty()) {
            missingEnds.remove(new WrittenEnds.End(batch.nextOffset(), segmentBase, position, digest));
        }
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
        truncatedBytes += segments.discardBetween(segmentBase, base);
        segmentBase = base;
        position = 0;
        digest = Digests.NONE;
    }

    /** Continues the log with batches that are only in the segment, and known to have been forced. */
    void accept(JournalEntry.Part part, ByteBuffer bytes) throws IOException {
        if (isOs()) {
            rewrite(part, bytes);
        } else {
            moveTo(part);
            advanceOver(bytes);
            endOffset = part.nextOffset();
        }
    }

    /**
     * Continues the log after batches that were durable, but are lost. The digest lacks them, so reading them fails.
     */
    void skip(JournalEntry.Part part, CorruptLogException loss) throws IOException {
        damage.addFatal(loss);
        jumpTo(part);
        position += part.bytes();
        endOffset = part.nextOffset();
    }

    /**
     * Called if journal entries are lost, in which this log may have had its last batches.
     *
     * @param sequence the last lost entry, after which the log has no part in the journal
     */
    void onLostEntries(long sequence, CorruptLogException loss) throws IOException {
        if (!isOs() && checkpoint.sequence() < sequence) {
            damage.addMissing(endOffset, loss);
        }
    }

    private void jumpTo(JournalEntry.Part part) throws IOException {
        if (part.segmentBase() != segmentBase) {
            if (part.segmentBase() != endOffset) {
                // The size of the lost batches is not known. One byte suffices to make reading them fail.
                segments.existingOrNew(segmentBase);
                position++;
            }
            beginSegment(part.segmentBase());
        }
        segments.existingOrNew(segmentBase);
        position = part.position();
    }

    private void moveTo(JournalEntry.Part part) throws IOException {
        if (services.toleratesDamage() && part.baseOffset() > endOffset) {
            // An entry is lost, but the segment may still have its batches.
            keepValid(part.baseOffset());
        }
        boolean isNewSegment = part.segmentBase() != segmentBase;
        int expected = isNewSegment ? 0 : position;
        boolean isMovedUp = isOs() && part.position() > expected;
        if (part.baseOffset() != endOffset
                || part.position() != expected && !isMovedUp
                || isNewSegment && part.segmentBase() != endOffset) {
            damage.addFatal(new CorruptLogException(
                    directory + '/' + LogFiles.name(part.segmentBase()) + LogFiles.LOG,
                    part.position(),
                    Math.min(endOffset, part.baseOffset()),
                    "the journal continues with offset " + part.baseOffset() + ", but the log ends with offset "
                            + endOffset + " at position " + position + " of segment " + segmentBase));
            jumpTo(part);
        } else if (isNewSegment) {
            beginSegment(part.segmentBase());
        }
    }

    /** Returns whether batches after the checkpoint may be missing from the journal. */
    private boolean isOs() {
        return config.durability() == Durability.OS || checkpoint.isOs() || !disk.isDurable();
    }

    /**
     * Removes unacknowledged batches, or keeps those that {@link #continuesLog continue the log}. Then opens the log.
     */
    PartitionLog finish() throws IOException {
        if ((isOs() || services.isReplicated()) && !isClean) {
            keepValid(Long.MAX_VALUE);
        }
        if (isOs() && !missingEnds.isEmpty()) {
            reportMissingEnd();
        }
        truncateSegment(segmentBase, position);
        truncatedBytes += segments.discardAfter(segmentBase);
        if (endOffset < startOffset) {
            // A log with durability=os has lost its last records, and its start offset had been advanced beyond them.
            restartAt(startOffset);
        }
        return build();
    }

    private void reportMissingEnd() throws IOException {
        long writtenTo =
                missingEnds.stream().mapToLong(WrittenEnds.End::offset).max().orElseThrow();
        String loss =
                "batches between the offsets " + checkpoint.offset() + " and " + writtenTo + " are missing or damaged";
        if (isCacheIntact) {
            damage.addFatal(new CorruptLogException(directory, 0, checkpoint.offset(), loss));
        } else {
            logger.warn(
                    "{}: {}, and the log ends at {}. With durability=os a power failure explains this; otherwise check the disk.",
                    directory,
                    loss,
                    endOffset);
        }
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
                    advanceOver(scanner.batch());
                }
                if (isCacheIntact && isOs() && limitOffset == Long.MAX_VALUE && !scanner.isAtTornEnd(position)) {
                    damage.addFatal(new CorruptLogException(
                            segment.toString(), position, checkpoint.offset(), "expected a batch, but there is none"));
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
     *
     * <p>With {@code durability=fsync} it keeps batches because their entry may be damaged, but only if the fields
     * outside their checksums are the expected ones.
     */
    private boolean continuesLog(BatchView batch) {
        if (!isOs()) {
            return batch.baseOffset() == endOffset && batch.leaderEpoch() == lastEpoch;
        }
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
        boolean isAsBefore = baseOffset == checkpoint.segmentBase() && keptBytes == checkpoint.position();
        replace(segment, keptBytes, isAsBefore);
    }

    /** Replaces a segment by one for the same file with its current size. */
    private void replace(Segment segment, int sizeBytes, boolean hasGoodIndex) throws IOException {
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
        segments.put(new SegmentList.Entry(segment.baseOffset(), sizeBytes, digest, Digests.NONE));
    }

    private int checkpointPosition(long baseOffset) {
        return baseOffset == checkpoint.segmentBase() ? checkpoint.position() : 0;
    }

    private void restartAt(long offset) throws IOException {
        truncatedBytes += segments.discardAll();
        endOffset = offset;
        segmentBase = offset;
        position = 0;
        digest = Digests.NONE;
    }

    private PartitionLog build() throws IOException {
        Segment[] all = segments.finish(segmentBase);
        LogEnd end = new LogEnd(endOffset, all[all.length - 1], position, digest);
        return derivedFiles.open(id, config, all, end);
    }

    long rewrittenBytes() {
        return rewrittenBytes;
    }

    long truncatedBytes() {
        return truncatedBytes;
    }
}
