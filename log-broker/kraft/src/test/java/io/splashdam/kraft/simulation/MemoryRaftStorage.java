package io.splashdam.kraft.simulation;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Collection;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.Records;
import org.apache.kafka.raft.ElectionState;
import org.apache.kafka.raft.Isolation;
import org.apache.kafka.raft.LogAppendInfo;
import org.apache.kafka.raft.LogFetchInfo;
import org.apache.kafka.raft.LogOffsetMetadata;
import org.apache.kafka.raft.QuorumStateStore;
import org.apache.kafka.raft.RaftLog;
import org.apache.kafka.server.common.KRaftVersion;
import org.apache.kafka.server.common.OffsetAndEpoch;
import org.apache.kafka.snapshot.RawSnapshotReader;
import org.apache.kafka.snapshot.RawSnapshotWriter;

/** Holds the metadata log and the vote of a controller. It loses unflushed batches in a crash, and takes no snapshots. */
final class MemoryRaftStorage implements RaftLog, QuorumStateStore {
    final Uuid directoryId = Uuid.randomUuid();
    final MemorySnapshot firstVoters = new MemorySnapshot();

    private final NavigableMap<Long, RecordBatch> byLastOffset = new TreeMap<>();
    private final Consumer<RecordBatch> committed;
    private Optional<ElectionState> election = Optional.empty();
    private long flushedEnd;
    private long highWatermark;

    /** @param committed receives the batches that the high watermark passes */
    MemoryRaftStorage(Consumer<RecordBatch> committed) {
        this.committed = committed;
    }

    void crash() {
        highWatermark = 0;
        truncateTo(flushedEnd);
    }

    @Override
    public LogAppendInfo appendAsLeader(Records records, int epoch) {
        return appendAsFollower(records, epoch);
    }

    @Override
    public LogAppendInfo appendAsFollower(Records records, int epoch) {
        long first = end();
        for (RecordBatch batch : records.batches()) {
            if (batch.baseOffset() != end()) {
                throw new AssertionError("Expected a batch at offset " + end() + ", but got " + batch);
            }
            byLastOffset.put(batch.lastOffset(), batch);
        }
        return new LogAppendInfo(first, end() - 1);
    }

    @Override
    public LogFetchInfo read(long offset, Isolation isolation, int maxBytes) {
        long limit = Math.max(offset, isolation == Isolation.COMMITTED ? highWatermark : end());
        Collection<RecordBatch> batches = byLastOffset.subMap(offset, limit).values();
        ByteBuffer bytes = ByteBuffer.allocate(
                batches.stream().mapToInt(RecordBatch::sizeInBytes).sum());
        batches.forEach(each -> each.writeTo(bytes));
        return new LogFetchInfo(MemoryRecords.readableRecords(bytes.flip()), new LogOffsetMetadata(offset));
    }

    private long end() {
        return byLastOffset.isEmpty() ? 0 : byLastOffset.lastKey() + 1;
    }

    @Override
    public int lastFetchedEpoch() {
        return endOffsetForEpoch(Integer.MAX_VALUE).epoch();
    }

    @Override
    public OffsetAndEpoch endOffsetForEpoch(int epoch) {
        for (RecordBatch batch : byLastOffset.descendingMap().values()) {
            if (batch.partitionLeaderEpoch() <= epoch) {
                return new OffsetAndEpoch(batch.nextOffset(), batch.partitionLeaderEpoch());
            }
        }
        return new OffsetAndEpoch(0, 0);
    }

    @Override
    public void truncateTo(long offset) {
        if (offset < highWatermark) {
            throw new AssertionError("Expected no truncation below " + highWatermark + ", but got " + offset);
        }
        byLastOffset.tailMap(offset).clear();
        flushedEnd = Math.min(flushedEnd, end());
    }

    @Override
    public void updateHighWatermark(LogOffsetMetadata next) {
        byLastOffset.subMap(highWatermark, next.offset()).values().forEach(committed);
        highWatermark = next.offset();
    }

    @Override
    public void flush(boolean includesEmptySegment) {
        flushedEnd = end();
    }

    @Override
    public LogOffsetMetadata endOffset() {
        return new LogOffsetMetadata(end());
    }

    @Override
    public LogOffsetMetadata highWatermark() {
        return new LogOffsetMetadata(highWatermark);
    }

    @Override
    public long startOffset() {
        return 0;
    }

    @Override
    public void initializeLeaderEpoch(int epoch) {}

    @Override
    public TopicPartition topicPartition() {
        return Topic.CLUSTER_METADATA_TOPIC_PARTITION;
    }

    @Override
    public Uuid topicId() {
        return Uuid.METADATA_TOPIC_ID;
    }

    // ---------------------------------------------------------------- snapshots

    @Override
    public Optional<RawSnapshotReader> latestSnapshot() {
        return firstVoters.isFrozen() ? Optional.of(firstVoters) : Optional.empty();
    }

    @Override
    public Optional<RawSnapshotReader> readSnapshot(OffsetAndEpoch id) {
        return latestSnapshot().filter(each -> each.snapshotId().equals(id));
    }

    @Override
    public Optional<OffsetAndEpoch> latestSnapshotId() {
        return latestSnapshot().map(RawSnapshotReader::snapshotId);
    }

    @Override
    public Optional<OffsetAndEpoch> earliestSnapshotId() {
        return latestSnapshotId();
    }

    @Override
    public Optional<RawSnapshotWriter> createNewSnapshot(OffsetAndEpoch id) {
        return Optional.empty();
    }

    @Override
    public Optional<RawSnapshotWriter> createNewSnapshotUnchecked(OffsetAndEpoch id) {
        return Optional.empty();
    }

    @Override
    public void onSnapshotFrozen(OffsetAndEpoch id) {}

    @Override
    public boolean truncateToLatestSnapshot() {
        return false;
    }

    @Override
    public boolean deleteBeforeSnapshot(OffsetAndEpoch id) {
        return false;
    }

    @Override
    public boolean maybeClean() {
        return false;
    }

    // ---------------------------------------------------------------- the vote

    @Override
    public Optional<ElectionState> readElectionState() {
        return election;
    }

    @Override
    public void writeElectionState(ElectionState state, KRaftVersion version) {
        election = Optional.of(state);
    }

    @Override
    public Path path() {
        return Path.of("quorum-state");
    }

    @Override
    public void clear() {
        election = Optional.empty();
    }
}
