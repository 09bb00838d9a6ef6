package io.splashdam.streams.engine.kafka;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.engine.log.LogAccessFailure;
import io.splashdam.streams.engine.log.LogClient.Commit;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.AlterConsumerGroupOffsetsResult;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsOptions;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** Reads and commits the offsets of a group through the Admin client. Thread-safe. */
final class GroupOffsets {
    private final SharedAdminClient admin;
    private final String group;
    private final Predicate<String> topicExists;

    GroupOffsets(SharedAdminClient admin, String group, Predicate<String> topicExists) {
        this.admin = admin;
        this.group = group;
        this.topicExists = topicExists;
    }

    /** Returns the stable offsets of the group. Waits for those of the given partitions that an open transaction may change. */
    Map<TopicPartition, Long> awaitStable(Set<TopicPartition> partitions) {
        Map<TopicPartition, Long> committed = offsets(true);
        Set<TopicPartition> unstable = new HashSet<>(partitions);
        unstable.removeAll(committed.keySet());
        long sinceMs = InstantSource.system().millis();
        while (!unstable.isEmpty()) {
            admin.backOff(sinceMs, "waiting for a transaction with offsets of " + unstable);
            stable(unstable).forEach((partition, offset) -> {
                unstable.remove(partition);
                offset.ifPresent(found -> committed.put(partition, found));
            });
        }
        return committed;
    }

    Map<TopicPartition, Long> latest() {
        return offsets(false);
    }

    Map<TopicPartition, Commit> latestCommits() {
        return commits(false);
    }

    private Map<TopicPartition, Long> offsets(boolean isStable) {
        Map<TopicPartition, Long> offsets = new HashMap<>();
        commits(isStable).forEach((partition, commit) -> offsets.put(partition, commit.offset()));
        return offsets;
    }

    private Map<TopicPartition, Commit> commits(boolean isStable) {
        Map<org.apache.kafka.common.TopicPartition, OffsetAndMetadata> found = admin.callOrNull(
                "reading the offsets of group " + group,
                client -> client.listConsumerGroupOffsets(
                                group, new ListConsumerGroupOffsetsOptions().requireStable(isStable))
                        .partitionsToOffsetAndMetadata(),
                GroupIdNotFoundException.class);
        Map<TopicPartition, Commit> offsets = new HashMap<>();
        if (found != null) {
            found.forEach((partition, offset) -> {
                if (offset != null) {
                    offsets.put(KafkaOffsets.fromKafka(partition), new Commit(offset.offset(), offset.metadata()));
                }
            });
        }
        return offsets;
    }

    /**
     * Returns the offsets that no open transaction can change. The response leaves out the other partitions, and
     * contains null for a partition without a committed offset.
     */
    Map<TopicPartition, OptionalLong> stable(Set<TopicPartition> partitions) {
        Map<TopicPartition, OptionalLong> offsets = new HashMap<>();
        offsetsOf(partitions, true)
                .forEach((partition, offset) -> offsets.put(
                        KafkaOffsets.fromKafka(partition),
                        offset == null ? OptionalLong.empty() : OptionalLong.of(offset.offset())));
        return offsets;
    }

    Map<TopicPartition, String> metadata(Set<TopicPartition> partitions) {
        Map<TopicPartition, String> metadata = new HashMap<>();
        if (!partitions.isEmpty()) {
            // The caller has waited for open transactions when it read the offsets.
            var found = offsetsOf(partitions, false);
            for (TopicPartition partition : partitions) {
                OffsetAndMetadata offset = found.get(KafkaOffsets.toKafka(partition));
                metadata.put(partition, offset == null ? "" : offset.metadata());
            }
        }
        return metadata;
    }

    private Map<org.apache.kafka.common.TopicPartition, OffsetAndMetadata> offsetsOf(
            Set<TopicPartition> partitions, boolean isStable) {
        ListConsumerGroupOffsetsSpec wanted = new ListConsumerGroupOffsetsSpec()
                .topicPartitions(partitions.stream().map(KafkaOffsets::toKafka).toList());
        return admin.call(
                "reading the offsets of group " + group,
                client -> client.listConsumerGroupOffsets(
                                Map.of(group, wanted), new ListConsumerGroupOffsetsOptions().requireStable(isStable))
                        .partitionsToOffsetAndMetadata(group));
    }

    /** Commits the offsets of a group without members, except those of deleted topics. */
    void commit(Map<org.apache.kafka.common.TopicPartition, OffsetAndMetadata> nextOffsets) {
        try {
            alterOffsets(nextOffsets);
        } catch (LogAccessFailure e) {
            if (!(e.getCause() instanceof UnknownTopicOrPartitionException)) {
                throw e;
            }
            var existing = new HashMap<>(nextOffsets);
            existing.keySet().removeIf(partition -> !topicExists.test(partition.topic()));
            alterOffsets(existing);
        }
    }

    private void alterOffsets(Map<org.apache.kafka.common.TopicPartition, OffsetAndMetadata> nextOffsets) {
        admin.call("committing the offsets of group " + group, client -> {
            AlterConsumerGroupOffsetsResult altered = client.alterConsumerGroupOffsets(group, nextOffsets);
            return altered.all();
        });
    }
}
