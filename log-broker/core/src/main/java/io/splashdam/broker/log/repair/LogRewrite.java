package io.splashdam.broker.log.repair;

import io.splashdam.broker.log.LeaderEpochs;
import io.splashdam.broker.log.PartitionLog;
import io.splashdam.broker.log.SkipRequest;
import io.splashdam.broker.log.TopicIdPartition;
import io.splashdam.broker.log.directory.LogDirectory;
import io.splashdam.broker.log.segment.AsideFiles;
import io.splashdam.broker.log.segment.SoundBatches;
import io.splashdam.broker.observe.EventLine;
import io.splashdam.broker.record.BatchBuilder;
import io.splashdam.broker.record.BatchView;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sets the damaged part of a log aside, and appends its sound batches again. All records keep their offsets. After a
 * crash the next start does the same again. Used once, between the recovery and the start of the ring.
 */
public final class LogRewrite {
    private static final Logger logger = LoggerFactory.getLogger(LogRewrite.class);

    /** Old files are deleted after this many bytes, so that the disk needs little free space. */
    private static final long CHECKPOINT_BYTES = 64 << 20;

    private final LogDirectory directory;
    private final PartitionLog log;
    private final long nowMs;
    private final long startOffset;
    private final long endOffset;
    private final LeaderEpochs epochs;
    private final boolean wasIncomplete;
    private final LostMarkers markers;

    private LogRewrite(LogDirectory directory, PartitionLog log, SkipRequest.Range range, long nowMs)
            throws IOException {
        this.directory = directory;
        this.log = log;
        this.nowMs = nowMs;
        startOffset = Math.max(range.startOffset(), log.startOffset());
        endOffset = Math.max(range.endOffset(), log.endOffset());
        epochs = log.epochs().known();
        wasIncomplete = log.damage().isIncomplete();
        markers = new LostMarkers(log);
    }

    /**
     * Carries out the {@link SkipRequest} of a directory, if there is one.
     *
     * @param isLastCopy tells whether no other replica leads or should lead a partition; null on a single node
     */
    public static void runRequested(
            LogDirectory directory, @Nullable Predicate<TopicIdPartition> isLastCopy, long nowMs) throws IOException {
        SkipRequest request = SkipRequest.read(directory.disk());
        if (request == null) {
            return;
        }
        for (PartitionLog each : directory.logs()) {
            SkipRequest.Range range = request.logs().get(each.id().directoryName());
            if (range != null) {
                each.damage().report(range.offset(), "splashdam repair has found damage");
            }
            // Damage of the journal or the checkpoint concerns all logs, and a single node cannot repair any.
            if (isLastCopy == null ? !each.damage().isSound() : range != null && isLastCopy.test(each.id())) {
                new LogRewrite(directory, each, range == null ? new SkipRequest.Range(0, 0, 0) : range, nowMs).run();
            }
        }
        directory.disk().delete(SkipRequest.FILE);
        directory.disk().forceDirectory("");
    }

    private void run() throws IOException {
        // The records that are given up may include tombstones and markers.
        log.deletions().expireTo(endOffset);
        while (log.damage().isDamaged()) {
            directory.checkpointer().checkpoint(log);
            directory.checkpointer().truncate(Map.of(log, log.truncator()::planSetAside));
        }
        try (var aside = new SoundBatches(log.disk(), AsideFiles.list(log.disk(), log.directory()), endOffset)) {
            appendAll(aside);
        }
        if (log.endOffset() < endOffset) {
            skipTo(endOffset, Math.max(0, epochAt(endOffset - 1, log.epochs().latest())));
        }
        log.retention().advanceStartOffset(Math.min(startOffset, log.endOffset()));
        directory.checkpointer().checkpoint(log);
        AsideFiles.delete(log.disk(), log.directory());
        log.damage().markComplete();
    }

    private void appendAll(SoundBatches aside) throws IOException {
        long bytes = 0;
        boolean hasSkipped = false;
        long offset = log.endOffset();
        for (BatchView batch = aside.next(offset); batch != null; batch = aside.next(offset)) {
            offset = batch.nextOffset();
            hasSkipped |= aside.hasSkipped();
            int epoch = epochAt(batch.baseOffset(), batch.leaderEpoch());
            // An older epoch after the end is from a part of the log that a leader has replaced.
            boolean isReplaced = batch.baseOffset() >= endOffset && batch.leaderEpoch() < epochs.at(endOffset);
            if (!isReplaced && makeRoomFor(batch)) {
                if (batch.baseOffset() > log.endOffset()
                        && (hasSkipped || !log.config().compact())) {
                    skipTo(batch.baseOffset(), epoch);
                }
                hasSkipped = false;
                bytes += batch.sizeBytes();
                append(batch.slice(), batch.baseOffset(), epoch);
            }
            if (bytes > CHECKPOINT_BYTES) {
                bytes = 0;
                directory.checkpointer().checkpoint(log);
                for (String path : aside.finished()) {
                    log.disk().delete(path);
                }
            }
        }
    }

    private int epochAt(long offset, int otherwise) {
        int known = epochs.at(offset);
        // An incomplete log may not know its last epochs.
        boolean isCertain = known >= 0 && (!wasIncomplete || known < epochs.at(endOffset));
        return Math.max(log.epochs().latest(), isCertain ? known : Math.max(known, otherwise));
    }

    /** The first batch may begin below the log start offset. Returns false if a batch overlaps the previous one. */
    private boolean makeRoomFor(BatchView batch) throws IOException {
        long start = log.startOffset();
        if (batch.baseOffset() < start && log.endOffset() == start) {
            directory.checkpointer().truncate(Map.of(log, () -> log.truncator().planRestart(batch.baseOffset())));
        }
        return batch.baseOffset() >= log.endOffset();
    }

    private void skipTo(long nextOffset, int epoch) throws IOException {
        logger.warn(EventLine.of("records.skipped")
                .with("partition", log.id().directoryName())
                .with("from", log.endOffset())
                .with("to", nextOffset - 1)
                .toString());
        for (Map.Entry<Long, ByteBuffer> marker :
                markers.before(nextOffset, nowMs).entrySet()) {
            fillTo(marker.getKey(), epoch);
            append(marker.getValue(), marker.getKey(), epoch);
        }
        fillTo(nextOffset, epoch);
    }

    private void fillTo(long nextOffset, int epoch) throws IOException {
        while (log.endOffset() < nextOffset) {
            long base = log.endOffset();
            append(BatchBuilder.empty(base, Math.min(nextOffset, base + Integer.MAX_VALUE), epoch), base, epoch);
        }
    }

    private void append(ByteBuffer batch, long baseOffset, int epoch) throws IOException {
        new BatchView().wrap(batch, batch.position()).assignOffset(baseOffset, epoch);
        log.appender().stageCopied(batch);
        log.appender().writeStaged(nowMs);
    }
}
