package io.splashdam.pipeline.internal.task;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.log.RecordSource;
import io.splashdam.streams.engine.log.SourceBatch;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.source.LineHeader;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** Follows the committed records of a topic, for a source that has to know what other processes have written. Used by one thread. */
public final class TopicTail implements AutoCloseable {
    private final TopicHistory topic;
    private final long fromMs;
    private final RecordSource source;
    private final Map<TopicPartition, Long> positions = new HashMap<>();
    private final Row row = Row.reusable();

    /** @param fromMs each partition begins at its first record with this timestamp or a later one */
    TopicTail(TopicHistory topic, long fromMs) {
        this.topic = topic;
        this.fromMs = fromMs;
        this.source = RecordSource.ofCommitted(topic.logClient(), (partition, missedFrom, missedEnd) -> {});
    }

    /**
     * Passes on the {@linkplain LineHeader#markOf marks} of the records since the last call. Waits for open transactions, so the source
     * must have no uncommitted records in the topic.
     */
    public void readMarks(Consumer<String> receiver) {
        Map<TopicPartition, Long> ends = topic.logClient().logEndOffsets(Set.copyOf(topic.partitions()));
        Set<TopicPartition> open = new HashSet<>();
        ends.forEach((partition, end) -> {
            if (positions.computeIfAbsent(partition, any -> assign(partition, end)) < end) {
                open.add(partition);
            }
        });
        while (!open.isEmpty()) {
            SourceBatch batch = TopicScan.poll(source, open);
            for (int i = 0; i < batch.count(); i++) {
                if (LineHeader.markOf(batch.wrap(i, row).headers()) instanceof String mark) {
                    receiver.accept(mark);
                }
            }
            positions.put(batch.partition(), batch.nextOffset());
            if (batch.nextOffset() >= ends.getOrDefault(batch.partition(), 0L)) {
                open.remove(batch.partition());
            }
        }
    }

    private long assign(TopicPartition partition, long end) {
        LogClient log = topic.logClient();
        long first = Math.max(log.beginningOffset(partition), Math.min(end, log.offsetForTime(partition, fromMs)));
        source.assign(partition, first);
        return first;
    }

    @Override
    public void close() {
        source.close();
    }
}
