package io.splashdam.pipeline.internal.task;

import io.splashdam.pipeline.connector.RetriableFailure;
import io.splashdam.pipeline.connector.SourceRecord;
import io.splashdam.pipeline.internal.lines.LineRun;
import io.splashdam.pipeline.internal.lines.RunOutput;
import io.splashdam.pipeline.internal.metadata.PipelineRecords;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.log.OutputTransaction;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.order.SnapshotHeader;
import io.splashdam.streams.engine.source.LineHeader;
import io.splashdam.streams.engine.task.Outputs;
import io.splashdam.streams.engine.task.Outputs.TopicOutput;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/**
 * Adds what an open source passes on to the transaction of its {@link SourceTask}, and commits it with the offsets. An instance serves
 * one opening of the source, and is owned by the thread of the task.
 */
final class SourceTransaction implements RunOutput {
    private static final int RECORD_OVERHEAD_BYTES = 32;
    private static final int RUN_RECORDS = 256;

    /** The headers of a line are smaller: the name of its file and that of a snapshot. */
    private static final int MAX_HEADER_BYTES = 4 << 10;

    private final SourceTask task;
    private final String topic;
    private final InstantSource clock;
    private final OutputTransaction transaction;
    private final SourceOffsets offsets;
    private final SourceSnapshots snapshots;
    private final DeadLetters deadLetters;
    private final EarlierLetters earlierLetters;
    private final Row row = Row.reusable();

    /** True if the source has been opened at its beginning, or within a snapshot. A later snapshot has recorded its later rows already. */
    private final boolean mayBeInFirstSnapshot;

    private List<Header> pendingMarks = List.of();
    private boolean hasReadMarks;
    private long pendingBytes;
    private long pendingRecords;
    private long pendingRejected;
    private long firstPendingMs;
    private @Nullable Run run;

    /** Holds what is looked up once for {@link #RUN_RECORDS} records of a snapshot within one poll, and for each other record. */
    private static final class Run {
        final TopicOutput output;
        final int partitions;
        final long timeMs;
        int records;

        Run(TopicOutput output, int partitions, long timeMs) {
            this.output = output;
            this.partitions = partitions;
            this.timeMs = timeMs;
        }
    }

    SourceTransaction(SourceTask task, OutputTransaction transaction, boolean mayBeInFirstSnapshot) {
        this.task = task;
        this.topic = task.topic;
        this.clock = task.clock;
        this.transaction = transaction;
        this.offsets = task.offsets;
        this.snapshots = task.snapshots;
        this.deadLetters = task.deadLetters;
        this.earlierLetters = task.earlierLetters;
        this.mayBeInFirstSnapshot = mayBeInFirstSnapshot;
    }

    // ---------------------------------------------------------------- called by the task

    void beforePoll() {
        run = null;
    }

    /** Returns the approximate size of the uncommitted records and dead letters. It is 0 only if there are none. */
    long pendingBytes() {
        return pendingBytes;
    }

    long pendingRecords() {
        return pendingRecords;
    }

    long firstPendingMs() {
        return firstPendingMs;
    }

    /** Waits for the turn of this process, which lasts until the next commit. See {@link PipelineRecords#awaitTurn}. */
    void awaitTurn() throws RetriableFailure {
        PipelineRecords records = task.pipelineRecords;
        if (!records.awaitTurn(task.name, transaction, task::shouldRun)) {
            throw new RetriableFailure("another process has an open transaction in " + records.topic(), null);
        }
        // The turn has to end even if no record follows.
        addPending(0);
    }

    void commit() {
        offsets.write(transaction, snapshots.commit());
        transaction.commit();
        task.records.add(pendingRecords);
        task.rejected.add(pendingRejected);
        clear();
    }

    void clear() {
        pendingBytes = 0;
        pendingRecords = 0;
        pendingRejected = 0;
        hasReadMarks = false;
    }

    // ---------------------------------------------------------------- called by the source

    @Override
    public void beginSnapshot() {
        snapshots.begin();
    }

    @Override
    public boolean offer(String sourcePartition, SourceRecord record, Supplier<String> place) {
        if (run == null || !snapshots.isOpen() || run.records++ == RUN_RECORDS) {
            TopicOutput latest = transaction.topic(topic);
            run = new Run(latest, latest.partitionCount(), clock.millis());
        }
        TopicOutput output = run.output;
        int partition = record.partition() >= 0
                ? record.partition() % run.partitions
                : partition(sourcePartition, record.key(), run.partitions);
        long timestampMs = record.timestampMs() < 0 ? run.timeMs : record.timestampMs();
        Header snapshotName = snapshots.header(partition, isBounded());
        RuntimeException refusal =
                output.refusal(row.wrap(record.key(), record.value(), timestampMs, headersOf(record, snapshotName)));
        addPending(bytesOf(record));
        if (refusal != null) {
            deadLetters.reject(transaction, place.get(), record, Outputs.reasonForConnectors(refusal), earlierLetters);
            pendingRejected++;
            return false;
        }
        output.append(partition, row);
        if (task.marks() != null) {
            boolean isMarked = record.timestampMs() < 0 && !pendingMarks.isEmpty();
            offsets.onRow(
                    isMarked ? SnapshotHeader.timeMs(pendingMarks, true) : timestampMs,
                    mayBeInFirstSnapshot && !task.hasCopiedExistingInput());
        }
        if (snapshotName != null) {
            snapshots.onNamed(partition);
        }
        pendingRecords++;
        return true;
    }

