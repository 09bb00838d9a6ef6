package io.splashdam.streams.engine.input;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.engine.log.SourceBatch;
import io.splashdam.streams.engine.operator.Column;
import io.splashdam.streams.engine.operator.RecordBatch;
import io.splashdam.streams.engine.operator.TaskProgress;
import io.splashdam.streams.engine.order.InputOrder;
import io.splashdam.streams.engine.order.Position;
import io.splashdam.streams.engine.order.PositionHeader;
import io.splashdam.streams.engine.order.Promise;
import io.splashdam.streams.engine.order.ReplayTimes;
import io.splashdam.streams.engine.order.SnapshotHeader;
import io.splashdam.streams.engine.order.TimedPosition;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.serde.TimeReader;
import io.splashdam.streams.engine.source.Snapshot;
import io.splashdam.streams.engine.task.TaskInput;
import io.splashdam.streams.engine.time.InputHold;
import java.util.Collection;
import java.util.Set;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Connects the {@link InputHold} of a partition with its queue and with the {@link InputScanner}.
 *
 * <p>Owned by the stream thread.
 */
final class ScannedInput {
    /** A task that has read this much without reaching the end of its partition has a backlog. It is the size of one fetch. */
    private static final long BACKLOG_BYTES = 1 << 20;

    private final InputOrder order;
    private final InputHold hold;
    private final TaskInput reader;
    private final LongUnaryOperator logicalTimesMs;
    private final InputContext context;

    /** Null if the scan has to deserialize each record, or reads no values. */
    private final @Nullable TimeReader times;

    private final TimedPosition ignored = new TimedPosition(new Position());
    private long bytesSinceEnd;

    /** The round whose input the writers have to process before the first scan, or 0 if they have done so. */
    private long awaitedRound;

    private final AwaitedSnapshots snapshots = new AwaitedSnapshots();

    /** True if the running scan has begun after the end of all snapshots whose records have been read. */
    private boolean coversSnapshots;

    /** True from the first record of a snapshot to the end of the scan that covers it. */
    private boolean hasSnapshot;

    /** True if the scan has caught up with a snapshot that is still open. */
    private boolean awaitsMore;

    /** The first round that began after the end of the latest snapshot. */
    private long roundAfterSnapshot;

    private SnapshotProgress.@Nullable Stall stall;

    /**
     * @param reader extracts the timestamps, and is used for nothing else
     * @param logicalTimesMs returns the logical time of the processed records of a writer
     */
    ScannedInput(
            InputOrder order,
            InputHold hold,
            TaskInput reader,
            LongUnaryOperator logicalTimesMs,
            InputContext context) {
        this.logicalTimesMs = logicalTimesMs;
        this.order = order;
        this.hold = hold;
        this.reader = reader;
        this.context = context;
        this.times = order.extractsTimestamps() ? reader.timeReader() : null;
        awaitWriters();
    }

    TopicPartition partition() {
        return order.partition();
    }

    /** Returns the codec with which {@link #scan} reads the values, or null if it reads none. */
    @Nullable
    Codec<?> valueCodec() {
        return order.extractsTimestamps() && times == null ? reader.usedValueCodec() : null;
    }

    InputHold hold() {
        return hold;
    }

    void onPaused() {
        hold.onPaused();
        awaitWriters();
    }

    /** The backlog of a writer belongs to the existing input too. Its timestamps are unknown until it has been written. */
    private void awaitWriters() {
        awaitedRound = hold.rule().awaitsWriters() && !context.limitsWaits() ? context.nextRound() : 0;
    }

    /** Called with the promises of all writers. */
    void onRound(Collection<Promise> promises) {
        if (!promises.isEmpty() && promises.stream().allMatch(promise -> promise.completedRound() >= awaitedRound)) {
            awaitedRound = 0;
        }
    }

    /** Returns true if the partition needs a scan, and that scan can begin. */
    boolean isDue() {
        return hold.neededScan() != InputHold.Scan.NONE && awaitedRound == 0 && !awaitsMore;
    }

    /** Called when a record that names a snapshot has been read for the task. */
    void onSnapshot(Snapshot snapshot) {
        if (hold.rule().hasProducers() && snapshots.add(snapshot)) {
            if (snapshot.isBounded()) {
                hold.onPaused();
            } else {
                hold.onSnapshot();
            }
            hasSnapshot = true;
            coversSnapshots = false;
        }
    }

    Set<Snapshot> awaitedSnapshots() {
        return snapshots.all();
    }

    /** Returns the awaited snapshot that has made no progress for the longest time, or null if none is known to be open. */
    SnapshotProgress.@Nullable Stall stall() {
        return stall;
    }

    /** Lets the scan continue if a snapshot has made progress or has ended. */
    void followSnapshots(SnapshotProgress progress, boolean hasAdvanced) {
        if (snapshots.removeEnded(progress::endedNumber)) {
            awaitsMore = false;
            roundAfterSnapshot = context.nextRound();
            awaitWriters();
        } else if (hasAdvanced) {
            awaitsMore = false;
        }
        stall = progress.longestStall(snapshots.all());
    }

