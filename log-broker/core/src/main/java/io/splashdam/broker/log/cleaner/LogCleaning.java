package io.splashdam.broker.log.cleaner;

import io.splashdam.broker.compaction.BatchFilter;
import io.splashdam.broker.compaction.CleanablePart;
import io.splashdam.broker.compaction.DirtyScan;
import io.splashdam.broker.compaction.Expiry;
import io.splashdam.broker.compaction.KeyOffsets;
import io.splashdam.broker.compaction.SegmentGroups;
import io.splashdam.broker.compaction.SipHash;
import io.splashdam.broker.compaction.Transactions;
import io.splashdam.broker.log.CleaningSnapshot;
import io.splashdam.broker.log.LogServices;
import io.splashdam.broker.log.PartitionLog;
import io.splashdam.broker.log.disk.CorruptLogException;
import io.splashdam.broker.log.journal.Checkpointer;
import io.splashdam.broker.log.segment.CheckedScanner;
import io.splashdam.broker.log.segment.LogEnd;
import io.splashdam.broker.log.segment.LogReader;
import io.splashdam.broker.log.segment.Segment;
import io.splashdam.broker.record.BatchView;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the cleaning of one log, in steps. Owned by the cleaner thread. The log can be written, read, truncated and
 * deleted meanwhile.
 *
 * <pre>
 *  1. read the dirty part and store the newest offset of each key
 *  2. for each group of segments: copy the records that are kept to a new segment
 *  3. wait for the checkpoint, then replace the old segments by the new one
 * </pre>
 *
 * <p>A segment from which nothing is removed is not copied, unless it is merged with another one.
 */
public final class LogCleaning {
    private static final Logger logger = LoggerFactory.getLogger(LogCleaning.class);

    private final PartitionLog log;
    private final LogServices services;
    private final Checkpointer checkpointer;
    private final CleanablePart part;
    private final CleaningSnapshot view;
    private final CleanerConfig config;
    private final Throttle throttle;
    private final Expiry expiry;
    private final List<Segment[]> groups = new ArrayList<>();
    private @Nullable BatchFilter filter;
    private @Nullable CleanedFile written;
    private long end;
    private boolean isDone;
    private boolean isComplete;
    private long bytesBefore;
    private long bytesAfter;

    /** Limits the speed of a cleaning, and can abort it. */
    public interface Throttle {
        /** Does not limit the speed. */
        Throttle UNLIMITED = bytes -> true;

        /**
         * Called after this number of bytes has been read or written. Blocks as long as necessary. Returns false to
         * abort the cleaning.
         */
        boolean acquire(long bytes);
    }

    /** Thrown to abort the cleaning. */
    private static final class CleaningAborted extends IOException {
        private static final long serialVersionUID = 1L;
    }

    LogCleaning(
            PartitionLog log,
            LogServices services,
            Checkpointer checkpointer,
            CleanablePart part,
            CleaningSnapshot view,
            CleanerConfig config,
            Throttle throttle,
            Expiry expiry) {
        this.log = log;
        this.services = services;
        this.checkpointer = checkpointer;
        this.part = part;
        this.view = view;
        this.config = config;
        this.throttle = throttle;
        this.expiry = expiry;
    }

    /** Returns the log that is being cleaned. */
    public PartitionLog log() {
        return log;
    }

    /** Returns the offset up to which the log is clean when {@link #isComplete} returns true. */
    public long end() {
        return end;
    }

    int truncations() {
        return view.truncations();
    }

    /** Returns the size of the processed segments before the cleaning. */
    public long bytesBefore() {
        return bytesBefore;
    }

    /** Returns the size of the processed segments after the cleaning. */
    public long bytesAfter() {
        return bytesAfter;
    }

    /** Returns whether the cleaning has finished without being aborted. */
    public boolean isComplete() {
        return isComplete;
    }

    /**
     * Does the next part of the work. Returns false if the cleaning has ended.
     *
     * @throws CorruptLogException if a segment is damaged. It is not replaced, because that would hide the damage
     * @throws IOException if the disk is full or fails. Segments that have been replaced before stay replaced
     */
    public boolean step() throws IOException {
        try {
            next();
        } catch (CleaningAborted e) {
            isDone = true;
        } catch (IOException | RuntimeException e) {
            isDone = true;
            discard(e);
            // Retention may have deleted the files of a segment meanwhile.
            if (!(e instanceof CorruptLogException damage) || log.onReadFailed(damage, view.truncations())) {
                throw e;
            }
        }
        if (isDone) {
            discard(null);
        }
        return !isDone;
    }