    @Override
    public boolean takesRuns() {
        return task.marks() == null && snapshots.isOpen();
    }

    @Override
    public boolean offerAll(String sourcePartition, LineRun lines) {
        TopicOutput output = transaction.topic(topic);
        // A topic that accepts this row accepts each line.
        int largestBytes = lines.largestBytes() + MAX_HEADER_BYTES;
        byte[] bytes = lines.reserve(largestBytes);
        long nowMs = clock.millis();
        if (output.refusal(row.wrap(bytes, 0, lines.lacksKey() ? -1 : 0, 0, largestBytes, nowMs)) != null) {
            return false;
        }
        // Otherwise a later single record would get an earlier time than these.
        run = null;
        int partitions = output.partitionCount();
        boolean isBounded = isBounded();
        int withoutKey = partition(sourcePartition, null, partitions);
        long headerBytes = 0;
        for (int i = 0; i < lines.count(); i++) {
            int keyAt = lines.keyAt(i);
            int keyBytes = lines.keyBytes(i);
            int partition = keyBytes < 0 ? withoutKey : LogClient.partitionOf(bytes, keyAt, keyBytes, partitions);
            LineHeader.MarkedLines line = lines.line(i);
            headerBytes += LineHeader.KEY.length() + line.length();
            if (snapshots.header(partition, isBounded) instanceof Header snapshotName) {
                row.wrap(bytes, keyAt, keyBytes, lines.valueAt(i), lines.valueBytes(i), nowMs);
                row.setHeaders(List.of(snapshotName, line.header()));
                output.append(partition, row);
                snapshots.onNamed(partition);
            } else {
                output.append(partition, nowMs, bytes, keyAt, keyBytes, lines.valueAt(i), lines.valueBytes(i), line);
            }
        }
        addPending(lines.recordBytes() + headerBytes + (lines.count() - 1L) * RECORD_OVERHEAD_BYTES);
        pendingRecords += lines.count();
        return true;
    }

    /** Returns the exception with which the topic would refuse a record that belongs to no snapshot, or null. */
    @Nullable
    RuntimeException refusal(SourceRecord record) {
        return transaction
                .topic(topic)
                .refusal(row.wrap(record.key(), record.value(), clock.millis(), headersOf(record, null)));
    }

    private static long bytesOf(SourceRecord record) {
        long bytes = (long) length(record.key()) + length(record.value());
        for (int i = 0; i < record.headers().size(); i++) {
            Header header = record.headers().get(i);
            bytes += header.key().length() + length(header.value());
        }
        return bytes;
    }

    private static int length(byte @Nullable [] bytes) {
        return bytes == null ? 0 : bytes.length;
    }

    private List<Header> headersOf(SourceRecord record, @Nullable Header snapshotName) {
        Supplier<List<Header>> ofRows = task.marks();
        if (!hasReadMarks && ofRows != null) {
            pendingMarks = ofRows.get();
            hasReadMarks = true;
        }
        List<Header> ownMarks = record.timestampMs() < 0 ? pendingMarks : List.of();
        if (snapshotName == null && ownMarks.isEmpty()) {
            return record.headers();
        }
        List<Header> all = new ArrayList<>();
        if (snapshotName != null) {
            all.add(snapshotName);
        }
        all.addAll(record.headers());
        all.addAll(ownMarks);
        return all;
    }

    private static int partition(String sourcePartition, byte @Nullable [] key, int partitions) {
        if (partitions == 1) {
            return 0;
        }
        byte[] by = key == null ? sourcePartition.getBytes(StandardCharsets.UTF_8) : key;
        return LogClient.partitionOf(by, partitions);
    }

    @Override
    public void reject(String sourcePartition, String place, byte[] bytes, String reason) {
        deadLetters.reject(transaction, place, SourceRecord.of(null, bytes), reason, earlierLetters);
        addPending(bytes.length);
        pendingRejected++;
    }

    private void addPending(long bytes) {
        if (pendingBytes == 0) {
            firstPendingMs = clock.millis();
        }
        pendingBytes += bytes + RECORD_OVERHEAD_BYTES;
    }

    @Override
    public void missed(String sourcePartition, long fromOffset, long toOffset) {
        task.missed(sourcePartition, fromOffset, toOffset);
    }

    @Override
    public void setOffset(String sourcePartition, @Nullable String offset) {
        offsets.put(sourcePartition, offset);
    }

    private boolean isBounded() {
        return !task.supervisor().isService() && !task.hasCopiedExistingInput();
    }
}