    /** Returns the round in which the records of a snapshot count as arrived. An earlier promise does not cover the rest of the snapshot. */
    long roundAfterSnapshot() {
        return roundAfterSnapshot;
    }

    void onScanBegun() {
        coversSnapshots = snapshots.all().isEmpty();
        hold.onScanBegun();
    }

    /** Returns true if the scan must wait for open transactions, because they can hide the last records of a snapshot. */
    boolean needsLogEnd() {
        return hasSnapshot && coversSnapshots;
    }

    /** Called when a scan has reached its end. A first scan continues until the snapshots have ended. */
    void onScanEnded() {
        if (coversSnapshots) {
            hasSnapshot = false;
            hold.onScanEnded();
        } else {
            awaitsMore = !snapshots.all().isEmpty();
        }
    }

    /** Called for each batch that has been read for the task. */
    void onRead(SourceBatch batch) {
        bytesSinceEnd = context.isReadToEnd(partition(), false) ? 0 : bytesSinceEnd + batch.bytes();
        if (bytesSinceEnd > BACKLOG_BYTES) {
            hold.onBacklog(batch.nextOffset());
        }
    }

    /** Called for the next record of a lane, after the first scan. Returns {@link InputHold#orderedMs}. */
    long onRecord(long writer, long offset, long timestampMs) {
        if (advancesTime(timestampMs) && (hold.rule().hasProducers() || order.hasLogicalTime(writer))) {
            hold.onRecord(offset, timestampMs);
        }
        return hold.orderedMs(offset, timestampMs);
    }

    /** Passes the timestamps of a batch to the hold. */
    void scan(SourceBatch batch) {
        RecordBatch records = batch.records();
        long[] knownMs = readTimes(batch);
        long writer = PositionHeader.NO_WRITER;
        long ofLaneMs = TaskProgress.NONE;
        for (int index = 0; index < records.count(); index++) {
            if (index == 0 || !records.continuesWriter(index)) {
                writer = order.writers().isEmpty()
                        ? PositionHeader.NO_WRITER
                        : records.readPosition(index, partition().partition(), ignored);
                ofLaneMs = order.hasLogicalTime(writer) ? logicalTimesMs.applyAsLong(writer) : TaskProgress.NONE;
            }
            long offset = batch.offset(index);
            boolean hasHeaders = records.hasOtherHeaders(index);
            if (hasHeaders && SnapshotHeader.snapshot(records.otherHeaders(index)) instanceof Snapshot snapshot) {
                hold.onScannedSnapshot(offset, snapshot);
            }
            long timestampMs = records.timestampMs(index);
            if (knownMs != null && knownMs[index] >= 0) {
                timestampMs = knownMs[index];
            } else if (order.extractsTimestamps()) {
                timestampMs = reader.extractTimestamp(records, index, partition(), offset, hold.scannedTimeMs(writer));
            }
            if (!advancesTime(timestampMs)) {
                continue;
            }
            if (hasHeaders
                    && !order.extractsTimestamps()
                    && SnapshotHeader.timeMs(records.otherHeaders(index), order.kind() == InputOrder.Kind.TABLE) >= 0) {
                hold.onScannedRow(offset, timestampMs);
            } else {
                hold.onScanned(writer, offset, timestampMs, leastMs(ofLaneMs, batch, index));
            }
        }
        hold.onScannedTo(batch.nextOffset());
        if (hold.neededScan() == InputHold.Scan.FIRST) {
            context.lags().onScanned(records.count());
        }
    }

    /**
     * Returns what the {@link TimeReader} finds in each record, or null if all records have to be deserialized. The newest record is always
     * deserialized. Timers take its time as proof that the input has been read so far, which a dead letter is not.
     */
    private long @Nullable [] readTimes(SourceBatch batch) {
        if (times == null) {
            return null;
        }
        Column values = batch.records().values();
        long[] timesMs = new long[batch.count()];
        int newest = -1;
        for (int index = 0; index < timesMs.length; index++) {
            int length = values.length(index);
            timesMs[index] = length < 0 ? TimeReader.UNKNOWN : times.timeMs(values.bytes(), values.at(index), length);
            if (advancesTime(timesMs[index]) && (newest < 0 || timesMs[index] > timesMs[newest])) {
                newest = index;
            }
        }
        if (newest < 0) {
            return null;
        }
        long wholeMs =
                reader.extractTimestamp(batch.records(), newest, partition(), batch.offset(newest), TaskProgress.NONE);
        return wholeMs == timesMs[newest] ? timesMs : null;
    }

    /** Returns the logical time that the processed records of its lane or a replay give a record. */
    private long leastMs(long ofLaneMs, SourceBatch batch, int index) {
        ReplayTimes.Range replayed = context.replayRange(batch, index);
        return replayed == null
                ? ofLaneMs
                : Math.max(ofLaneMs, replayed.leastMs(batch.records().timestampMs(index)));
    }

    private boolean advancesTime(long timestampMs) {
        return timestampMs >= 0 && !context.isFuture(timestampMs);
    }
}
