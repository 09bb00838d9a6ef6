package io.splashdam.kraft.storage;

import io.splashdam.broker.failure.FailureText;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.record.internal.FileRecords;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.Records;
import org.apache.kafka.raft.Isolation;
import org.apache.kafka.raft.LogAppendInfo;
import org.apache.kafka.raft.LogFetchInfo;
import org.apache.kafka.raft.LogOffsetMetadata;
import org.apache.kafka.raft.RaftLog;
import org.apache.kafka.server.common.OffsetAndEpoch;
import org.apache.kafka.snapshot.RawSnapshotReader;
import org.apache.kafka.snapshot.RawSnapshotWriter;
import org.apache.kafka.snapshot.Snapshots;

/**
 * Adds two things to Kafka's metadata log. It records how far the log has been forced, and it checks what is read, so
 * that damage does not spread to other nodes. Owned by the Raft client's thread, except for the creation of snapshots.
 */
final class CheckedLog implements RaftLog {
    /** Batches are copied to the heap for the check. Readers continue where a read has ended. */
    private static final int MAX_READ_BYTES = 1 << 20;

    /** A snapshot is fetched in many requests, which share a check. */
    private static final long SNAPSHOT_CHECK_INTERVAL_NS = 2_000_000_000;

    private final RaftLog log;
    private final Path directory;
    private final VoterStateFile state;
    private final Consumer<String> stop;
    private long nextSnapshotCheckNs = System.nanoTime();

    CheckedLog(RaftLog log, Path directory, VoterStateFile state, Consumer<String> stop) {
        this.log = log;
        this.directory = directory;
        this.state = state;
        this.stop = stop;
        // The first fetch acknowledges the whole log, including batches that the previous process has not forced.
        if (!end().equals(state.required().end())) {
            forceAndRecord();
        }
    }

    private OffsetAndEpoch end() {
        return new OffsetAndEpoch(log.endOffset().offset(), log.lastFetchedEpoch());
    }

    private void forceAndRecord() {
        log.flush(true);
        state.write(state.required().withEnd(end()));
    }

    @Override
    public void flush(boolean includesEmptySegment) {
        log.flush(includesEmptySegment);
        // Only offsets are compared, because the log reports the epoch of a new leader before its first batch.
        if (log.endOffset().offset() != state.required().end().offset()) {
            state.write(state.required().withEnd(end()));
        }
    }

    @Override
    public void truncateTo(long offset) {
        if (offset >= state.required().end().offset()
                || offset < highWatermark().offset()) {
            log.truncateTo(offset);
            return;
        }
        state.write(state.required().withEnd(new OffsetAndEpoch(offset, VoterState.UNKNOWN_EPOCH)));
        log.truncateTo(offset);
        forceAndRecord();
    }

    @Override
    public boolean truncateToLatestSnapshot() {
        boolean isTruncated = log.truncateToLatestSnapshot();
        if (isTruncated) {
            forceAndRecord();
        }
        return isTruncated;
    }

    @Override
    public LogFetchInfo read(long offset, Isolation isolation, int maxBytes) {
        long limit = (isolation == Isolation.COMMITTED ? highWatermark() : endOffset()).offset();
        if (offset < startOffset() || offset >= limit) {
            return log.read(offset, isolation, maxBytes);
        }
        try {
            LogFetchInfo found = log.read(offset, isolation, Math.min(maxBytes, MAX_READ_BYTES));
            ByteBuffer bytes = ByteBuffer.allocate(found.records.sizeInBytes());
            if (found.records instanceof FileRecords file) {
                file.readInto(bytes, 0);
            }
            RecordBatch first = BatchFile.batchAt(bytes, 0);
            int soundBytes = first != null && contains(first, offset, found) ? soundBytes(bytes) : 0;
            if (soundBytes > 0) {
                return new LogFetchInfo(
                        MemoryRecords.readableRecords(bytes.limit(soundBytes)), found.startOffsetMetadata);
            }
        } catch (IOException | RuntimeException e) {
            throw damaged("offset " + offset + " cannot be read (" + e.getMessage() + ")");
        }
        throw damaged("the batch with offset " + offset + " is invalid");
    }

    /** A request may name an offset within a batch. It only looks like that if the base offset has become lower. */
    private boolean contains(RecordBatch batch, long offset, LogFetchInfo found) {
        long base = batch.baseOffset();
        return base == offset
                || (base >= startOffset()
                        && base < offset
                        && log.read(base, Isolation.UNCOMMITTED, 1)
                                .startOffsetMetadata
                                .equals(found.startOffsetMetadata));
    }

