package io.splashdam.connect.internal.topic;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.failure.EscapingLogger;
import io.splashdam.pipeline.connector.RetriableFailure;
import io.splashdam.pipeline.connector.Source;
import io.splashdam.pipeline.connector.SourceOutput;
import io.splashdam.pipeline.connector.SourceRecord;
import io.splashdam.streams.engine.log.LogAccessFailure;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.log.RecordSource;
import io.splashdam.streams.engine.log.SourceBatch;
import io.splashdam.streams.engine.operator.Column;
import io.splashdam.streams.engine.operator.RecordBatch;
import java.io.IOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Reads all partitions of a topic of another cluster, including partitions that are added later.
 *
 * <p>The source offsets are the next offset of each partition. The topic's id is stored as well, under the name of the
 * topic, because the offsets are invalid after the topic was deleted and created again.
 */
public final class TopicSourceReader implements Source {
    private static final Logger log = EscapingLogger.of(TopicSourceReader.class);
    private static final long WAIT_MS = 50;

    /** How often the reader checks for new partitions and for a new topic with the same name. */
    private static final long CHECK_INTERVAL_MS = 2_000;

    private final LogClient logClient;
    private final String topic;
    private final String topicId;
    private final InstantSource clock;
    private final RecordSource source;

    /** Source offsets to commit with the next records. */
    private final Map<String, @Nullable String> changes = new HashMap<>();

    private final List<Consumer<SourceOutput>> unreported = new ArrayList<>();
    /** The ends that the partitions had at first, until they are reached. */
    private final Map<TopicPartition, Long> backlogEnds = new HashMap<>();

    private final Map<TopicPartition, Long> starts = new HashMap<>();
    private final RemovedTombstones tombstones;

    private int partitions;
    private long nextCheckMs;

    public TopicSourceReader(
            LogClient logClient, String topic, int partitions, Map<String, String> committed, InstantSource clock)
            throws IOException {
        this.logClient = logClient;
        this.topic = topic;
        this.topicId = logClient.topicId(topic);
        this.clock = clock;
        this.nextCheckMs = clock.millis() + CHECK_INTERVAL_MS;
        String copiedId = committed.get(topic);
        boolean isSame = copiedId == null || topicId.isEmpty() || copiedId.equals(topicId);
        if (!isSame) {
            log.warn("Topic {} was deleted and created again; copying it from its beginning", topic);
            committed.keySet().forEach(each -> changes.put(each, null));
        }
        if (!topicId.isEmpty() && !topicId.equals(copiedId)) {
            changes.put(topic, topicId);
        }
        this.source = RecordSource.ofCommitted(logClient, this::onDeleted);
        try {
            Map<String, String> valid = isSame ? committed : Map.of();
            assign(partitions, valid);
            this.tombstones = new RemovedTombstones(logClient, topic, valid, starts, clock.millis());
        } catch (IOException | RuntimeException e) {
            source.close();
            throw e;
        }
    }

    private void assign(int count, Map<String, String> committed) throws IOException {
        for (; partitions < count; partitions++) {
            TopicPartition partition = new TopicPartition(topic, partitions);
            String offset = committed.get(partition.toString());
            long beginning = logClient.beginningOffset(partition);
            long start = offset == null ? beginning : startOffset(partition, parse(partition, offset), beginning);
            source.assign(partition, start);
            starts.put(partition, start);
            long end = logClient.endOffset(partition);
            if (start < end) {
                backlogEnds.put(partition, end);
            }
            // A quiet partition needs an offset too, so that a later run notices deleted records.
            changes.put(partition.toString(), Long.toString(start));
        }
    }

    private long startOffset(TopicPartition partition, long copied, long beginning) throws IOException {
        long end = logClient.endOffset(partition);
        if (copied > end) {
            throw new RetriableFailure(
                    partition + " ends at offset " + end + ", but was copied up to " + copied
                            + "; if the partition has lost records, copy the topic again with a new connector name"
                            + " into a new topic, because the present one would get records twice",
                    null);
        }
        onDeleted(partition, copied, beginning);
        return Math.max(copied, beginning);
    }

    private void onDeleted(TopicPartition partition, long fromOffset, long toOffset) {
        if (fromOffset < toOffset) {
            unreported.add(output -> output.missed(partition.toString(), fromOffset, toOffset));
        }
    }

    private static long parse(TopicPartition partition, String offset) throws IOException {
        try {
            return Long.parseLong(offset);
        } catch (NumberFormatException e) {
            throw new IOException(
                    "the source offset '" + offset + "' of " + partition + " is not a number;"
                            + " if the connector's name was used for another source before, choose a new name,"
                            + " with which the source starts over and can repeat records",
                    e);
        }
    }

    /** Always passes on whole batches, whose size is limited by the fetch size. */
    @Override
    public boolean poll(SourceOutput output, long maxBytes) throws IOException {
        try {
            checkTopic();
            changes.forEach(output::setOffset);
            changes.clear();
            long left = maxBytes;
            SourceBatch batch = source.poll(WAIT_MS);
            while (batch != null) {
                tombstones.onBatch(batch, output);
                RecordBatch rows = batch.records();
                String partition = batch.partition().toString();
                for (int row = 0; row < rows.count(); row++) {
                    long offset = batch.offset(row);
                    output.offer(
                            partition,
                            new SourceRecord(
                                    batch.partition().partition(),
                                    rows.timestampMs(row),
                                    bytes(rows.keys(), row),
                                    bytes(rows.values(), row),
                                    rows.headers(row)),
                            () -> partition + " offset " + offset);
                }
                output.setOffset(partition, Long.toString(batch.nextOffset()));
                if (batch.nextOffset() >= backlogEnds.getOrDefault(batch.partition(), 0L)) {
                    backlogEnds.remove(batch.partition());
                }
                left -= batch.bytes();
                batch = left > 0 ? source.poll(0) : null;
            }
            unreported.forEach(each -> each.accept(output));
            unreported.clear();
            tombstones.afterPoll(clock.millis(), output);
        } catch (LogAccessFailure e) {
            throw toRetriable(e);
        }
        return !backlogEnds.isEmpty();
    }

    private void checkTopic() throws IOException {
        long nowMs = clock.millis();
        if (nowMs < nextCheckMs) {
            return;
        }
        nextCheckMs = nowMs + CHECK_INTERVAL_MS;
        String idNow = logClient.topicId(topic);
        if (!idNow.equals(topicId)) {
            throw new RetriableFailure(
                    "topic " + topic + " was deleted" + (idNow.isEmpty() ? "" : " and created again"), null);
        }
        assign(logClient.partitionCount(topic), Map.of());
    }

    private static byte @Nullable [] bytes(Column column, int row) {
        int at = column.at(row);
        return column.isNull(row) ? null : Arrays.copyOfRange(column.bytes(), at, at + column.length(row));
    }

    /** Converts a failure of the other cluster, which may become available again. */
    public static RetriableFailure toRetriable(LogAccessFailure failure) {
        return new RetriableFailure(String.valueOf(failure.getMessage()), failure);
    }

    @Override
    public void close() {
        source.close();
        logClient.close();
    }
}
