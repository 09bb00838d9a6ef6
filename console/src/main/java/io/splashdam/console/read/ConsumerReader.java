package io.splashdam.console.read;

import io.splashdam.broker.record.RecordHeader;
import io.splashdam.broker.record.RecordView;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;

/** Reads a topic with Kafka's clients. It sees only committed records. */
record ConsumerReader(ClientTopics topics, SharedConsumer consumer, String topic, IntConsumer rest)
        implements TopicReader {
    @Override
    public long start(int partition) {
        return offset(partition, OffsetSpec.earliest());
    }

    @Override
    public long end(int partition) {
        return stableEnd(partition);
    }

    @Override
    public long stableEnd(int partition) {
        return offset(partition, OffsetSpec.latest());
    }

    @Override
    public long offsetForTime(int partition, long timestampMs) {
        return offset(partition, OffsetSpec.forTimestamp(Math.max(0, timestampMs)));
    }

    private long offset(int partition, OffsetSpec spec) {
        return topics.offset(new TopicPartition(topic, partition), spec, IsolationLevel.READ_COMMITTED);
    }

    @Override
    public long read(int partition, long from, long to, Visitor visitor) {
        long position = from;
        while (position < to && !visitor.isFull()) {
            SharedConsumer.Fetched fetched = consumer.fetch(new TopicPartition(topic, partition), position);
            for (ConsumerRecord<byte[], byte[]> record : fetched.records()) {
                if (record.offset() >= position && record.offset() < to) {
                    RecordView view = viewOf(record);
                    visitor.onRecord(view, Outcome.COMMITTED);
                    rest.accept(view.sizeBytes());
                }
            }
            position = fetched.next();
        }
        return Math.min(position, to);
    }

    private static RecordView viewOf(ConsumerRecord<byte[], byte[]> record) {
        List<RecordHeader> headers = Stream.of(record.headers().toArray())
                .map(header -> new RecordHeader(header.key(), header.value()))
                .toList();
        return BlockRows.record(
                record.offset(),
                record.timestamp(),
                BlockRows.wrap(record.key()),
                BlockRows.wrap(record.value()),
                headers);
    }
}