    /** Returns the size of the batches at the beginning that follow each other and have the epochs that Kafka lists. */
    private int soundBytes(ByteBuffer bytes) {
        int at = 0;
        long offset = bytes.getLong(0);
        for (RecordBatch batch = BatchFile.batchAt(bytes, 0); batch != null; batch = BatchFile.batchAt(bytes, at)) {
            int epoch = batch.partitionLeaderEpoch();
            if (batch.baseOffset() != offset
                    || epoch < 1
                    || epoch > lastFetchedEpoch()
                    || endOffsetForEpoch(epoch).epoch() != epoch
                    || endOffsetForEpoch(epoch).offset() < batch.nextOffset()
                    || endOffsetForEpoch(epoch - 1).offset() > Math.max(offset, startOffset())) {
                break;
            }
            at += batch.sizeInBytes();
            offset = batch.nextOffset();
        }
        return at;
    }

    @Override
    public Optional<RawSnapshotReader> readSnapshot(OffsetAndEpoch id) {
        Optional<RawSnapshotReader> snapshot = log.readSnapshot(id);
        if (snapshot.isPresent() && System.nanoTime() - nextSnapshotCheckNs >= 0) {
            Path file = Snapshots.snapshotPath(directory, id);
            try {
                if (!BatchFile.isSoundSnapshot(file, id)) {
                    throw damaged(file.getFileName() + " is invalid");
                }
            } catch (IOException e) {
                throw damaged(FailureText.of(e));
            }
            nextSnapshotCheckNs = System.nanoTime() + SNAPSHOT_CHECK_INTERVAL_NS;
        }
        return snapshot;
    }

    private IllegalStateException damaged(String what) {
        String reason = "the metadata in " + directory + " is damaged, " + what
                + ": check the disk, and start the node again, so that it repairs the metadata";
        stop.accept(reason);
        return new IllegalStateException(reason);
    }

    // ---------------------------------------------------------------- unchanged

    @Override
    public LogAppendInfo appendAsLeader(Records records, int epoch) {
        return log.appendAsLeader(records, epoch);
    }

    @Override
    public LogAppendInfo appendAsFollower(Records records, int epoch) {
        return log.appendAsFollower(records, epoch);
    }

    @Override
    public int lastFetchedEpoch() {
        return log.lastFetchedEpoch();
    }

    @Override
    public OffsetAndEpoch endOffsetForEpoch(int epoch) {
        return log.endOffsetForEpoch(epoch);
    }

    @Override
    public LogOffsetMetadata endOffset() {
        return log.endOffset();
    }

    @Override
    public LogOffsetMetadata highWatermark() {
        return log.highWatermark();
    }

    @Override
    public long startOffset() {
        return log.startOffset();
    }

    @Override
    public void initializeLeaderEpoch(int epoch) {
        log.initializeLeaderEpoch(epoch);
    }

    @Override
    public void updateHighWatermark(LogOffsetMetadata offset) {
        log.updateHighWatermark(offset);
    }

    @Override
    public boolean deleteBeforeSnapshot(OffsetAndEpoch id) {
        return log.deleteBeforeSnapshot(id);
    }

    @Override
    public boolean maybeClean() {
        return log.maybeClean();
    }

    @Override
    public TopicPartition topicPartition() {
        return log.topicPartition();
    }

    @Override
    public Uuid topicId() {
        return log.topicId();
    }

    @Override
    public Optional<RawSnapshotWriter> createNewSnapshot(OffsetAndEpoch id) {
        return log.createNewSnapshot(id);
    }

    @Override
    public Optional<RawSnapshotWriter> createNewSnapshotUnchecked(OffsetAndEpoch id) {
        return log.createNewSnapshotUnchecked(id);
    }

    @Override
    public Optional<RawSnapshotReader> latestSnapshot() {
        return log.latestSnapshot();
    }

    @Override
    public Optional<OffsetAndEpoch> latestSnapshotId() {
        return log.latestSnapshotId();
    }

    @Override
    public Optional<OffsetAndEpoch> earliestSnapshotId() {
        return log.earliestSnapshotId();
    }

    @Override
    public void onSnapshotFrozen(OffsetAndEpoch id) {
        log.onSnapshotFrozen(id);
    }

    @Override
    public void close() {
        log.close();
    }
}