    private void next() throws IOException {
        BatchFilter decided = filter;
        CleanedFile copied = written;
        if (mustAbort()) {
            isDone = true;
        } else if (decided == null) {
            scan();
        } else if (isWaiting()) {
            acquire(0);
        } else if (copied != null) {
            swap(copied, decided);
        } else if (!groups.isEmpty()) {
            copy(groups.get(0), decided);
        } else {
            isComplete = true;
            isDone = true;
        }
    }

    /**
     * Returns whether the cleaning is waiting for the checkpoint to reach the log end offset of the {@link
     * CleaningSnapshot}. The caller should pause shortly before the next step.
     */
    public boolean isWaiting() {
        return written != null && !checkpointer.covers(log, view.endOffset());
    }

    /**
     * Returns whether the log has been deleted, has failed or has been truncated, so that the cleaning must be aborted.
     */
    private boolean mustAbort() {
        return log.isDeleted() || log.isFailed() || log.truncator().count() != view.truncations();
    }

    // ---------------------------------------------------------------- scan

    private void scan() throws IOException {
        Transactions transactions = new Transactions();
        long limit = Math.max(part.from(), Math.min(part.to(), view.firstOpenTransactionOffset()));
        SecureRandom secrets = new SecureRandom();
        SipHash hash = new SipHash(secrets.nextLong(), secrets.nextLong());
        KeyOffsets keys = KeyOffsets.within(config.dedupeBufferBytes(), limit - part.from(), hash);
        DirtyScan dirty = new DirtyScan(keys, part.from(), limit);
        forEachDirty(limit, scanner -> {
            if (dirty.needsTransactions(scanner.batch())) {
                addTransactions(transactions, limit);
                dirty.setTransactions(transactions);
            }
            return dirty.add(scanner.whole());
        });
        end = dirty.end();
        filter = new BatchFilter(
                keys,
                transactions,
                view.producers(),
                end,
                expiry,
                log.config().compaction().deleteRetentionMs());
        if (end > part.from()) {
            plan();
        } else {
            isDone = true;
            // A scan also finds nothing if the dirty segments have been deleted since the part was determined.
            if (dirty.isFull()) {
                logger.warn(
                        "{}: cannot be compacted, because the keys of one batch do not fit into memory: "
                                + "set log.cleaner.dedupe.buffer.size to more than {}",
                        log,
                        config.dedupeBufferBytes());
            }
        }
    }

    private void addTransactions(Transactions transactions, long limit) throws IOException {
        forEachDirty(limit, scanner -> {
            transactions.add(scanner.batch().isControl() ? scanner.whole() : scanner.batch());
            return true;
        });
    }

    private interface BatchTask {
        boolean run(CheckedScanner scanner) throws IOException;
    }

    /**
     * Calls the task for each batch between the first dirty offset and {@code limit}. Returns false if the task ended
     * the iteration.
     */
    private boolean forEachDirty(long limit, BatchTask task) throws IOException {
        Segment[] all = log.segments().all();
        for (int i = LogReader.segmentOf(all, part.from()); i + 1 < all.length && all[i].baseOffset() < limit; i++) {
            boolean isWanted = forEach(
                    all[i],
                    part.from(),
                    scanner -> scanner.batch().baseOffset() < part.from()
                            || scanner.batch().nextOffset() <= limit && task.run(scanner));
            if (!isWanted) {
                return false;
            }
        }
        return true;
    }

    /** Begins at or before the batch that contains {@code offset}. */
    private boolean forEach(Segment segment, long offset, BatchTask task) throws IOException {
        LogEnd logEnd = log.end();
        if (LogReader.limitOf(segment, logEnd) == 0) {
            return true;
        }
        try (CheckedScanner scanner = new CheckedScanner(segment, logEnd, config.ioBufferBytes() / 2)) {
            requireThere(segment);
            scanner.nearOffset(offset);
            while (scanner.next()) {
                acquire(scanner.batch().sizeBytes());
                if (!task.run(scanner)) {
                    return false;
                }
            }
            return true;
        }
    }

