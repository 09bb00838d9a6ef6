package io.splashdam.streams.engine.kafka;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.engine.log.LogAccessFailure;
import io.splashdam.streams.engine.log.LogAdmin;
import io.splashdam.streams.engine.log.LogClient.Commit;
import io.splashdam.streams.engine.plan.EventTimeTopics;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.admin.TransactionListing;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.GroupNotEmptyException;

/** Sends the requests of a reset to a cluster. Requires Kafka's clients 4.1 or later. */
record KafkaLogAdmin(KafkaCluster cluster, SharedAdminClient admin) implements LogAdmin {
    @Override
    public Map<String, Boolean> groups() {
        Map<String, Boolean> groups = new TreeMap<>();
        for (GroupListing group :
                admin.call("listing groups", client -> client.listGroups().all())) {
            GroupState state = group.groupState().orElse(GroupState.EMPTY);
            if (group.type().orElse(GroupType.UNKNOWN) != GroupType.SHARE) {
                groups.put(group.groupId(), state != GroupState.EMPTY && state != GroupState.DEAD);
            }
        }
        return groups;
    }

    @Override
    public Map<String, Set<String>> shareGroups() {
        Map<String, Set<String>> groups = new TreeMap<>();
        for (GroupListing group :
                admin.call("listing groups", client -> client.listGroups().all())) {
            if (group.type().orElse(GroupType.UNKNOWN) == GroupType.SHARE) {
                groups.put(group.groupId(), topicsOfShareGroup(group.groupId()));
            }
        }
        return groups;
    }

    @Override
    public boolean startShareGroupAtEarliest(String group) {
        var change =
                new AlterConfigOp(new ConfigEntry("share.auto.offset.reset", "earliest"), AlterConfigOp.OpType.SET);
        var resource = new ConfigResource(ConfigResource.Type.GROUP, group);
        Boolean isChanged = admin.callOrNull(
                "setting share.auto.offset.reset of " + group,
                client -> client.incrementalAlterConfigs(Map.of(resource, List.of(change)))
                        .all()
                        .thenApply(done -> true),
                AuthorizationException.class);
        return isChanged != null;
    }

    private Set<String> topicsOfShareGroup(String group) {
        var found = admin.callOrNull(
                "reading the offsets of " + group,
                client -> client.listShareGroupOffsets(Map.of(group, new ListShareGroupOffsetsSpec()))
                        .all(),
                AuthorizationException.class);
        return found == null
                ? Set.of()
                : found.values().stream()
                        .flatMap(offsets -> offsets.keySet().stream())
                        .map(partition -> partition.topic())
                        .collect(Collectors.toSet());
    }

    @Override
    public Map<TopicPartition, Long> shareGroupOffsets(String group) {
        var found = admin.call(
                "reading the offsets of " + group,
                client -> client.listShareGroupOffsets(Map.of(group, new ListShareGroupOffsetsSpec()))
                        .partitionsToOffsetInfo(group));
        Map<TopicPartition, Long> offsets = new HashMap<>();
        found.forEach((partition, position) -> {
            if (position != null && position.startOffset() >= 0) {
                offsets.put(KafkaOffsets.fromKafka(partition), position.startOffset());
            }
        });
        return offsets;
    }

    @Override
    public boolean setShareGroupOffsets(String group, Map<TopicPartition, Long> offsets) {
        var all = offsets.entrySet().stream()
                .collect(Collectors.toMap(each -> KafkaOffsets.toKafka(each.getKey()), Map.Entry::getValue));
        try {
            admin.callForTopics(
                    offsets.keySet().stream().map(TopicPartition::topic).collect(Collectors.toSet()),
                    "setting the offsets of " + group,
                    client -> client.alterShareGroupOffsets(group, all).all());
            return true;
        } catch (LogAccessFailure e) {
            if (e.getCause() instanceof GroupNotEmptyException || e.getCause() instanceof AuthorizationException) {
                return false;
            }
            throw e;
        }
    }

    @Override
    public boolean hasShareMembers(String group) {
        var found = admin.callOrNull(
                "describing share group " + group,
                client -> client.describeShareGroups(List.of(group)).all(),
                GroupIdNotFoundException.class);
        return found != null
                && found.values().stream().anyMatch(each -> !each.members().isEmpty());
    }

    @Override
    public boolean hasMembers(String group) {
        var found = admin.callOrNull(
                "describing group " + group,
                client -> client.describeConsumerGroups(List.of(group)).all(),
                GroupIdNotFoundException.class);
        return found != null
                && found.values().stream().anyMatch(each -> !each.members().isEmpty());
    }

