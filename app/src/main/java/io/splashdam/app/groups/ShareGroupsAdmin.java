package io.splashdam.app.groups;

import io.splashdam.app.groups.GroupRows.Offset;
import io.splashdam.app.share.ExhaustedRecords;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.ConnectOptions;
import io.splashdam.shell.KafkaFailures;
import io.splashdam.shell.TopicOffsets;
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
import org.apache.kafka.common.TopicPartition;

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
        Map<TopicPartition, Long> exhausted = ExhaustedRecords.of(group, description.coordinator(), connect, timeoutMs);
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
