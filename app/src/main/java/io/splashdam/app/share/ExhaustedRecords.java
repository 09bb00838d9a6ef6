package io.splashdam.app.share;

import io.splashdam.broker.coordinator.share.ShareState;
import io.splashdam.shell.BrokerRequests;
import io.splashdam.shell.ConnectOptions;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData.DescribeShareGroupOffsetsRequestGroup;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData;
import org.apache.kafka.common.protocol.Message;
import org.apache.kafka.common.requests.DescribeShareGroupOffsetsRequest;

/**
 * Reads how many records have used up their deliveries to a share group. Sends the request itself, because Kafka's admin
 * client drops the tagged field with these numbers.
 */
public final class ExhaustedRecords {
    private ExhaustedRecords() {}

    /** Returns the count for each partition, or no counts if the group's coordinator is Kafka's or cannot be reached. */
    public static Map<TopicPartition, Long> of(String group, Node coordinator, ConnectOptions connect, int timeoutMs) {
        var data = new DescribeShareGroupOffsetsRequestData()
                .setGroups(List.of(new DescribeShareGroupOffsetsRequestGroup()
                        .setGroupId(group)
                        .setTopics(null)));
        try (var brokers = new BrokerRequests(connect, timeoutMs)) {
            var response = (DescribeShareGroupOffsetsResponseData)
                    brokers.send(coordinator, new DescribeShareGroupOffsetsRequest(data, (short) 0))
                            .data();
            Map<TopicPartition, Long> counts = new HashMap<>();
            for (var topic : response.groups().get(0).topics()) {
                topic.partitions().stream()
                        .filter(partition -> partition.errorCode() == 0)
                        .forEach(partition -> exhaustedOf(partition)
                                .ifPresent(count -> counts.put(
                                        new TopicPartition(topic.topicName(), partition.partitionIndex()), count)));
            }
            return counts;
        } catch (IOException coordinatorIsGone) {
            return Map.of();
        }
    }

    private static OptionalLong exhaustedOf(Message partition) {
        return partition.unknownTaggedFields().stream()
                .filter(field -> field.tag() == ShareState.EXHAUSTED_TAG)
                .mapToLong(field -> ByteBuffer.wrap(field.data()).getLong())
                .findFirst();
    }
}
