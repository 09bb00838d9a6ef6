package io.splashdam.streams.embedded;

import io.splashdam.broker.Broker;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.config.setting.ConfigChange;
import io.splashdam.broker.coordinator.group.ListedGroup;
import io.splashdam.broker.coordinator.group.share.ShareGroupDescription;
import io.splashdam.broker.coordinator.routing.ShareOffsets;
import io.splashdam.broker.coordinator.share.SharePartitionKey;
import io.splashdam.broker.local.GroupOffsets.Committed;
import io.splashdam.broker.log.PartitionLog;
import io.splashdam.broker.partition.Partition;
import io.splashdam.streams.engine.log.LogAdmin;
import io.splashdam.streams.engine.log.LogClient.Commit;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Takes the steps of a reset on a single broker in the same process. */
record EmbeddedLogAdmin(Broker broker) implements LogAdmin {
    @Override
    public Map<String, Boolean> groups() {
        Map<String, Boolean> groups = new TreeMap<>();
        broker.client().groupOffsets().groups(any -> true).join().forEach(id -> groups.put(id, false));
        // Only empty groups are swapped out of the heap.
        var onHeap = broker.groups().admin().listGroupsOnHeap().toCompletableFuture();
        onHeap.join()
                .groups()
                .forEach(it -> groups.put(it.groupId(), !it.state().matches("Empty|Dead")));
        groups.keySet().removeAll(shareGroups().keySet());
        return groups;
    }

    @Override
    public Map<String, Set<String>> shareGroups() {
        Map<String, Set<String>> groups = new TreeMap<>();
        // Unlike the listing below, this one waits until the coordinator has loaded its groups.
        broker.client().groupOffsets().groups(any -> false).join();
        for (ListedGroup group : broker.groups()
                .admin()
                .listGroupsOnHeap()
                .toCompletableFuture()
                .join()
                .groups()) {
            if (group.type().equals(ListedGroup.SHARE)) {
                groups.put(group.groupId(), topicsOfShareGroup(group.groupId()));
            }
        }
        return groups;
    }

    @Override
    public boolean startShareGroupAtEarliest(String group) {
        var change = new ConfigChange(ConfigChange.Op.SET, "share.auto.offset.reset", "earliest");
        return broker.groupSettings()
                .alterConfigs(group, List.of(change), false)
                .join()
                .isDone();
    }

    private Set<String> topicsOfShareGroup(String group) {
        return describeShareGroup(group).sharePartitions().stream()
                .flatMap(key -> Stream.ofNullable(broker.image().topic(key.topicId())))
                .map(topic -> topic.name())
                .collect(Collectors.toSet());
    }

    @Override
    public Map<TopicPartition, Long> shareGroupOffsets(String group) {
        Map<TopicPartition, Long> offsets = new HashMap<>();
        var positions = broker.shareOffsets().of(describeShareGroup(group).sharePartitions());
        for (ShareOffsets.Position position : positions.toCompletableFuture().join()) {
            TopicImage topic = broker.image().topic(position.key().topicId());
            if (topic != null && position.startOffset() >= 0) {
                offsets.put(new TopicPartition(topic.name(), position.key().partition()), position.startOffset());
            }
        }
        return offsets;
    }

    @Override
    public boolean setShareGroupOffsets(String group, Map<TopicPartition, Long> offsets) {
        Map<SharePartitionKey, Long> byKey = new HashMap<>();
        offsets.forEach((partition, offset) -> {
            TopicImage topic = Objects.requireNonNull(broker.image().topic(partition.topic()), partition.topic());
            byKey.put(new SharePartitionKey(group, topic.id(), partition.partition()), offset);
        });
        var changed = broker.groups().shares().alterOffsets(group, byKey);
        ErrorCode error = changed.toCompletableFuture().join().firstError();
        if (!error.isNone() && error != ErrorCode.NON_EMPTY_GROUP) {
            throw new IllegalStateException(
                    "Expected to set the offsets of share group " + group + ", but got " + error);
        }
        return error.isNone();
    }

    @Override
    public boolean hasShareMembers(String group) {
        return !describeShareGroup(group).members().isEmpty();
    }

    private ShareGroupDescription describeShareGroup(String group) {
        return broker.groups().shares().describe(group).toCompletableFuture().join();
    }

    @Override
    public boolean hasMembers(String group) {
        var found = broker.groups().admin().describeGroups(List.of(group));
        return !found.toCompletableFuture().join().get(0).members().isEmpty();
    }

    @Override
    public Map<String, String> ownSettings(String topic) {
        return Objects.requireNonNull(broker.image().topic(topic), topic).configs();
    }

    @Override
    public Map<String, Long> sizesBytes(Set<String> topics) {
        return broker.partitions().all().stream()
                .filter(partition -> topics.contains(partition.topic()))
                .collect(Collectors.toMap(Partition::topic, each -> each.log().sizeBytes(), Long::sum));
    }

    @Override
    public long usableBytes() {
        try {
            return broker.directory().disk().space().usableBytes();
        } catch (IOException e) {
            return -1;
        }
    }

    @Override
    public void fence(Predicate<String> isSelected) {
        broker.transactions().list().toCompletableFuture().join().transactions().stream()
                .map(each -> each.transactionalId())
                .filter(isSelected)
                .forEach(id -> broker.client().transactional(id).close());
    }

    @Override
    public void deleteTopics(Set<String> topics) {
        topics.forEach(broker.client()::deleteTopic);
    }

    @Override
    public void deleteRecords(Map<TopicPartition, Long> offsets) {
        offsets.forEach((partition, offset) -> broker.client()
                .deleteRecordsBefore(partition.topic(), partition.partition(), offset)
                .join());
        // The leaders of a cluster have done this before they respond.
        if (!broker.image().isCluster()) {
            persistStartOffsets(offsets.keySet());
        }
    }

    /** Records that a crash brings back would count twice beside their copies. */
    private void persistStartOffsets(Set<TopicPartition> partitions) {
        Set<PartitionLog> logs = broker.partitions().all().stream()
                .filter(each -> partitions.contains(new TopicPartition(each.topic(), each.number())))
                .map(Partition::log)
                .collect(Collectors.toSet());
        try {
            if (!broker.directory().persistStartOffsets(logs).isEmpty()) {
                throw new IOException("the disk has failed");
            }
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "The deletion of records in " + partitions + " cannot be stored: " + e.getMessage(), e);
        }
    }

    @Override
    public void createTopic(String topic, int partitions, int replicas, Map<String, String> config) {
        broker.client().createTopic(topic, partitions, config);
    }

    @Override
    public OffsetWriter offsetWriter(String topic) {
        return new EmbeddedOffsetWriter(broker.client(), topic);
    }

    @Override
    public void setOffsets(String group, Map<TopicPartition, Commit> commits) {
        Map<TopicPartition, Committed> all = new HashMap<>();
        commits.forEach((partition, it) -> all.put(partition, new Committed(it.offset(), it.metadata())));
        broker.client().groupOffsets().commitWithMetadata(group, all).join();
    }
}
