package io.splashdam.pipeline.internal.move;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.connector.SourceRecord;
import io.splashdam.streams.engine.log.LogAccessFailure;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.log.OutputTransaction;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.task.Outputs;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Writes records to a new partition, each at a chosen offset. Kafka's protocol cannot skip offsets, so the gaps are filled with
 * something that committed readers do not get. Used by one thread.
 *
 * <pre>
 *   before the first record   blank records, which are deleted
 *   a gap of one offset       the marker of a transaction with the preceding records
 *   a longer gap              an aborted transaction of blank records, and its marker
 * </pre>
 */
final class PartitionWriter {
    private static final long MAX_BUFFERED_BYTES = 4 << 20;
    private static final int MAX_BUFFERED_RECORDS = 50_000;

    /** The blank records that are written before they are deleted. They take about 10 MB on each replica. */
    private static final long MAX_BLANKS = 1_000_000;

    /** An aborted transaction must end well before its timeout. */
    private static final long MAX_ABORTED_OFFSETS = 100_000;

    private static final long TIMEOUT_MS = 90_000;
    private static final long CHECK_INTERVAL_NS = 1_000_000;

    /** A compacted topic refuses records without a key. */
    private static final byte[] BLANK_KEY = {};

    private final Writers writers;
    private final TopicPartition partition;
    private final long blankTimestampMs;
    private final List<SourceRecord> buffered = new ArrayList<>();
    private final Row row = Row.reusable();
    private long bufferedBytes;

    /** The offset of the first buffered record. */
    private long written;

    /** Holds the producers that all partitions share. The transaction is open. */
    record Writers(LogClient log, OutputTransaction plain, OutputTransaction transaction) {}

    /** @param blankTimestampMs a timestamp that the topic accepts */
    PartitionWriter(Writers writers, TopicPartition partition, long blankTimestampMs) {
        this.writers = writers;
        this.partition = partition;
        this.blankTimestampMs = blankTimestampMs;
    }

    /** Returns about the size that a record has in a batch without compression. */
    static long bytesOf(SourceRecord record) {
        long bytes = lengthOf(record.key()) + lengthOf(record.value());
        for (var header : record.headers()) {
            bytes += header.key().length() * 3L + lengthOf(header.value()) + Long.BYTES;
        }
        return bytes;
    }

    private static int lengthOf(byte @Nullable [] bytes) {
        return bytes == null ? 0 : bytes.length;
    }

    /**
     * Gives the empty partition a log start offset. The cleanup policy of the topic must include {@code delete}.
     *
     * @param progress receives the offsets that have been reached
     */
    void beginAt(long offset, LongConsumer progress) {
        while (written < offset) {
            appendBlanks(writers.plain(), Math.min(MAX_BLANKS, offset - written));
            writers.plain().commit();
            awaitWritten();
            writers.log().admin().deleteRecords(Map.of(partition, written));
            progress.accept(written);
        }
    }

    /** Adds a record at an offset behind all earlier ones. */
    void append(long offset, SourceRecord record) {
        boolean isFull = bufferedBytes >= MAX_BUFFERED_BYTES || buffered.size() >= MAX_BUFFERED_RECORDS;
        if (isFull || offset > written + buffered.size()) {
            writeUpTo(offset);
        }
        buffered.add(record);
        bufferedBytes += bytesOf(record);
    }

    /** Writes all records, and returns when the partition has this end offset. */
    void finish(long end) {
        writeUpTo(end);
        awaitWritten();
    }

    private void writeUpTo(long offset) {
        if (offset == written + buffered.size() + 1) {
            writeBuffered(writers.transaction());
            written++;
            return;
        }
        // The marker of the last transaction can reach the partition after the response to its commit.
        awaitWritten();
        writeBuffered(writers.plain());
        while (written < offset) {
            long gap = offset - written;
            // The rest of a gap must have room for a record and a marker.
            abortBlanks(gap > MAX_ABORTED_OFFSETS + 1 ? MAX_ABORTED_OFFSETS - 1 : gap - 1);
        }
    }

    private void writeBuffered(OutputTransaction writer) {
        Outputs.TopicOutput output = writer.topic(partition.topic());
        buffered.forEach(record -> output.append(partition.partition(), wrap(record)));
        writer.commit();
        written += buffered.size();
        buffered.clear();
        bufferedBytes = 0;
    }

    private void abortBlanks(long count) {
        appendBlanks(writers.transaction(), count);
        // An abort discards the records that have not been sent.
        awaitWritten();
        writers.transaction().abort();
        written++;
    }

    private void appendBlanks(OutputTransaction writer, long count) {
        Outputs.TopicOutput output = writer.topic(partition.topic());
        for (long i = 0; i < count; i++) {
            output.append(partition.partition(), row.wrap(BLANK_KEY, null, blankTimestampMs, List.of()));
        }
        written += count;
    }

    private Row wrap(SourceRecord record) {
        return row.wrap(record.key(), record.value(), record.timestampMs(), record.headers());
    }

    private void awaitWritten() {
        long startNs = System.nanoTime();
        for (long end = endOffset(); end != written; end = endOffset()) {
            if (end > written) {
                throw new PipelineException(
                        PipelineException.Reason.CONFLICT,
                        "another producer writes to " + partition
                                + " in the new cluster; stop it until the move is complete");
            }
            if (TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs) > TIMEOUT_MS) {
                throw LogAccessFailure.timeout(
                        partition + " ends at offset " + end + " instead of " + written + " after " + TIMEOUT_MS
                                + " ms",
                        null);
            }
            LockSupport.parkNanos(CHECK_INTERVAL_NS);
        }
    }

    private long endOffset() {
        return writers.log().logEndOffsets(Set.of(partition)).getOrDefault(partition, 0L);
    }
}
