package io.splashdam.worker;

import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerInterceptor;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/**
 * Removes the predecessor of a sink's task from its group, which would otherwise wait 45 seconds for it. A task runs in
 * one place at a time, and the client id names the task. So before its consumer joins, a member with that id is a leftover.
 * An interceptor is the only hook that is called at this moment.
 */
public final class SinkTakeover implements ConsumerInterceptor<byte[], byte[]> {
    @Override
    public void configure(Map<String, ?> consumer) {
        String clientId = String.valueOf(consumer.get(ConsumerConfig.CLIENT_ID_CONFIG));
        if (clientId.matches("connector-consumer-.+-\\d+")) {
            try (var leftovers = new Leftovers(consumer)) {
                leftovers.ofSinkTask(String.valueOf(consumer.get(ConsumerConfig.GROUP_ID_CONFIG)), clientId);
            }
        }
    }

    @Override
    public ConsumerRecords<byte[], byte[]> onConsume(ConsumerRecords<byte[], byte[]> records) {
        return records;
    }

    @Override
    public void onCommit(Map<TopicPartition, OffsetAndMetadata> offsets) {}

    @Override
    public void close() {}
}
