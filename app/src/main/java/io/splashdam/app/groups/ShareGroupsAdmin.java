package io.splashdam.app.groups;

import io.splashdam.app.groups.GroupRows.Offset;
import io.splashdam.broker.coordinator.share.ShareState;
import io.splashdam.shell.BrokerRequests;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.ConnectOptions;
import io.splashdam.shell.KafkaFailures;
import io.splashdam.shell.TopicOffsets;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.MemberAssignment;
import org.apache.kafka.clients.admin.MemberDescription;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.ShareGroupDescription;
import org.apache.kafka.clients.admin.ShareMemberDescription;
import org.apache.kafka.clients.admin.SharePartitionOffsetInfo;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData.DescribeShareGroupOffsetsRequestGroup;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData;
import org.apache.kafka.common.protocol.Message;
import org.apache.kafka.common.requests.DescribeShareGroupOffsetsRequest;

/**
 * Reads and changes share groups, for which Kafka has other requests than for all other types. Each method waits for the
 * response. Used by the command's thread.
 */
record ShareGroupsAdmin(Admin admin, TopicOffsets topics, ConnectOptions connect, int timeoutMs) {

    ShareGroupDescription describe(String group) {
        var all = KafkaFailures.await(
                admin.describeShareGroups(List.of(group)).all(),
                "describing group '" + group + "'",
                connect.bootstrap());
        return all.values().iterator().next();
    }

    static MemberDescription asConsumer(ShareMemberDescription member) {
        return new MemberDescription(
                member.consumerId(),
                Optional.empty(),
                member.rackId(),
                member.clientId(),
                member.host(),
                new MemberAssignment(member.assignment().topicPartitions()),
                Optional.empty(),
                Optional.of(member.memberEpoch()),
                Optional.empty());
    }

    List<Offset> offsets(String group) {
        ShareGroupDescription description = describe(group);
        Map<TopicPartition, Integer> members = new HashMap<>();
        description
                .members()
                .forEach(member -> member.assignment()
                        .topicPartitions()
                        .forEach(partition -> members.merge(partition, 1, Integer::sum)));
        Map<TopicPartition, SharePartitionOffsetInfo> positions = positions(group);
        var partitions = new TreeSet<>(TopicOffsets.BY_NAME);
        partitions.addAll(positions.keySet());
        partitions.addAll(members.keySet());
        Map<TopicPartition, Long> ends = topics.lookUp(partitions, OffsetSpec.latest());
        Map<TopicPartition, Long> exhausted = exhausted(group, description.coordinator());
        List<Offset> offsets = new ArrayList<>();
        for (TopicPartition partition : partitions) {
            SharePartitionOffsetInfo position = positions.get(partition);
            offsets.add(new Offset(
                    group,
                    partition.topic(),
                    partition.partition(),
                    position == null ? null : position.startOffset(),
                    ends.get(partition),
                    position == null ? null : position.lag().orElse(null),
                    null,
                    null,
                    null,
                    new GroupRows.Sharing(members.getOrDefault(partition, 0), exhausted.get(partition))));
        }
        return offsets;
    }

    /** Returns the partitions for which the group has state, also if it has not chosen a start offset yet. */
    Set<TopicPartition> partitions(String group) {
        return positions(group).keySet();
    }

    Map<TopicPartition, Long> startOffsets(String group) {
        Map<TopicPartition, Long> offsets = new HashMap<>();
        positions(group).forEach((partition, position) -> {
            if (position != null) {
                offsets.put(partition, position.startOffset());
            }
        });
        return offsets;
    }

    /** The value is null for a partition without a start offset. */
    private Map<TopicPartition, SharePartitionOffsetInfo> positions(String group) {
        return KafkaFailures.await(
                admin.listShareGroupOffsets(Map.of(group, new ListShareGroupOffsetsSpec()))
                        .partitionsToOffsetInfo(group),
                "reading offsets of group '" + group + "'",
                connect.bootstrap());
    }

    /** Sends the request itself, because Kafka's admin client drops the tagged field with these numbers. */
    private Map<TopicPartition, Long> exhausted(String group, Node coordinator) {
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
                        .forEach(partition -> counts.put(
                                new TopicPartition(topic.topicName(), partition.partitionIndex()),
                                exhaustedOf(partition)));
            }
            return counts;
        } catch (IOException coordinatorIsGone) {
            return Map.of();
        }
    }

    private static long exhaustedOf(Message partition) {
        return partition.unknownTaggedFields().stream()
                .filter(field -> field.tag() == ShareState.EXHAUSTED_TAG)
                .mapToLong(field -> ByteBuffer.wrap(field.data()).getLong())
                .sum();
    }

    void reset(String group, Map<TopicPartition, Long> offsets) {
        KafkaFailures.await(
                admin.alterShareGroupOffsets(group, offsets).all(),
                "resetting group '" + group + "'",
                connect.bootstrap());
    }

    void deleteOffsets(String group, Set<TopicPartition> partitions) {
        Set<String> names = partitions.stream().map(TopicPartition::topic).collect(Collectors.toSet());
        for (String name : names) {
            if (!partitions.containsAll(topics.partitions(name))) {
                throw CommandFailure.usage(
                        "a share group can only delete its offsets for all partitions of a topic",
                        "use --topic " + name);
            }
        }
        KafkaFailures.await(
                admin.deleteShareGroupOffsets(group, names).all(),
                "deleting offsets of group '" + group + "'",
                connect.bootstrap());
    }
}
