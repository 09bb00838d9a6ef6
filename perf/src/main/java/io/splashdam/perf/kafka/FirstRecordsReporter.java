package io.splashdam.perf.kafka;

import io.splashdam.perf.topology.TopologyProgram;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerInterceptor;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/**
 * Starts the clock of a measured application when it receives its first records. Some tasks may process records while
 * others are still being restored, and that work would otherwise not be counted. The main consumer of a
 * {@link TopologyProgram} creates this class by its name, and calls it once for each poll.
 */
public final class FirstRecordsReporter implements ConsumerInterceptor<Object, Object> {
    private boolean hasReported;

    @Override
    public ConsumerRecords<Object, Object> onConsume(ConsumerRecords<Object, Object> records) {
        if (!hasReported && !records.isEmpty()) {
            hasReported = true;
            System.out.println(TopologyProgram.RUNNING);
        }
        return records;
    }

    @Override
    public void onCommit(Map<TopicPartition, OffsetAndMetadata> offsets) {}

    @Override
    public void configure(Map<String, ?> settings) {}

    @Override
    public void close() {}
}