    @Override
    public Map<String, String> ownSettings(String topic) {
        return cluster.config(topic).entries().stream()
                .filter(entry -> entry.source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG)
                .collect(Collectors.toMap(ConfigEntry::name, ConfigEntry::value));
    }

    @Override
    public Map<String, Long> sizesBytes(Set<String> topics) {
        Map<String, Map<Integer, Long>> largest = new HashMap<>();
        logDirectories().stream()
                .flatMap(directory -> directory.replicaInfos().entrySet().stream())
                .filter(replica -> topics.contains(replica.getKey().topic()))
                .forEach(replica -> largest.computeIfAbsent(replica.getKey().topic(), any -> new HashMap<>())
                        .merge(replica.getKey().partition(), replica.getValue().size(), Math::max));
        Map<String, Long> sizes = new HashMap<>();
        largest.forEach((topic, partitions) -> {
            if (partitions.size() == cluster.partitionCount(topic)) {
                sizes.put(
                        topic,
                        partitions.values().stream().mapToLong(Long::longValue).sum());
            }
        });
        return sizes;
    }

    /** Returns none if the user may not describe the cluster, or a broker does not answer. Sizes are only for information. */
    private List<LogDirDescription> logDirectories() {
        try {
            List<Integer> brokers = admin
                    .call("listing brokers", client -> client.describeCluster().nodes())
                    .stream()
                    .map(Node::id)
                    .toList();
            return admin
                    .call(
                            "reading the sizes of topics",
                            client -> client.describeLogDirs(brokers).allDescriptions())
                    .values()
                    .stream()
                    .flatMap(ofBroker -> ofBroker.values().stream())
                    .toList();
        } catch (LogAccessFailure e) {
            return List.of();
        }
    }

    @Override
    public void fence(Predicate<String> isSelected) {
        var all = admin.call(
                "listing transactions", client -> client.listTransactions().all());
        List<String> ids = all.stream()
                .map(TransactionListing::transactionalId)
                .filter(isSelected)
                .toList();
        admin.call(
                "ending the transactions " + ids,
                client -> client.fenceProducers(ids).all());
    }

    @Override
    public void deleteTopics(Set<String> topics) {
        cluster.forgetTopics();
        admin.call(
                "deleting the topics " + topics,
                client -> client.deleteTopics(topics).all());
    }

    @Override
    public void deleteRecords(Map<TopicPartition, Long> offsets) {
        Map<org.apache.kafka.common.TopicPartition, RecordsToDelete> wanted = new HashMap<>();
        offsets.forEach((partition, offset) ->
                wanted.put(KafkaOffsets.toKafka(partition), RecordsToDelete.beforeOffset(offset)));
        admin.call(
                "deleting the records before " + offsets,
                client -> client.deleteRecords(wanted).all());
    }

    @Override
    public void createTopic(String topic, int partitions, int replicas, Map<String, String> config) {
        Map<String, String> required = new HashMap<>(config);
        // Kafka before 3.6 does not know this setting, and the policy of a cluster may forbid it.
        required.remove(EventTimeTopics.AFTER_MAX_MS, EventTimeTopics.UNLIMITED);
        create(topic, new TopicCreation(admin, topic, partitions, (short) replicas), config, required);
    }

    @Override
    public void createEmptiedTopic(String topic, int partitions, int replicas, Map<String, String> config) {
        create(topic, new TopicCreation(admin, topic, partitions, (short) replicas), config, Map.of());
    }

    private void create(
            String topic, TopicCreation creation, Map<String, String> wanted, Map<String, String> required) {
        String what = "creating topic " + topic;
        long sinceMs = InstantSource.system().millis();
        // Brokers learn of the deletion after a delay.
        while (creation.create(wanted, required) == null) {
            admin.backOff(sinceMs, what);
        }
    }

    @Override
    public void setOffsets(String group, Map<TopicPartition, Commit> commits) {
        Map<TopicPartition, Long> offsets = new HashMap<>();
        Map<TopicPartition, String> metadata = new HashMap<>();
        commits.forEach((partition, commit) -> {
            offsets.put(partition, commit.offset());
            metadata.put(partition, commit.metadata());
        });
        var all = KafkaOffsets.of(offsets, metadata);
        admin.callForTopics(
                offsets.keySet().stream().map(TopicPartition::topic).collect(Collectors.toSet()),
                "setting the offsets of " + group,
                client -> client.alterConsumerGroupOffsets(group, all).all());
    }
}