    /**
     * Aborts the cleaning if retention has removed the segment. Must be called after its file has been pinned, because
     * only then the file cannot disappear.
     */
    private void requireThere(Segment segment) throws CleaningAborted {
        if (!Arrays.asList(log.segments().all()).contains(segment)) {
            throw new CleaningAborted();
        }
    }

    private void acquire(int bytes) throws CleaningAborted {
        if (!throttle.acquire(bytes)) {
            throw new CleaningAborted();
        }
    }

    private void plan() throws IOException {
        Segment[] all = log.segments().all();
        int count = 0;
        while (count + 1 < all.length && all[count].baseOffset() < end) {
            count++;
        }
        Segment[] touched = Arrays.copyOf(all, count);
        for (SegmentGroups.Group group : SegmentGroups.of(
                LogCleaner.described(touched, all[count].baseOffset()),
                log.config().segmentBytes())) {
            groups.add(Arrays.copyOfRange(touched, group.from(), group.to()));
        }
    }

    // ---------------------------------------------------------------- copy and swap

    private void copy(Segment[] group, BatchFilter decided) throws IOException {
        for (Segment segment : group) {
            bytesBefore += segment.sizeBytes();
        }
        if (group.length > 1) {
            written = open(group);
        }
        for (Segment segment : group) {
            forEach(segment, 0, scanner -> {
                take(group, decided, scanner);
                return true;
            });
        }
        CleanedFile copied = written;
        if (copied == null) {
            // The group is a single segment from which nothing is removed.
            bytesAfter += group[0].sizeBytes();
            groups.remove(0);
        } else {
            bytesAfter += copied.sizeBytes();
        }
    }

    private CleanedFile open(Segment[] group) throws IOException {
        return new CleanedFile(services, log, group[0], group[group.length - 1], config.ioBufferBytes() / 2);
    }

    private void take(Segment[] group, BatchFilter decided, CheckedScanner scanner) throws IOException {
        BatchView batch = scanner.whole();
        BatchFilter.BatchRetention retention = decided.decide(batch);
        if (decided.damage() != null) {
            logger.warn(
                    "{}: compaction removes records of the batch with offsets {} to {} that no consumer can read: {}",
                    log,
                    batch.baseOffset(),
                    batch.lastOffset(),
                    decided.damage().getMessage());
        }
        CleanedFile into = written;
        if (into == null) {
            if (retention == BatchFilter.BatchRetention.KEEP) {
                return;
            }
            into = open(group);
            written = into;
            copyPrefix(group[0], scanner.position(), into);
        }
        if (retention == BatchFilter.BatchRetention.KEEP) {
            acquire(batch.sizeBytes());
            into.append(batch.buffer(), batch.position());
        } else if (retention == BatchFilter.BatchRetention.REWRITE) {
            acquire(decided.rewritten().remaining());
            into.append(decided.rewritten(), 0);
        }
    }

    /**
     * Copies the batches before {@code limit}, all of which are kept. They were not copied at first because nothing had
     * been removed from the segment until then.
     */
    private void copyPrefix(Segment segment, long limit, CleanedFile into) throws IOException {
        forEach(segment, 0, scanner -> {
            if (scanner.position() >= limit) {
                return false;
            }
            acquire(scanner.batch().sizeBytes());
            BatchView batch = scanner.whole();
            into.append(batch.buffer(), batch.position());
            return true;
        });
    }

    private void swap(CleanedFile copied, BatchFilter decided) throws IOException {
        Segment cleaned = copied.finish();
        cleaned.transactions().copyFrom(groups.get(0), copied.abortMarkers());
        log.deletions().expireTo(decided.expiredTo());
        if (!log.deletions().store() || !checkpointer.swap(log, groups.get(0), cleaned, view.truncations())) {
            throw new CleaningAborted();
        }
        written = null;
        groups.remove(0);
        try {
            cleaned.writeIndexes(true);
        } catch (IOException e) {
            logger.warn("{}: could not write the indexes of {}; the next start rebuilds them", log, cleaned, e);
        }
    }

    /**
     * Deletes the file that was being written. If the log has failed, the file is kept, because the next start may need
     * it.
     */
    private void discard(@Nullable Exception cause) throws IOException {
        CleanedFile unwanted = written;
        written = null;
        if (unwanted == null || log.isFailed()) {
            return;
        }
        try {
            unwanted.discard();
        } catch (IOException e) {
            if (cause == null) {
                throw e;
            }
            cause.addSuppressed(e);
        }
    }
}
