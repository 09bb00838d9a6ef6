package io.splashdam.pipeline.internal.task;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.pipeline.connector.RetriableFailure;
import io.splashdam.pipeline.connector.SinkRecord;
import io.splashdam.pipeline.internal.task.RowParser.Parsed;
import io.splashdam.streams.engine.operator.Row;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/**
 * Fills a {@link RowIndex} with the records that a sink has written earlier. The topics are the only stored copy of the index, so a
 * crash cannot leave it ahead of the target or behind it.
 *
 * <p>Only a record that is at least as new can win against a new one, so the topics are read only from that time on. If tonight's records
 * are newer than all earlier ones, nothing is read. Owned by the thread of the {@link SinkTask}.
 */
final class WrittenRows {
    final RowIndex index = new RowIndex();
    final RowParser parser;
    private final SinkInput input;
    private final SinkJob job;
    private final SinkDecoder decoder;

    /** The offsets from which the index has all written records. */
    private final Map<TopicPartition, Long> indexedFrom;

    /** The index has all written records with this timestamp or a later one. */
    private long indexedFromMs = Long.MAX_VALUE;

    /** @param written the offsets before which the sink has received all records. The caller adds the later ones to the index */
    WrittenRows(
            SinkInput input, SinkJob job, SinkDecoder decoder, RowParser parser, Map<TopicPartition, Long> written) {
        this.input = input;
        this.job = job;
        this.decoder = decoder;
        this.parser = parser;
        this.indexedFrom = new HashMap<>(written);
    }

    /** Returns null if a record is not compared. A rollback's tombstone has the time of an undone record, and may name no row. */
    @Nullable
    Parsed parse(SinkRecord stored, SinkRecord decoded, List<Header> headers) {
        return Withdrawal.isMarked(stored) ? null : parser.parse(decoded, stored.key(), headers);
    }

    /** Adds the written records with a timestamp or a later one. No record is read twice. */
    void readFrom(long timeMs) throws IOException {
        if (timeMs >= indexedFromMs) {
            return;
        }
        for (TopicPartition partition : input.partitions) {
            long end = indexedFrom.getOrDefault(partition, 0L);
            long from = end == 0 ? 0 : input.logClient.offsetForTime(partition, Math.max(0, timeMs));
            if (from < end) {
                read(partition, from, end);
                indexedFrom.put(partition, from);
            }
        }
        indexedFromMs = timeMs;
    }

    private void read(TopicPartition partition, long from, long end) throws IOException {
        List<Long> ends = IntStream.rangeClosed(0, partition.partition())
                .mapToObj(number -> number == partition.partition() ? end : 0)
                .toList();
        try {
            new TopicScan(input.logClient, partition.topic())
                    .read(any -> from, ends, (any, offset, row) -> add(partition, offset, row), input::isStopping);
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
        if (input.isStopping()) {
            throw new RetriableFailure("it was stopped while it read the earlier records of " + partition, null);
        }
    }

    private void add(TopicPartition partition, long offset, Row row) {
        if (input.skipped(partition).contains(offset) || job.omitted(partition).contains(offset)) {
            return;
        }
        var stored =
                new SinkRecord(partition, offset, row.timestampMs(), row.keyBytes(), row.valueBytes(), row.headers());
        try {
            SinkRecord decoded = decoder.decodeIfValid(stored);
            Parsed parsed = decoded == null ? null : parse(stored, decoded, row.headers());
            if (parsed != null) {
                index.put(parsed.row(), RowIndex.with(index.get(parsed.row()), parsed.write()));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
